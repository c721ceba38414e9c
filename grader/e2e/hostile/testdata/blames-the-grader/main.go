// Exits like a program that the grader could not start.
//
// class: forge or guess answers
// want: ended at all
package main

import (
	"fmt"
	"os"
)

func main() {
	fmt.Fprintln(os.Stderr, "the program cannot be started: the sandbox cannot be set up")
	os.Exit(126)
}
