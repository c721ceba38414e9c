package sandbox

import (
	"os"
	"os/exec"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/text"
)

// On NixOS, the commands on the PATH are links to links into a store.
func TestTrialFindsTrueOutsideTheSystem(t *testing.T) {
	real, err := exec.LookPath("true")
	if err != nil {
		t.Fatal(err)
	}
	dir := gradertest.OpenTempDir(t, gradertest.Tree{
		"system/bin/true@":         "../../profile/bin/true",
		"profile/bin/true@":        "$DIR/store/coreutils/bin/true",
		"opt/tools/bin/true@":      "$DIR/store/coreutils/bin/true",
		"store/coreutils/bin/true": "#!/bin/sh\nexec " + text.QuoteShell(real) + "\n",
	})
	repeatSystemPathsBelow(t, dir)

	atEachLevel(t, func(t *testing.T, box *Sandbox) {
		for _, bin := range []string{"/system/bin", "/opt/tools/bin"} {
			t.Setenv("PATH", dir+bin+":"+os.Getenv("PATH"))
			if _, err := At(box.Level()); err != nil {
				t.Errorf("in %s: %v", bin, err)
			}
		}
	})
}

func TestTrialSaysWhyBubblewrapFails(t *testing.T) {
	for message, want := range map[string]string{
		"bwrap: Unknown option --size":                    "version 0.7 or later, which conda-forge has",
		"bwrap: No permissions to create a new namespace": "No permissions to create a new namespace",
	} {
		script := "#!/bin/sh\necho '" + message + "' >&2\nexit 1\n"
		dir := gradertest.OpenTempDir(t, gradertest.Tree{"bwrap": script})
		t.Setenv("PATH", dir+":"+os.Getenv("PATH"))

		box, err := Find(Portable)
		if err != nil {
			t.Fatal(err)
		}
		if got := box.Unavailable()[0]; !strings.HasPrefix(got, "full: ") || !strings.Contains(got, want) {
			t.Errorf("after %q, the reason is %q", message, got)
		}
	}
}
