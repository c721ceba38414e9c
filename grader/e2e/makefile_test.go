//go:build unix

package e2e

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
)

// recorder stands in for a program, and prints its arguments, one in each line.
const recorder = "#!/bin/sh\nprintf '%s\\n' \"$@\"\n"

// runMake runs make in the root of the repository, with recorders for go and our programs.
func runMake(t *testing.T, args ...string) string {
	t.Helper()
	if _, err := exec.LookPath("make"); err != nil {
		t.Skip(err)
	}
	bin := t.TempDir()
	gradertest.WriteFile(t, filepath.Join(bin, "go"), recorder)

	// The shell finds the recorder on the PATH, so make has no path to quote.
	cmd := exec.Command("make", append([]string{"-s", "grader=go", "lab=go"}, args...)...)
	cmd.Dir = gradertest.Root()
	cmd.Env = []string{"PATH=" + bin + ":" + os.Getenv("PATH"), "GOLDIE_UPDATE=1"}
	output, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("make %q: %v\n%s", args, err, output)
	}
	return string(output)
}

func TestMakePassesAnyFolderName(t *testing.T) {
	for _, target := range []string{"grade", "watch", "hint", "live", "class"} {
		for _, folder := range []string{"it's mine", `a "b" c`, "Übung für Łukasz", "a;b&c", "`x`"} {
			output := runMake(t, target, "SUBMISSION="+folder, "SUBMISSIONS="+folder)
			if !strings.HasSuffix(output, "\n"+folder+"\n") {
				t.Errorf("make %s %q:\n%s", target, folder, output)
			}
		}
	}
}

// Scripts stand in for the tools of Windows. The archive's content is its checksum.
func TestWindowsVerifiesArchive(t *testing.T) {
	dir := gradertest.Tree{
		"programs.mk":     "FROM = .\nBUILD = 1\n",
		"programs.sha256": "aaaa  muster-1-linux-amd64.tar.gz\nbbbb  muster-1-windows-amd64.tar.gz\n",
	}.Write(t, t.TempDir())
	tools := map[string]string{"certutil": `cat "$2"`, "findstr": `grep "$@"`, "tar": "mkdir .bin; echo unpacked"}
	for tool, script := range tools {
		gradertest.WriteFile(t, filepath.Join(dir, tool), "#!/bin/sh\n"+script+"\n")
	}
	handout := filepath.Join(gradertest.Root(), "grader/deploy/handout")

	for checksum, want := range map[string]string{"aaaa": "does not match", "bbbb": "unpacked"} {
		gradertest.WriteFile(t, filepath.Join(dir, "muster-1-windows-amd64.tar.gz"), checksum)

		cmd := exec.Command("make", "-f", handout+"/Makefile", "-I", handout,
			"OS=Windows_NT", "build")
		cmd.Dir = dir
		cmd.Env = []string{"PATH=" + dir + ":" + os.Getenv("PATH")}
		output, err := cmd.CombinedOutput()
		if !strings.Contains(string(output), want) || (err == nil) != (want == "unpacked") {
			t.Errorf("%s: got %v, want %q in:\n%s", checksum, err, want, output)
		}
	}
}

func TestFirstBuild(t *testing.T) {
	output := runMake(t, "build", "grader=not-there")
	if !strings.HasPrefix(output, "Building the grader. The first time this takes a minute") {
		t.Errorf("it does not say that it takes long:\n%s", output)
	}
	if !strings.Contains(output, "\n-buildvcs=false\n") {
		t.Errorf("it fails if the folder belongs to another user:\n%s", output)
	}
}

// The lab's advice names the grader beside it.
func TestLabIsBuiltWithTheGrader(t *testing.T) {
	output := runMake(t, "lab")
	if !strings.Contains(output, "\n./grader\n") || !strings.Contains(output, "\n./grader/lab\n") {
		t.Errorf("make lab does not build both programs:\n%s", output)
	}
}

func TestMakeTestDoesNotRewriteGoldenFiles(t *testing.T) {
	if output := runMake(t, "test", `GOTEST=echo "update: $$GOLDIE_UPDATE"`); strings.Contains(output, "update: 1") {
		t.Error(output)
	}
}

func TestHelpFitsOneScreen(t *testing.T) {
	lines := strings.Split(strings.TrimSpace(runMake(t, "help")), "\n")
	if len(lines) > 22 || slices.ContainsFunc(lines, func(line string) bool { return len(line) > 80 }) {
		t.Error(strings.Join(lines, "\n"))
	}
}
