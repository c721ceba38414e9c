package command

import (
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

func TestUntrustedWorkNeedsASandbox(t *testing.T) {
	for _, test := range []struct {
		level sandbox.Level
		trust trust
		want  string // in the error
	}{
		{level: sandbox.Portable, want: "submissions could read"},
		{level: sandbox.Portable, trust: trust{isUnsafe: true}},
		{level: sandbox.Restricted},
		{level: sandbox.Restricted, trust: trust{allowsScripts: true, isUnsafe: true}, want: "needs the full sandbox"},
		{level: sandbox.Full, trust: trust{allowsScripts: true}},
	} {
		box, _ := sandbox.At(test.level) // The level need not work here.
		err := test.trust.secure(student.Limits{Sandbox: box})
		if (err == nil) != (test.want == "") || err != nil && !strings.Contains(err.Error(), test.want) {
			t.Errorf("%v, %+v: got %v, want %q", test.level, test.trust, err, test.want)
		}
	}
}

// With only a broken command true on the PATH, no level above the portable one passes its trial.
func TestRefusalSaysWhyNoStrongerLevelWorks(t *testing.T) {
	bin := t.TempDir()
	gradertest.WriteFile(t, filepath.Join(bin, "true"), "#!/bin/sh\nexit 1\n")
	t.Setenv("PATH", bin)
	box, err := sandbox.Find(sandbox.Portable)
	if err != nil {
		t.Fatal(err)
	}

	reasons := regexp.MustCompile(`\nfull: (bubblewrap \(bwrap\) is not installed|it needs Linux.*)\nrestricted: \w`)
	for _, trust := range []trust{{}, {allowsScripts: true}} {
		err := trust.secure(student.Limits{Sandbox: box, RuntimeDir: t.TempDir()})
		if err == nil || !reasons.MatchString(err.Error()) {
			t.Errorf("%+v: got %v", trust, err)
		}
	}
}
