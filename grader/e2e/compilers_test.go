//go:build foreign || steady

package grading

import (
	"path/filepath"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/student"
)

// compilers are what submissions in other languages need, by the beginning of
// their names.
var compilers = map[string]string{"python": "python3", "py": "python3", "js": "node", "c": "gcc", "java": "javac", "rust": "rustc"}

// needCompiler skips a test if submissions cannot run a compiler here: it is not
// installed, or it is in a home folder that they cannot read.
func needCompiler(t *testing.T, command string) {
	t.Helper()
	dir := t.TempDir()
	gradertest.WriteFile(t, filepath.Join(dir, "run"), "#!/bin/sh\n")
	gradertest.WriteFile(t, filepath.Join(dir, "build"), "#!/bin/sh\nexec "+command+" --version\n")
	program, err := student.Build(t.Context(), dir, testSettings(t).Limits)
	if err != nil {
		t.Skipf("submissions cannot run %s here: %v", command, err)
	}
	program.Close()
}
