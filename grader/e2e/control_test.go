//go:build unix

package e2e

import (
	"fmt"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
)

// This JDK compiles nothing, so a grading that runs the control ends with an error.
func TestWhenAFailedBuildRunsTheControl(t *testing.T) {
	const javac = "#!/bin/sh\ncase $* in *-J--version) echo javac 25;; *) echo '%s' >&2; exit 1;; esac\n"

	files := gradertest.Tree{}
	for name, content := range submission.Java.Starter() {
		files[name] = string(content)
	}
	dir, c := files.Write(t, t.TempDir()), must(shipped())

	for _, test := range []struct {
		message     string
		settings    grading.Settings
		runsControl bool
	}{
		{"error: release version 25 not supported", settings(), true},
		{"./Main.java:3: error: cannot access java.util", settings(), true},
		{"./Assign.java:3: error: illegal character", settings(), false},
		{"./Assign.java:3: error: illegal character", final(), true},
	} {
		t.Setenv("PATH", gradertest.OpenTempDir(t, gradertest.Tree{
			"javac": fmt.Sprintf(javac, test.message), "java": "#!/bin/sh\n",
		}))

		r, err := grading.Grade(t.Context(), dir, grading.Loaded(c), test.settings)
		said := fmt.Sprint(err)
		blamesMachine := strings.Contains(said, "even the untouched starter") && !strings.Contains(said, "your program")
		if blamesMachine != test.runsControl || !blamesMachine && (r == nil || r.Verdict != report.Broken) {
			t.Errorf("%q in mode %v: got %v", test.message, test.settings.Mode, err)
		}
	}
}
