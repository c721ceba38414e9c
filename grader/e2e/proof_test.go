//go:build proof

package e2e

import (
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
			want := m.ID
			if want == "never-handed-over" { // its first round already takes too much away
				want = "unneeded-move"
			}

			r := grade(t, gradertest.Mutant(t, m.Variants[0], m.Ops[0]))
			if len(r.Problems) != 1 || r.Problems[0].ID != want {
				t.Fatalf("named %v among %d problems", namedIn(r), len(r.Problems))
			}
			if p := r.Problems[0]; p.Explains != p.Of || len(p.Case.Members) > maxMembers {
				t.Errorf("explains %d of %d, with the case %s", p.Explains, p.Of, p.Case.Request)
			}
		})
	}
}
