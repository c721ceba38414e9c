package mistake

import (
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// A variant is one way of making a mistake, and so a hypothesis about the student's program.
//
// The reference leader has options, called knobs, that each introduce one bug that students write.
// With a variant's knobs set, the reference predicts an answer for every request, and a single answer
// from the student that differs refutes the hypothesis. Tutoring systems call this diagnosis with a
// bug library.
//
// For example, the knob ArrivalOrder skips sorting the members. It predicts a wrong answer if c2
// joins before c1, and a correct one if they join in order. If a program matches these and all other
// predictions, the student is told that it does not sort. Because the correct answers must match too,
// the named mistake is a verified cause and not a guess.
type variant struct {
	*Mistake
	knobs reference.Knobs
}

// variantsIn returns every variant of every mistake that applies to op.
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

// explains reports whether this mistake alone could have produced the program's answer in c.
func (v variant) explains(c *counterexample.Case) bool {
	if hasExcessEntries(c.Request, c.Got.Assignment) {
		return false
	}
	predicted := v.predict(c.Request)
	return group.Same(predicted, c.Got) || v.Accepts != nil && v.Accepts(c, predicted)
}

// isRefutedBy reports whether the program answers correctly where every variant of the mistake would
// not. For example, a program that sorts the members and then moves the first arrival to the front
// keeps any two in their order of arrival. But it is correct for c1, c3 and c2.
//
// A case refutes nothing if a common second bug could undo the first: a wrong remainder in a topic
// with fewer partitions than members, or a numeric order of ids of different lengths.
func (m Mistake) isRefutedBy(c *counterexample.Case) bool {
	isScarce := func(t group.Topic) bool { return int(t.Partitions) < len(c.Request.Members) }
	hasOtherLength := func(m group.Member) bool { return len(m.ID) != len(c.Request.Members[0].ID) }
	if c.Wrong() || slices.ContainsFunc(c.Request.Topics, isScarce) || anyMember(c, hasOtherLength) {
		return false
	}

	predicts := func(knobs reference.Knobs) bool { return variant{knobs: knobs}.predicts(c) }
	return !slices.ContainsFunc(m.Variants, predicts)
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
