package mistake

import (
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
)

// Level is a step of the exercise.
type Level struct {
	ID       string   // its scenarios are in the folder of features/ that is named after it, such as 1-read
	Op       group.Op // what the program is asked, or "" if the level has no op of its own
	Title    string
	Task     string // what to do when it begins
	Function string // what the student writes for it in Go
	Lesson   string // the heading of the exercise that explains it
	Points   int    // by default

	small func() []group.Question // all small questions, in order of size; callers must not change them
}

// Levels are the levels in the order in which a student takes them. A level also needs
// its Part, its folder of scenarios, and its mistakes; if it has a new op, package
// leader must know how Kafka answers that.
var Levels = [Program]Level{
	Decoder: {"read", group.Decode, "Read a subscription", "write DecodeSubscription in decode.go", "DecodeSubscription",
		"The bytes of a subscription", 40, questions.SmallSubscriptions},
	Assignor: {"range", group.Assign, "Assign by range", "write AssignRange in assign.go", "AssignRange",
		"The range rule", 40, questions.SmallGroups},
	BothTogether: {"lead", group.Lead, "Lead the group", "let your program answer lead requests", "the code for lead requests",
		"", 20, nil},
	KafkaOrder: {"kafka-order", "", "Kafka's own order", "read the end of the page about the order of members", "",
		"", 0, nil},
	RoundRobin: {"round-robin", group.RoundRobin, "Assign by round-robin", "write AssignRoundRobin in strategies.go", "AssignRoundRobin",
		"Round-robin", 0, questions.SmallRoundRobin},
	Sticky: {"sticky", group.Sticky, "Sticky: few moves", "write AssignSticky in strategies.go", "AssignSticky",
		"Sticky", 0, questions.SmallSticky},
	Cooperative: {"cooperative", group.Cooperative, "Cooperative: two steps", "write AssignCooperative in strategies.go", "AssignCooperative",
		"Cooperative-sticky", 0, questions.SmallCooperative},
}
