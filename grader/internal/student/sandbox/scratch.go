package sandbox

import (
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"time"
)

// Scratch is a temporary folder for one submission. If the grader is root, it
// comes with a user id for the submission's programs.
type Scratch struct {
	Dir         string
	UID         int // for Program.UID
	releaseUser func()
	remover     *exec.Cmd
	alive       io.Closer // the remover's input
}

// removerArgument starts a helper that removes a folder when its input ends:
// that happens when the folder is closed, and also when the grader is killed.
const removerArgument = "-muster-remover"

// NewScratch makes a scratch folder. Close removes it.
func NewScratch() (*Scratch, error) {
	dir, err := os.MkdirTemp("", "muster-")
	if err != nil {
		return nil, fmt.Errorf("scratch folder: %w", err)
	}
	if real, err := filepath.EvalSymlinks(dir); err == nil {
		dir = real // runtimes print it so in their messages
	}

	s := &Scratch{Dir: dir, remover: helperCommand(removerArgument, dir)}
	s.alive, err = s.remover.StdinPipe()
	if err == nil {
		s.UID, s.releaseUser, err = claimUser()
	}
	if err == nil {
		err = errors.Join(os.Chmod(dir, 0o711), s.remover.Start()) // the programs' user passes through
	}

	if err != nil {
		os.RemoveAll(dir)
		return nil, fmt.Errorf("scratch folder: %w", err)
	}
	return s, nil
}

// GiveAway makes the submission's user the owner of a folder.
func (s *Scratch) GiveAway(folder string) error {
	if s.UID == 0 {
		return nil
	}
	return os.Chown(folder, s.UID, s.UID)
}

// Close removes the folder. No program may be running in it.
func (s *Scratch) Close() error {
	defer s.releaseUser()
	s.alive.Close()
	if err := s.remover.Wait(); err != nil {
		return fmt.Errorf("removing the scratch folder %s: %w", s.Dir, err)
	}
	return nil
}

// removeWhenInputEnds is the remover's work. If the grader was killed, the
// programs in the folder are being killed just now, and may still write to it.
func removeWhenInputEnds(dir string) {
	const attempts, pause = 100, 50 * time.Millisecond

	io.Copy(io.Discard, os.Stdin)
	for range attempts {
		if os.RemoveAll(dir) == nil {
			return
		}
		time.Sleep(pause)
	}
	os.Exit(1)
}
