//go:build proof

package mistake

import (
	"context"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
)

// TestEveryPairIsNamed diagnoses a program for every two mistakes of a part.
// Some pairs cannot be told from other mistakes by any question. Then those may
// be named.
func TestEveryPairIsNamed(t *testing.T) {
	for _, part := range []Part{Decoder, Assignor} {
		seen := map[string]bool{}
		for _, h := range Pairs(part) {
			if seen[h.key()] {
				continue
			}
			seen[h.key()] = true
			t.Run(h.key(), func(t *testing.T) {
				t.Parallel()
				got := keysOf(diagnose(reference.Leader{Knobs: h.Knobs}))
				if slices.Equal(got, []string{h.key()}) {
					return
				}
				if same := indistinguishable(part, h); !slices.Equal(got, same) && !slices.Equal(got, same[:1]) {
					t.Errorf("named %q, but only %q give the same answers", got, same)
				}
			})
		}
	}
}

// indistinguishable returns the keys of the hypotheses, with as few mistakes as
// possible, that lead to the same answers as h to all small questions and to
// 3,000 random ones.
func indistinguishable(part Part, h Hypothesis) []string {
	questions := slices.Concat(Levels[part].small(), questions.Random(99, 3000))
	answers, _ := reference.Leader{Knobs: h.Knobs}.Ask(context.Background(), questions)
	var keys []string
	for _, same := range simplest(part, about(Levels[part].Op, NewEvidence(questions, answers, false))) {
		if !slices.Contains(keys, same.key()) {
			keys = append(keys, same.key())
		}
	}
	slices.Sort(keys)
	return keys
}

// keysOf returns the keys of the hypotheses that a diagnosis reports.
func keysOf(d Diagnosis) []string {
	var ids []string
	for _, f := range d.Findings {
		if f.OneOf != nil {
			return slices.Sorted(slices.Values(f.OneOf))
		}
		ids = append(ids, f.ID)
	}
	return []string{strings.Join(ids, " + ")}
}
