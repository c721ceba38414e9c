package generate_test

import (
	"testing"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// send returns the last answer of a program with some mistakes.
func send(t *testing.T, knobs reference.Knobs, req group.Request) group.Answer {
	leader := reference.InRounds{Leader: reference.Leader{Knobs: knobs}}
	return gradertest.SendAll(t, leader, req)[0]
}

func TestSampleCatchesEveryMistake(t *testing.T) {
	const want = 3 // so that no mistake hangs on one request

	for _, op := range group.Ops {
		sample := generate.Sample(op)
		for _, m := range mistake.Catalogue() {
			if len(m.Ops) == 0 || m.Ops[0] != op {
				continue
			}

			for i, knobs := range m.Variants {
				caught := 0
				for _, req := range sample {
					if caught < want && reference.Judge(req, send(t, knobs, req)) != nil {
						caught++
					}
				}
				if caught < want {
					t.Errorf("%s, variant %d: caught %d times, want %d", m.ID, i, caught, want)
				}
			}
		}
	}
}
