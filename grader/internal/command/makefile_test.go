//go:build unix

package command

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// makeWith runs make in the root of the repository, with dir first on the PATH.
func makeWith(t *testing.T, dir string, args ...string) string {
	t.Helper()
	cmd := exec.Command("make", append([]string{"-s"}, args...)...)
	cmd.Dir, cmd.Env = "../../..", append(os.Environ(), "PATH="+dir+":"+os.Getenv("PATH"), "MAKEFLAGS=", "GOLDIE_UPDATE=1")
	output, err := cmd.CombinedOutput()
	if err != nil {
		t.Errorf("make %q: %v\n%s", args, err, output)
	}
	return string(output)
}

// The Makefile is run with scripts for go and the grader, which print their
// arguments, one in each line.
func TestMakefile(t *testing.T) {
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip(err)
	}
	dir := t.TempDir()
	const script = "#!/bin/sh\nfor arg in \"$(basename \"$0\")\" \"$@\"; do echo \"$arg\"; done\n"
	if err := errors.Join(os.WriteFile(dir+"/go", []byte(script), 0o755), os.WriteFile(dir+"/recorder", []byte(script), 0o755)); err != nil {
		t.Fatal(err)
	}
	for _, target := range []string{"grade", "watch", "live", "class"} {
		for _, folder := range []string{"it's mine", `a "b" c`, "Übung für Łukasz", "a;b&c", "`x`"} {
			output := makeWith(t, dir, target, "grader="+filepath.Join(dir, "recorder"), "lab="+filepath.Join(dir, "recorder"), "SUBMISSION="+folder, "SUBMISSIONS="+folder)
			if !strings.HasSuffix(output, "\n"+folder+"\n") {
				t.Errorf("make %s %q:\n%s", target, folder, output)
			}
			if !strings.Contains(output, "go\nbuild\n-buildvcs=false\n") {
				t.Errorf("make %s: the build fails if the folder belongs to another user\n%s", target, output)
			}
		}
	}
	if output := makeWith(t, dir, "build", "grader="+filepath.Join(dir, "new")); !strings.HasPrefix(output, "Building the grader. The first time this takes a minute") {
		t.Errorf("the first build: %s", output)
	}
	if output := makeWith(t, dir, "test", "GOTEST=echo \"update: $$GOLDIE_UPDATE\""); strings.Contains(output, "update: 1") {
		t.Errorf("make test rewrites golden files if GOLDIE_UPDATE is set: %s", output)
	}
}
