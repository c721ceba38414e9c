// Package mistake identifies known mistakes from a program's answers. It uses two techniques.
//
// The first is hypothesis testing. A known mistake can be run as a program: the reference leader with
// an option (a knob) that introduces the bug. If that program reproduces all of the student's
// answers, correct and wrong, then the student has made the mistake (hypothesis.go and match.go).
//
// No catalogue covers every variant that students write, and students make several mistakes at once.
// So the second technique, metamorphic testing, sends two requests that differ in one respect, and
// compares the program's two answers. Other bugs do not disturb the comparison (metamorphic.go).
//
// Diagnose combines the two, and names the field that package misread finds in a decoder
// (misreading.go). Before that, it looks for two causes that would disturb both techniques: a huge
// allocation (allocation.go), and state that is kept between requests (state.go).
//
// A course can add mistakes by stating their wrong answers (stated.go).
// The catalogue is in decode.go, assign.go, roundrobin.go, sticky.go and program.go.
package mistake

import (
	"maps"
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
	// the first screen. They must hold for every program with this mistake and for any failing case,
	// so they must not use example numbers or guess at the cause.
	Title string

	// What states the requirement that the program breaks, in two lines at most.
	What string

	// Hint says in one line what to change, or where to look. It is empty if that is not known.
	Hint string

	// Example is a question that prompts the student to write an example that catches the mistake.
	// Only frequent mistakes have one.
	Example string

	// ShowsTitle, if not nil, selects the failing cases in which a student can see what Title says.
	ShowsTitle predicate

	// Variants lists the knob settings that make the reference leader commit the mistake, the most
	// common first.
	Variants []reference.Knobs

	// Naive is set only for a mistake that is normal until a student reaches the rule that teaches
	// better, such as not sorting the members. No scenario of an earlier rule should catch it.
	Naive *NaiveProgram

	// Symptom says that the title names an effect, such as a crash, and not its cause.
	Symptom bool

	// ManyCauses says that slips in different places give this mistake's answers. For example, a topic goes to
	// one member if its ranges are too long, but also if only one subscriber is collected. The student then
	// sees the code that ran, and the texts must hold for each of these slips.
	ManyCauses bool

	// AboutShares says that the mistake is in how one topic is cut into ranges. The explanation then
	// works out the correct shares.
	AboutShares bool

	// AboutOrder says that the mistake is in the order of the members. Before it is named, the program
	// gets the requests of withOtherOrders.
	AboutOrder bool

	// AboutIO is true if the mistake is in reading requests or writing responses. The report then links
	// to the contract, unless the starter's code does that for the student.
	AboutIO bool

	// Plain says that the mistake shows even in a group with one topic and simple, sorted member ids.
	// plainMatch tests for these mistakes.
	Plain bool

	// Always marks a mistake whose title is a claim about every group, such as the order of all its
	// members. A few small groups cannot prove that, so isRefutedBy looks at the other answers.
	Always bool

	// OnlyFails marks a mistake whose title says only when the program crashes or returns an error.
	// Such a mistake can be diagnosed from crashes and errors alone. All other mistakes need at least
	// one wrong result as evidence, because crashes and errors have many causes.
	OnlyFails bool

	// Accepts, if not nil, loosens the match for a mistake whose effect varies between programs, such
	// as decoding invalid bytes. It reports whether the mistake could have caused c.Got, even though
	// c.Got differs from the predicted answer.
	Accepts func(c *counterexample.Case, predicted group.Answer) bool

	// Needs, if not nil, is the evidence that the mistake requires: at least one case must satisfy
	// it. This prevents a false diagnosis when a different bug would give similar answers.
	Needs predicate

	// Breaks is the invariant that the mistake violates. It is set only for ops with many correct
	// answers.
	Breaks reference.Invariant
}

// A NaiveProgram is correct so far, but has a mistake because its student has not yet reached the rule
// that teaches the point.
type NaiveProgram struct {
	// Knobs make the reference leader answer like such a program. They need not be one of the
	// mistake's Variants, which describe programs that are otherwise finished.
	Knobs reference.Knobs

	// Does tells an instructor what the program does. It continues "a program that still".
	Does string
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

// IDs returns the ids of all mistakes in the catalogue.
func IDs() []string {
	var ids []string
	for _, m := range Catalogue() {
		ids = append(ids, m.ID)
	}
	return ids
}

// InCourse returns the catalogue, followed by the course's own mistakes in the order of their ids. The
// latter have only an ID, since their words are in the course.
func InCourse(c *course.Course) []Mistake {
	all := Catalogue()
	for _, id := range slices.Sorted(maps.Keys(c.Mistakes)) {
		if _, isBuiltIn := ByID(id); !isBuiltIn {
			all = append(all, Mistake{ID: id})
		}
	}
	return all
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

// Named is like ByID, but panics if the id is unknown. Use it for hard-coded ids.
func Named(id string) Mistake {
	m, ok := ByID(id)
	if !ok {
		panic("there is no mistake " + id + " in the catalogue")
	}
	return m
}

// SmallCase returns a small case that illustrates the mistake, with the wrong answer simulated by the
// reference leader. It returns nil if there is no such case.
func (m Mistake) SmallCase() *counterexample.Case {
	if len(m.Variants) == 0 {
		return nil
	}
	mutant := reference.Leader{Knobs: m.Variants[0]}

	var cases counterexample.Cases
	for _, req := range generate.Sample(m.Ops[0]) {
		cases = append(cases, counterexample.New(req, mutant.Answer(req)))
	}
	return m.Illustration(cases.Wrong())
}

// is reports whether id names this mistake or its family.
func (m Mistake) is(id string) bool { return id == m.ID || id == m.Family }
