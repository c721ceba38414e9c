package mistake

import (
	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/reference"
)

// Smallest returns the smallest question that a leader with the given knobs,
// which set a mistake of the given part, answers wrong. Its answer is in Got.
// It returns false if no small question shows the mistake.
func Smallest(part Part, k reference.Knobs) (*evidence.Case, bool) {
	for _, q := range Levels[part].small() {
		if e := newEvidence(q, reference.Leader{Knobs: k}.Answer(q), false); e.Wrong() {
			return e, true
		}
	}
	return nil, false
}
