package sandbox

import (
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"muster/grader/internal/disk"
)

// Scratch is a temporary folder for one submission. If the grader is root, it
// comes with a user id for the submission's programs.
//
// The folder is private from the moment that it exists: only the grader's user and the submission's
// can enter it. That keeps the machine's other accounts from everything inside, whatever its mode is.
type Scratch struct {
	Dir         string
	UID         int // UID is the value for Spec.UID.
	releaseUser func()
	remover     *exec.Cmd
	alive       io.WriteCloser // alive is the remover's standard input. Closing it removes Dir.
}

// removerArgument starts the remover: a helper process that deletes the scratch folder when its
// standard input ends. The input ends in Scratch.Close, and also when the grader exits or is killed.
const removerArgument = "-muster-remover"

// NewScratch makes a scratch folder. Close removes it.
func NewScratch() (*Scratch, error) {
	uid, release, err := claimUser()
	if err != nil {
		return nil, err
	}

	s := &Scratch{UID: uid, releaseUser: release}
	if err := s.create(); err != nil {
		release()
		return nil, fmt.Errorf("scratch folder: %w", err)
	}
	return s, nil
}

// create starts the remover before it makes the folder, since the grader may end at any moment: it does not wait
// for the trials of Find, for example.
func (s *Scratch) create() error {
	parent, err := s.parent()
	if err != nil {
		return err
	}

	s.remover = helperCommand(removerArgument, parent)
	if s.alive, err = s.remover.StdinPipe(); err != nil {
		return err
	}
	if err := s.remover.Start(); err != nil {
		return err
	}

	if err := s.makeFolder(parent); err != nil {
		return errors.Join(err, s.remove())
	}
	return nil
}

func (s *Scratch) makeFolder(parent string) error {
	// The name is no argument of the remover, since another user could read that, and make the folder first.
	name := fmt.Sprint("muster-", rand.Uint64())
	if _, err := io.WriteString(s.alive, name); err != nil {
		return err
	}

	s.Dir = filepath.Join(parent, name)
	if err := os.Mkdir(s.Dir, 0o700); err != nil {
		return err
	}
	return s.setAccess()
}

// setAccess lets the submission's user enter the folder, which makeFolder has closed to all but the
// grader's user. It uses the folder's group, since an owner could also list and change the folder.
// The submission's group id equals its user id. If the submission has no user, the folder stays closed.
func (s *Scratch) setAccess() error {
	const sameOwner, onlyOwner, groupEnters = -1, 0o700, 0o710

	if s.UID == 0 {
		return os.Chmod(s.Dir, onlyOwner) // This clears a setgid bit that the folder has inherited.
	}

	removeACL(s.Dir)
	if err := os.Chown(s.Dir, sameOwner, s.UID); err != nil {
		return err
	}
	return os.Chmod(s.Dir, groupEnters)
}

// parent returns the folder in which to create the scratch folder. It falls back on /tmp, because
// the submission's user may be unable to enter root's temporary folder, and then no program would
// start.
func (s *Scratch) parent() (string, error) {
	for _, dir := range []string{os.TempDir(), "/tmp"} {
		if real, err := filepath.EvalSymlinks(dir); err == nil {
			dir = real // Runtimes print the resolved path in their messages.
		}
		if dir, err := filepath.Abs(dir); err == nil && (s.UID == 0 || disk.IsOpenToAll(dir)) {
			return dir, nil
		}
	}
	return "", fmt.Errorf("other users cannot enter %s; set TMPDIR to a folder that they can", os.TempDir())
}

// Chown makes the submission's user the owner of a folder.
func (s *Scratch) Chown(folder string) error {
	if s.UID == 0 {
		return nil
	}
	return os.Chown(folder, s.UID, s.UID)
}

// CheckRoom returns an error if the scratch folder has no room for a file of 16 MiB, which is
// several times the size of a build.
func (s *Scratch) CheckRoom() error {
	const room = 16 << 20 // bytes

	file := filepath.Join(s.Dir, "room")
	defer os.Remove(file)
	if err := os.WriteFile(file, make([]byte, room), 0o600); err != nil {
		return fmt.Errorf("there is no room for temporary files; make some, or set TMPDIR to another folder: %w", err)
	}
	return nil
}

// Close removes the folder. No program may be running in it.
func (s *Scratch) Close() error {
	defer s.releaseUser()
	return s.remove()
}

func (s *Scratch) remove() error {
	s.alive.Close()
	if err := s.remover.Wait(); err != nil {
		return fmt.Errorf("removing the scratch folder %s: %w", s.Dir, err)
	}
	return nil
}

// removeWhenInputEnds is the main function of the remover, whose input is the name of a folder in parent. It
// retries for a few seconds: if the grader was killed, the submission's processes may still write to the folder
// until they are killed too.
func removeWhenInputEnds(parent string) {
	const attempts, pause = 100, 50 * time.Millisecond

	name, _ := io.ReadAll(os.Stdin)
	if len(name) == 0 {
		return
	}
	for range attempts {
		if removeAll(filepath.Join(parent, string(name))) == nil {
			return
		}
		time.Sleep(pause)
	}
	os.Exit(1)
}
