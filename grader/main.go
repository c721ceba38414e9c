// Command grader grades programs that do the job of a Kafka consumer group leader.
// README.md says where everything is.
package main

import "muster/grader/internal/command"

func main() { command.Main() }
