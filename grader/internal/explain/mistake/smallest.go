package mistake

import (
	"cmp"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Smallest returns the smallest question that a leader with the given knobs,
// which set a mistake of the given part, answers wrong. Its answer is in Got.
// It returns false if no small question shows the mistake.
func Smallest(part Part, k reference.Knobs) (*Evidence, bool) {
	for _, q := range Levels[part].small() {
		if e := newEvidence(q, reference.Leader{Knobs: k}.Answer(q), false); e.Wrong() {
			return e, true
		}
	}
	return nil, false
}

// SmallestOf returns the evidence with the smallest question, or nil if there
// is no evidence.
func SmallestOf(evidence []*Evidence) *Evidence {
	var smallest *Evidence
	for _, e := range evidence {
		if smallest == nil || size(e.Question) < size(smallest.Question) {
			smallest = e
		}
	}
	return smallest
}

// TellingCase returns the smallest evidence that shows something. In the best cases
// all members subscribe to the same topics, and the bytes are valid. A topic without
// partitions, or a group without members, often shows a mistake only by its side
// effects, and names that were drawn at random look as if they mattered. So these are
// the last choice.
func TellingCase(evidence []*Evidence) *Evidence {
	telling, _ := split(evidence, func(e *Evidence) bool {
		const shortID = 2 // as in the small questions
		q := e.Question
		return q.Op == group.Decode || len(q.Members) > 0 && (e.Check || len(q.Members[0].ID) <= shortID) &&
			!slices.ContainsFunc(q.Topics, func(t group.Topic) bool { return t.Partitions == 0 })
	})
	best, _ := split(telling, func(e *Evidence) bool {
		var all []string
		for _, t := range e.Question.Topics {
			all = append(all, t.Name)
		}
		isOther := func(m group.Member) bool {
			return len(all) == 0 || !slices.Equal(slices.Sorted(slices.Values(m.Topics)), all)
		}
		return e.Expected.Refusal == "" && !slices.ContainsFunc(e.Question.Members, isOther)
	})
	return cmp.Or(SmallestOf(best), SmallestOf(telling), SmallestOf(evidence))
}

// IsLarge reports whether it takes as much time to answer the question as
// thousands of others.
func (e *Evidence) IsLarge() bool {
	const large = 20_000
	return e.Question.Op != group.Decode && size(e.Question) > large
}

// size returns a rough measure of how long a question is. It is harder to read if the
// members do not join in the order of their ids.
func size(q group.Question) int {
	n := len(q.Metadata)
	isInOrder := slices.IsSortedFunc(q.Members, func(a, b group.Member) int { return strings.Compare(a.ID, b.ID) })
	if !isInOrder && !q.Op.HasManyAnswers() {
		n += 16
	}
	for _, t := range q.Topics {
		n += 8 + len(t.Name) + int(t.Partitions)
	}
	for _, m := range q.Members {
		n += 64 + len(m.ID) + len(m.Metadata) + 16*len(m.Owned)
		for _, t := range m.Topics {
			n += 8 + len(t)
		}
	}
	return n
}
