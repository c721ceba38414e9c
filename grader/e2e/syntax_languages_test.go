//go:build nightly

package e2e

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// Python's own py_compile says what the message must be.
func TestSyntaxErrorInPython(t *testing.T) {
	t.Parallel()
	const finished = 11

	for name, source := range map[string]string{
		"colon":       "def f()\n    pass\n",
		"indentation": "def f():\npass\n",
		"tab":         "def f():\n\tx = 1\n        y = 2\n",
		"return":      "return 1\n",
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			dir := atSave(t, "python-slices", finished)
			gradertest.WriteFile(t, filepath.Join(dir, "assign.py"), source)

			check := exec.Command("python3", "-m", "py_compile", "assign.py")
			check.Dir = dir
			output, _ := check.CombinedOutput()
			lines := strings.Split(strings.TrimSpace(string(output)), "\n")
			kind, _, _ := strings.Cut(strings.TrimPrefix(lines[len(lines)-1], "Sorry: "), ":")

			build := grade(t, dir).Build
			isNamed := strings.HasSuffix(kind, "Error") && strings.Contains(build.Output, kind+":")
			if !isNamed || len(build.Errors) != 1 {
				t.Errorf("py_compile says %q, and the grader %+v", output, build)
			}
		})
	}
}
