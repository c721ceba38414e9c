//go:build nightly

package e2e

import (
	"slices"
	"testing"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
)

// A real program with one known mistake is told that mistake, on a small case.
func TestEveryMistakeIsNamed(t *testing.T) {
	const maxMembers = 4
	for _, m := range mistake.Catalogue() {
		if len(m.Variants) == 0 {
			continue
		}

		t.Run(m.ID, func(t *testing.T) {
			t.Parallel()
			want := []string{m.ID}
			if m.ID == "never-handed-over" { // its first round can also take too much away
				want = append(want, "unneeded-move")
			}

			r := grade(t, gradertest.Mutant(t, m.Variants[0], m.Ops[0]))
			if len(r.Problems) != len(want) || !slices.Equal(namedIn(r), want) {
				t.Fatalf("named %v among %d problems", namedIn(r), len(r.Problems))
			}

			if c := r.Problems[0].Case; len(c.Members) > maxMembers {
				t.Errorf("the case is too large: %s", c.Request)
			} else if !m.IsIllustratedBy(c.Origin) {
				t.Errorf("the case does not show the title: %s", c.Request)
			}
		})
	}
}
