//go:build unix

package student

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"

	"muster/grader/internal/student/sandbox"
)

// While a program runs, other accounts on the machine can read neither its source nor what was built
// from it. Only root can act as another account, so for other users the test checks the folder's mode.
func TestProgramIsPrivate(t *testing.T) {
	t.Parallel()

	// The test builds its own Go program, since other tests change the folder of the shared one.
	compiled, err := Build(t.Context(), faultsDir, DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	defer compiled.Close()
	compiled.argv = append(compiled.argv, t.Name())

	programs := map[string]*Program{
		"Go":     compiled,
		"script": buildOnce(t, scripts(t, map[string]string{"run": "#!/bin/sh\nset -- no\n" + refuses})),
	}

	for _, level := range []sandbox.Level{sandbox.Portable, sandbox.Restricted, sandbox.Full} {
		for name, p := range programs {
			t.Run(level.String()+"/"+name, func(t *testing.T) {
				keepRunning(t, p, level)
				if p.scratch.UID == 0 {
					checkOnlyOwnerEnters(t, p.scratch.Dir)
				} else {
					checkNeighboursReadNothing(t, p)
				}
			})
		}
	}
}

// keepRunning starts a program, waits for its first answer, and lets it run until the test ends.
func keepRunning(t *testing.T, p *Program, level sandbox.Level) {
	box, err := sandbox.At(level)
	if err != nil {
		t.Skip(err)
	}
	limits := testLimits(patient)
	limits.Sandbox = box

	leader := p.Leader(limits)
	t.Cleanup(leader.Close)

	requests, _ := twelve()
	if answer, err := leader.Send(t.Context(), requests[0]); err != nil || answer.Fault != nil {
		t.Fatalf("the program does not answer: %v, %+v", err, answer.Fault)
	}
}

func checkOnlyOwnerEnters(t *testing.T, dir string) {
	info, err := os.Stat(dir)
	if err != nil {
		t.Fatal(err)
	}
	if mode := info.Mode().Perm(); mode != 0o700 {
		t.Errorf("the scratch folder has mode %o, want 700", mode)
	}
}

// checkNeighboursReadNothing lets other accounts try each file in a program's scratch folder. They
// know the names, since ps shows paths.
func checkNeighboursReadNothing(t *testing.T, p *Program) {
	const nobody = 65534

	own := uint32(p.scratch.UID)
	if source := filepath.Join(p.dir, p.Files.Names()[0]); !canRead(t, own, own, source) {
		t.Fatalf("the program's own user cannot read %s", source)
	}

	neighbours := map[string]struct{ uid, gid uint32 }{
		"a stranger":                     {uid: nobody, gid: nobody},
		"a member of the grader's group": {uid: nobody, gid: uint32(os.Getgid())},
		"another submission":             {uid: own + 1, gid: own + 1},
	}
	err := filepath.WalkDir(p.scratch.Dir, func(file string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		for who, neighbour := range neighbours {
			if canRead(t, neighbour.uid, neighbour.gid, file) {
				t.Errorf("%s can read %s", who, file)
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}

// canRead reports whether a process with these ids can read a file.
func canRead(t *testing.T, uid, gid uint32, file string) bool {
	open := exec.Command("/bin/sh", "-c", `: < "$0"`, file)
	open.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uid, Gid: gid}}
	if err := open.Start(); err != nil {
		t.Fatal(err)
	}
	return open.Wait() == nil
}
