//go:build linux

package student

import (
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// Linux ignores bytes after the end of a program, so they can show whether it was linked again.
func TestOnlyAChangedProgramIsLinkedAgain(t *testing.T) {
	t.Parallel()
	const mark = "from the first build"

	limits := testLimits(patient)
	limits.LastBinary = filepath.Join(t.TempDir(), "last")
	build := func(dir string) string {
		program, err := Build(t.Context(), dir, limits)
		if err != nil {
			t.Fatal(err)
		}
		defer program.Close()
		return gradertest.ReadFile(t, program.argv[0])
	}

	gradertest.WriteFile(t, limits.LastBinary, build(gradertest.Solution(t))+mark)
	if !strings.HasSuffix(build(gradertest.Solution(t)), mark) {
		t.Error("an unchanged program is linked again")
	}
	if strings.HasSuffix(build(gradertest.Solution(t, gradertest.Descending)), mark) {
		t.Error("a changed program is not linked again")
	}
}
