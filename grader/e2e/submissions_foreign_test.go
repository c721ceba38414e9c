//go:build foreign

package grading

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
)

// TestForeignSubmissions grades programs that others have written, in Go and in the
// languages whose compilers are here.
func TestForeignSubmissions(t *testing.T) {
	all := submissions(t)
	for _, name := range slices.Sorted(maps.Keys(all)) {
		language, _, _ := strings.Cut(name, "-")
		t.Run(name, func(t *testing.T) {
			if compilers[language] != "" {
				needCompiler(t, compilers[language])
			}
			checkSubmission(t, name, all[name], 3)
		})
	}
}

// TestRightProgramsGetNoName grades right programs with several seeds. Nothing
// may ever be said against them.
func TestRightProgramsGetNoName(t *testing.T) {
	const seeds = 2
	for name, want := range submissions(t) {
		language, _, _ := strings.Cut(name, "-")
		if len(want) > 0 || name == "go-workers-12" { // that one is slow on purpose
			continue
		}
		t.Run(name, func(t *testing.T) {
			if compilers[language] != "" {
				needCompiler(t, compilers[language])
			}
			for seed := range uint64(seeds) {
				t.Run(fmt.Sprint(seed+100), func(t *testing.T) { checkSubmission(t, name, want, seed+100) })
			}
		})
	}
}
