//go:build proof

package grading

import (
	"slices"
	"testing"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
)

// TestEveryMistakeIsNamed grades a program for each known mistake.
func TestEveryMistakeIsNamed(t *testing.T) {
	for _, m := range mistake.Catalogue() {
		if m.Part == mistake.Program {
			continue
		}
		t.Run(m.ID, func(t *testing.T) {
			t.Parallel()
			r := gradeDir(t, gradertest.Mutant(t, m.Variants[0], m.Op()), 7)
			if got := namedIn(r); !slices.Equal(got, []string{m.ID}) || r.Mistakes[0].OneOf != nil {
				t.Fatalf("named %v, %v", got, r.Mistakes)
			}
			smallest, ok := mistake.Smallest(m.Part, m.Variants[0])
			if ok && (r.Counterexample == nil || len(r.Counterexample.Request) > len(NewCounterexample(smallest).Request)) {
				t.Errorf("the smallest case is %v\nwant %v", r.Counterexample, NewCounterexample(smallest).Request)
			}
			if r.Mistakes[0].Explains != r.Mistakes[0].Of {
				t.Errorf("explains %d of %d", r.Mistakes[0].Explains, r.Mistakes[0].Of)
			}
		})
	}
}
