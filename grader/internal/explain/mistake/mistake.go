// Package mistake gives names to what a wrong program does. It has two ways.
//
// A known mistake is a program: the reference with one thing changed. If the reference
// with one or two of them gives all of the student's answers, right and wrong, then the
// student makes those mistakes (hypothesis.go, match.go).
//
// Students write more variants than any catalogue has, and several at once. So an
// experiment asks two questions that differ in one thing, and compares the program with
// itself. Other bugs do not disturb that (experiment.go).
//
// The catalogue is in decode.go, assign.go, roundrobin.go, sticky.go and program.go.
package mistake

import (
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
)

// Mistake is one row of the catalogue. To add a mistake, add a row and, if the reference
// cannot make the mistake yet, a field of reference.Knobs.
type Mistake struct {
	ID     string     // never changed once published: reports and statistics use it
	Ops    []group.Op // in which it is made, the main one first
	Family string     // the id of a wider mistake that includes this one, if there is one

	// The texts for students. texts_test.go has the rules for them.
	Title   string // what the program does, to follow "One thing to fix: "
	What    string // what Kafka does instead, and why
	Hint    string // one hint, which ends with a question and does not contain the code
	Lesson  string // the heading of the exercise that explains the rule; empty for that of the level
	Example string // for a frequent mistake: a question that leads to an example which catches it

	// Variants are the ways in which the reference makes the mistake, the most usual first.
	Variants []reference.Knobs

	// Symptom says that the title names an effect, such as a crash, and not its cause.
	Symptom bool

	// Plain says that the mistake shows in the plainest groups; see plainMatch.
	Plain bool

	// OnlyFails is for a mistake whose title says no more than that the program returns
	// an error or crashes, and when. All others need a wrong result that they lead to,
	// because a program can fail for many reasons.
	OnlyFails bool

	// Accepts is for a mistake that looks different from program to program, such as what
	// a decoder makes of invalid bytes. It reports whether the mistake can be the reason
	// for c.Got, although its variant predicts another answer. othersExplain reports
	// whether the program's other mistakes alone explain a case.
	Accepts func(c *evidence.Case, predicted group.Answer, othersExplain predicate) bool

	// Needs is for a mistake that accepts so much that it could explain what has another
	// reason. The mistake is considered only if Needs is true of some case.
	Needs predicate

	// Breaks is for the ops with many right answers: the mistake is to break this rule.
	Breaks reference.Rule

	// CloserHint returns a hint that says more than Hint, or "" if the answers fit none.
	CloserHint func(all evidence.Cases) string
}

type predicate = func(*evidence.Case) bool

// The values of Mistake.Ops.
var (
	inDecode      = []group.Op{group.Decode, group.Lead}
	inRange       = []group.Op{group.Assign, group.Lead}
	inAssignors   = []group.Op{group.Assign, group.Lead, group.RoundRobin}
	inRoundRobin  = []group.Op{group.RoundRobin}
	inSticky      = []group.Op{group.Sticky, group.Cooperative}
	inCooperative = []group.Op{group.Cooperative}
)

// Catalogue returns all known mistakes, in the order in which they are listed.
func Catalogue() []Mistake {
	return slices.Concat(decoderMistakes, assignorMistakes, roundRobinMistakes, stickyMistakes, programMistakes)
}

// Catchable returns the ids of the mistakes that the reference can make. Those are the ids
// that a @mistake tag can name.
func Catchable() []string {
	var ids []string
	for _, m := range Catalogue() {
		if len(m.Variants) > 0 {
			ids = append(ids, m.ID)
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

// Illustration returns a small case in which the reference makes the mistake, or nil if
// there is none.
func (m Mistake) Illustration() *evidence.Case {
	if len(m.Variants) == 0 {
		return nil
	}
	mutant := reference.Leader{Knobs: m.Variants[0]}

	var cases evidence.Cases
	for _, q := range questions.Sample(m.Ops[0]) {
		cases = append(cases, evidence.New(q, mutant.Answer(q)))
	}
	return cases.Wrong().Clearest()
}

// is reports whether id names this mistake or its family.
func (m Mistake) is(id string) bool { return id == m.ID || id == m.Family }
