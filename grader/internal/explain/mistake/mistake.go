// Package mistake explains the answers of a wrong program.
//
// A mistake is a program: the reference leader with one thing changed. That
// makes a diagnosis a computation, in four steps:
//
//	questions -> evidence -> hypotheses -> findings
//
// The program is asked questions: the checks, some drawn at random, and small
// ones in order of size (questions.go). A question with Kafka's answer and the
// program's answer is evidence (evidence.go). A hypothesis is a set of mistakes
// that the program may make (hypothesis.go). It explains the evidence if the
// reference leader, with the same mistakes, gives the same answers, right and
// wrong. The simplest hypotheses that do are the explanation of an op
// (explain_part.go, explain_lead.go). What they say becomes the findings
// (findings.go).
//
// Diagnose takes these steps in this order (diagnose.go).
package mistake

import (
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Part is a part of the leader's job, and the index of its level in Levels.
type Part int

// The parts in which mistakes are made.
const (
	Decoder      Part = iota // reading a subscription
	Assignor                 // assigning partitions by range
	BothTogether             // it has only the mistakes of the first two
	KafkaOrder               // it has none
	RoundRobin               // assigning by round-robin
	Sticky                   // assigning so that few partitions move
	Cooperative              // the same, in rounds
	Program                  // everything else, such as crashes and silence; this is no level
)

// partsOf returns the parts that a diagnosis of an op is about: those of the lesson,
// or that of a strategy beyond it.
func partsOf(op group.Op) []Part {
	for p, l := range Levels {
		if op.IsStrategy() && l.Op == op {
			return []Part{Part(p)}
		}
	}
	return []Part{Decoder, Assignor}
}

// Mistake is one row of the catalogue. To add a mistake, add a row and, if the
// reference leader cannot make the mistake yet, a field of reference.Knobs.
type Mistake struct {
	ID   string // never changed once published: reports and statistics use it
	Part Part

	// The texts for students. texts_test.go has the rules for them.
	Title  string // what the program does, to follow "One thing to fix: "
	What   string // what Kafka does instead, and why
	Hint   string // one hint, which ends with a question and does not contain the code
	Lesson string // the heading in starter/README.md that explains the rule

	// Variants are the ways in which programs make the mistake, the most usual
	// one first. Mistakes of the part Program have none.
	Variants []reference.Knobs

	// Accepts is for a mistake that looks different from program to program,
	// such as what a decoder makes of invalid bytes. It reports whether the
	// mistake can be the reason for e.Got, although its variant predicts another
	// answer. othersExplain reports whether the program's other mistakes alone
	// explain some evidence. Most mistakes do not need Accepts.
	Accepts func(e *evidence.Case, predicted group.Answer, othersExplain func(*evidence.Case) bool) bool

	// OnlyFails is for a mistake whose title says no more than that the program
	// returns an error or crashes, and when. All others need a wrong result that
	// they lead to, because a program can fail for many reasons.
	OnlyFails bool

	// Needs is for a mistake that accepts so much that it could explain what
	// has another reason. The mistake is considered only if Needs returns true
	// for some of the evidence. Most mistakes do not need it.
	Needs func(e *evidence.Case) bool
}

// Op returns the op that shows the mistake alone, or "" if that can be any.
func (m Mistake) Op() group.Op {
	if m.Part == Program {
		return ""
	}
	return Levels[m.Part].Op
}

// isMadeIn reports whether programs make the mistake in a part.
func (m Mistake) isMadeIn(part Part) bool {
	return m.Part == part || slices.Contains(sharedMistakes[part], m.ID)
}

// IsAboutOrder reports whether the mistake is the order of the members.
func (m Mistake) IsAboutOrder() bool { return m.Part == Assignor && m.Lesson == orderHeading }

// LinksTopics reports whether the program lets one topic depend on the others.
func (m Mistake) LinksTopics() bool { return m.Lesson == apartHeading }

// DependsOnArrival reports whether it matters in which order the members arrive.
func (m Mistake) DependsOnArrival() bool {
	return slices.ContainsFunc(m.Variants, func(k reference.Knobs) bool { return k.ArrivalOrder || k.TopicsOf != reference.AllMembers })
}

// Catalogue returns all known mistakes, in the order in which they are listed
// and reported.
func Catalogue() []Mistake {
	return slices.Concat(decoderMistakes, assignorMistakes, roundRobinMistakes, stickyMistakes, programMistakes)
}

// ByID returns the mistake with the given id, and whether there is one.
func ByID(id string) (m Mistake, ok bool) {
	all := Catalogue()
	i := slices.IndexFunc(all, func(m Mistake) bool { return m.ID == id })
	if i < 0 {
		return Mistake{}, false
	}
	return all[i], true
}

// find returns the mistake with an id that is known to be in the catalogue.
func find(id string) Mistake {
	m, ok := ByID(id)
	if !ok {
		panic("there is no mistake " + id + " in the catalogue")
	}
	return m
}
