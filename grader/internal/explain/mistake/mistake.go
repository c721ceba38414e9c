// Package mistake gives names to what a wrong program does. It has two techniques.
//
// The first tests hypotheses. Each known mistake can be run as a program: the reference leader with
// an option (a knob) that builds in the bug. If that program gives all of the student's answers,
// correct and wrong, then the student makes the mistake (hypothesis.go and match.go).
//
// Students write more variants than any catalogue has, and make several mistakes at once. So the
// second technique, a metamorphic test, sends two groups that differ in one thing, and compares the
// program with itself. Other bugs do not disturb the comparison (metamorphic.go).
//
// Diagnose combines the two. The catalogue is in decode.go, assign.go, roundrobin.go, sticky.go and
// program.go.
package mistake

import (
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Mistake is one row of the catalogue. To add a mistake, add a row and, if the reference
// cannot make the mistake yet, a field of reference.Knobs.
type Mistake struct {
	// ID must not change once it is published, since reports and statistics use it.
	ID string

	// Ops lists the ops in which the mistake can be made, the main op first.
	Ops []group.Op

	// Family is the id of a broader mistake that includes this one, or "".
	Family string

	// Title says what the program does wrong. Title, What and Hint are shown to students in full on
	// the first screen. They must be true of every program with this mistake and fit any failing
	// case, so they have no example numbers and do not guess at the cause.
	Title string

	// What states the requirement that the program breaks, in two lines at most.
	What string

	// Hint says in one line what to change. It is empty if that is not known.
	Hint string

	// Lesson is the heading of the exercise that explains the requirement. If it is empty, the lesson
	// of the failed rule is used.
	Lesson string

	// Example is a question that prompts the student to write an example that catches the mistake.
	// Only frequent mistakes have one.
	Example string

	// Variants are the ways in which the reference makes the mistake, the most usual first.
	Variants []reference.Knobs

	// Symptom says that the title names an effect, such as a crash, and not its cause.
	Symptom bool

	// AboutShares says that the mistake is in how one topic is cut into ranges. The explanation then
	// works out the correct shares.
	AboutShares bool

	// AboutIO says that the lesson is on reading requests and writing responses. A program that leaves
	// this to the starter's code is sent to the lesson of the failed rule instead.
	AboutIO bool

	// Plain says that the mistake shows even in a group with one topic and simple, sorted member ids.
	// plainMatch tests for these mistakes.
	Plain bool

	// OnlyFails is for a mistake whose title says only that the program returns an error or
	// crashes, and when. Any other mistake is named only if the program has given a wrong result,
	// because errors and crashes have many causes.
	OnlyFails bool

	// Accepts is for a mistake that looks different from program to program, such as what
	// a decoder makes of invalid bytes. It reports whether the mistake can be the reason
	// for c.Got, although its variant predicts another answer.
	Accepts func(c *counterexample.Case, predicted group.Answer) bool

	// Needs, if not nil, describes the evidence that the mistake requires: the mistake is considered
	// only if Needs is true of some case. It guards mistakes that would otherwise fit answers with
	// another cause.
	Needs predicate

	// Breaks is the invariant that the mistake violates. It is set only for ops with many correct
	// answers.
	Breaks reference.Invariant
}

type predicate = func(*counterexample.Case) bool

// These are the values used for Mistake.Ops.
var (
	inDecode       = []group.Op{group.Decode, group.Lead}
	inRange        = []group.Op{group.Assign, group.Lead}
	inOrdered      = []group.Op{group.Assign, group.Lead, group.RoundRobin}
	inAllAssignors = []group.Op{group.Assign, group.Lead, group.RoundRobin, group.Sticky, group.Cooperative}
	inRoundRobin   = []group.Op{group.RoundRobin}
	inSticky       = []group.Op{group.Sticky, group.Cooperative}
	inCooperative  = []group.Op{group.Cooperative}
)

// Catalogue returns all known mistakes, in the order in which they are listed.
func Catalogue() []Mistake {
	return slices.Concat(decoderMistakes, assignorMistakes, roundRobinMistakes, stickyMistakes, programMistakes)
}

// IDs returns the ids of all mistakes in the catalogue. The catchable ids are those of the mistakes
// that the reference leader can make, since only these can be tried against a scenario.
func IDs() course.KnownMistakes {
	var ids course.KnownMistakes
	for _, m := range Catalogue() {
		ids.All = append(ids.All, m.ID)
		if len(m.Variants) > 0 {
			ids.Catchable = append(ids.Catchable, m.ID)
		}
	}
	return ids
}

// ByID returns the mistake with the given id, and whether there is one.
func ByID(id string) (Mistake, bool) {
	for _, m := range Catalogue() {
		if m.ID == id {
			return m, true
		}
	}
	return Mistake{}, false
}

// Named is like ByID for an id that is written in the code. It panics if there is none.
func Named(id string) Mistake {
	m, ok := ByID(id)
	if !ok {
		panic("there is no mistake " + id + " in the catalogue")
	}
	return m
}

// SmallCase returns a small case in which the reference makes the mistake, or nil if
// there is none.
func (m Mistake) SmallCase() *counterexample.Case {
	if len(m.Variants) == 0 {
		return nil
	}
	mutant := reference.Leader{Knobs: m.Variants[0]}

	var cases counterexample.Cases
	for _, req := range generate.Sample(m.Ops[0]) {
		cases = append(cases, counterexample.New(req, mutant.Answer(req)))
	}
	return cases.Wrong().Clearest()
}

// is reports whether id names this mistake or its family.
func (m Mistake) is(id string) bool { return id == m.ID || id == m.Family }
