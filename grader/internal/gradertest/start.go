package gradertest

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"
)

// CheckStartRunsNothing starts the test binary with an argument, which makes it the grader or the lab
// (see Main). The test fails if that runs the go command, as godog would; see package nopath.
func CheckStartRunsNothing(t *testing.T) {
	if runtime.GOOS == "windows" {
		t.Skip("the stand-in for the go command is a shell script")
	}

	bin := t.TempDir()
	WriteFile(t, filepath.Join(bin, "go"), "#!/bin/sh\n: > ran\n")
	self, err := os.Executable()
	check(t, err)

	cmd := exec.Command(self, "help")
	cmd.Dir = bin
	cmd.Env = append(os.Environ(), "PATH="+bin)
	if output, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%v: %s", err, output)
	}
	if _, err := os.Stat(filepath.Join(bin, "ran")); err == nil {
		t.Error("starting the program has run the go command")
	}
}
