package mistake

import (
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// A variant is one way of making a mistake, and so a hypothesis about the student's program.
//
// The reference implementation has knobs, each of which builds in one bug that students write. With
// a variant's knobs the reference predicts an answer for every request, and one answer of the
// student's that differs refutes the hypothesis. This is diagnosis by a bug library, as in tutoring
// systems. For example, the knob ArrivalOrder skips the sorting of members. It predicts a wrong
// answer if c2 joins before c1, and a correct one if they join in order. A program that agrees with
// both predictions, and with all others, is told that it does not sort. Because correct answers
// must agree too, a name is a verified cause and not a guess.
type variant struct {
	*Mistake
	knobs reference.Knobs
}

// variantsIn returns every variant of every mistake that is made in an op.
func variantsIn(op group.Op) []variant {
	var variants []variant
	for _, m := range Catalogue() {
		if !slices.Contains(m.Ops, op) {
			continue
		}
		for _, knobs := range m.Variants {
			variants = append(variants, variant{Mistake: &m, knobs: knobs})
		}
	}
	return variants
}

// predict returns the answer of a program that makes this mistake.
func (v variant) predict(req group.Request) group.Answer {
	return reference.Leader{Knobs: v.knobs}.Answer(req)
}

// predicts reports whether the program's answer is exactly the predicted one.
func (v variant) predicts(c *counterexample.Case) bool {
	return group.Same(v.predict(c.Request), c.Got)
}

// explains reports whether a program that makes this mistake, and no other, can give the answer
// that this program gave.
func (v variant) explains(c *counterexample.Case) bool {
	if hasExcessEntries(c.Request, c.Got.Assignment) {
		return false
	}
	predicted := v.predict(c.Request)
	return group.Same(predicted, c.Got) || v.Accepts != nil && v.Accepts(c, predicted)
}

// hasExcessEntries reports whether an assignment has more members, or many more topics, than the
// request. No known mistake does that, and comparing such an answer thousands of times would take
// very long.
func hasExcessEntries(req group.Request, a group.Assignment) bool {
	if len(a) > len(req.Members) {
		return true
	}

	const maxEmptyTopics = 128 // Allow for topics with an empty list of partitions, which are harmless.
	limit := len(req.Topics) + maxEmptyTopics
	for _, m := range req.Members {
		limit += len(m.Topics) + len(m.Metadata)
	}
	for _, owned := range a {
		if len(owned) > limit {
			return true
		}
	}
	return false
}
