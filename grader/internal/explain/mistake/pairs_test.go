//go:build proof

package mistake

import (
	"slices"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
)

// pairNames has the pairs about which an experiment can say more than the answers do.
var pairNames = map[string][]string{
	// A program that crashes in place of every error does not refuse anything.
	"null-user-data-refused + bad-bytes-crash": {"null-user-data-crash", "bad-bytes-crash"},

	// These two give the same answers, and belong to one family.
	"position-carried-over + unsubscribed-topic": {"unsubscribed-topic", topicsNotIndependent},
	"unsubscribed-topic + least-loaded-first":    {"unsubscribed-topic", topicsNotIndependent},
}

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
				alike := simplest(variantsIn(op), casesOf(t, mutant(h.knobs), all))
				want := ids(agreed(alike))
				if special, ok := pairNames[h.String()]; ok {
					want = special
				}
				if !slices.Equal(got, want) {
					t.Errorf("named %q, but the answers are those of %v", got, alike)
				}
			})
		}
	}
}
