//go:build slow

package mistake

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
)

func TestEveryVariantIsNamedAlone(t *testing.T) {
	for _, m := range Catalogue() {
		for i, knobs := range m.Variants {
			t.Run(fmt.Sprint(m.ID, "/", i), func(t *testing.T) {
				t.Parallel()
				want := cmp.Or(firstEffects[knobs], m.ID)
				if got := diagnose(t, mutant(knobs), m.Ops[0]); !slices.Equal(got, []string{want}) {
					t.Errorf("named %q", got)
				}
			})
		}
	}
}
