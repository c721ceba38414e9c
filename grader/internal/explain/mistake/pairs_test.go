//go:build proof

package mistake

import (
	"slices"
	"testing"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
)

// Every two mistakes are named. Some pairs cannot be told from other mistakes by any small
// question, or by 3,000 random ones; then what they all agree on is named.
func TestEveryPairIsNamed(t *testing.T) {
	for _, op := range []group.Op{group.Decode, group.Assign} {
		seen := map[string]bool{}
		for _, h := range pairs(variantsIn(op)) {
			if seen[h.String()] {
				continue
			}
			seen[h.String()] = true

			t.Run(h.String(), func(t *testing.T) {
				t.Parallel()
				got := diagnose(t, mutant(h.knobs), op)
				if len(got) == 2 && h.has(got[0]) && h.has(got[1]) {
					return
				}

				all := slices.Concat(questions.Sample(op), questions.Small(op), questions.Draw(op, 99, 3000))
				alike := simplest(variantsIn(op), evidence.Ask(t.Context(), mutant(h.knobs), all))
				if want := ids(agreed(alike)); !slices.Equal(got, want) {
					t.Errorf("named %q, but the answers are those of %v", got, alike)
				}
			})
		}
	}
}
