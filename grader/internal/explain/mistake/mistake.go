// Package mistake gives names to what a wrong program does. It has two techniques.
//
// The first tests hypotheses. A known mistake is a program: the reference with a knob turned. If
// that program gives all of the student's answers, correct and wrong, then the student makes the
// mistake (hypothesis.go and match.go).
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
	ID     string     // never changed once published: reports and statistics use it
	Ops    []group.Op // the ops in which the mistake can be made, the main one first
	Family string     // the id of a wider mistake that includes this one, if there is one

	// The texts for students, which the first screen shows whole. They must be true of every program
	// that gets this name, and fit any case: no numbers of their own, and no guess at the cause.
	Title   string // what the program does
	What    string // the rule that this breaks, in two lines at most
	Hint    string // what to change, in one line; empty if that is not known
	Lesson  string // the heading of the exercise that explains the rule; empty for that of the level
	Example string // for a frequent mistake: a question that leads to an example which catches it

	// Variants are the ways in which the reference makes the mistake, the most usual first.
	Variants []reference.Knobs

	// Symptom says that the title names an effect, such as a crash, and not its cause.
	Symptom bool

	// AboutShares says that the mistake is in how one topic is cut into ranges. The explanation then
	// works out the correct shares.
	AboutShares bool

	// Plain says that the mistake shows in the plainest groups; see plainMatch.
	Plain bool

	// OnlyFails is for a mistake whose title says only that the program returns an error or
	// crashes, and when. Any other mistake is named only if the program has given a wrong result,
	// because errors and crashes have many causes.
	OnlyFails bool

	// Accepts is for a mistake that looks different from program to program, such as what
	// a decoder makes of invalid bytes. It reports whether the mistake can be the reason
	// for c.Got, although its variant predicts another answer.
	Accepts func(c *counterexample.Case, predicted group.Answer) bool

	// Needs is for a mistake that accepts so much that it could explain answers with another cause.
	// The mistake is considered only if Needs is true of some case.
	Needs predicate

	// Breaks is for the ops with many correct answers: the mistake is to break this rule.
	Breaks reference.Invariant
}

type predicate = func(*counterexample.Case) bool

// The values of Mistake.Ops.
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

// IDs returns the ids of the catalogue. A scenario can catch the mistakes that the reference can make.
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
