//go:build unix

package student

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

// The program's own user can read and execute the copy, even if the umask and the modes of
// the originals do not allow that to others.
func TestModes(t *testing.T) {
	defer syscall.Umask(syscall.Umask(0o077))

	requests, _ := twelve()
	for _, files := range []map[string]string{
		{"main.go": emptyMain},
		{"run": "#!/bin/sh\nexec own/program\n", "own/program": "#!/bin/sh\n"},
	} {
		p := buildOnce(t, buildCase{files: files}.write(t))
		answers := sendAll(t, p, DefaultLimits(), requests[:1])
		checkFault(t, answers[0], group.Exited, ended)
	}
}

// A build can write to a folder that is empty.
func TestEmptyFolder(t *testing.T) {
	t.Parallel()
	dir := scripts(t, map[string]string{"build": "#!/bin/sh\necho > classes/a\n", "run": "#!/bin/sh\n"})
	if err := os.Mkdir(filepath.Join(dir, "classes"), 0o755); err != nil {
		t.Fatal(err)
	}
	wantBuild(t, dir, "", "")
}

func TestLinkIsExplained(t *testing.T) {
	t.Parallel()
	dir := scripts(t, map[string]string{
		"main.go": "package main\n\nfunc main() { secret() }\n",
		"s.txt":   "package main\n\nfunc secret() {}\n",
	})
	if err := os.Symlink("s.txt", dir+"/s.go"); err != nil {
		t.Fatal(err)
	}

	const output = "/main.go:3:15: undefined: secret\ns.go was left out, because it is not a regular file"
	wantBuild(t, dir, noCompile, dir+output)
}

// Building does not change the submission, and Close removes the scratch folder.
func TestBuildLeavesNothing(t *testing.T) {
	dir := buildCase{files: map[string]string{"go.mod": "module m\n"}}.write(t)
	broken := buildCase{files: map[string]string{"main.go": "}"}}.write(t)
	temp := gradertest.OpenTempDir(t, nil)
	t.Setenv("TMPDIR", temp)

	wantBuild(t, dir, "", "")
	wantBuild(t, broken, noCompile, "")
	left, _ := os.ReadDir(temp)
	mine, _ := os.ReadDir(dir)
	if len(left) != 0 || len(mine) != 2 {
		t.Errorf("left in the scratch place: %v; in the submission: %v", left, mine)
	}
}
