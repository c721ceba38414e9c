package sandbox

import (
	"errors"
	"io/fs"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"syscall"
)

// A workspace is the folder in which one process may write. It contains a working directory, which
// starts as a copy of the program's files, and an empty home directory. Both are deleted when the
// process ends. So a program can write a log at every sandbox level, but cannot leave files for a
// later process.
//
// At level Full, bubblewrap makes both folders in memory, and Linux limits their size. At the
// other levels they are on the disk, and the supervisor measures them.
type workspace string

// These are the names of the working directory and the home within a workspace.
const (
	WorkFolder = "src"
	homeFolder = "home"
)

func newWorkspace(parent string) workspace {
	return workspace(filepath.Join(parent, "process-"+strconv.FormatUint(rand.Uint64(), 10)))
}

var workspaceInPath = regexp.MustCompile(`[/\\]process-\d+([/\\])`)

// WithoutWorkspace removes the random name of a process's workspace from the paths in its output.
// For example, TEMP/process-123/src/main.py becomes TEMP/src/main.py, where TEMP is Spec.Temp.
func WithoutWorkspace(output string) string { return workspaceInPath.ReplaceAllString(output, "$1") }

func (w workspace) home() string { return filepath.Join(string(w), homeFolder) }

// dir returns the working directory of a program.
func (w workspace) dir(p Spec) string {
	if p.InPlace {
		return p.Dir
	}
	return filepath.Join(string(w), WorkFolder)
}

// create makes the workspace's folders, copies the program's files, and makes the program's user
// their owner.
func (w workspace) create(p Spec) error {
	work := filepath.Join(string(w), WorkFolder)
	if err := errors.Join(os.MkdirAll(work, 0o700), os.Mkdir(w.home(), 0o700)); err != nil {
		return err
	}

	if p.Dir != "" && !p.InPlace {
		// Block forks during the copy. A process forked meanwhile would inherit a file that is open
		// for writing, and such a file cannot be executed ("text file busy").
		syscall.ForkLock.RLock()
		err := os.CopyFS(work, os.DirFS(p.Dir))
		syscall.ForkLock.RUnlock()
		if err != nil {
			return err
		}
	}

	if p.UID == 0 {
		return nil
	}
	return filepath.WalkDir(string(w), func(name string, _ fs.DirEntry, err error) error {
		return errors.Join(err, os.Lchown(name, p.UID, p.UID))
	})
}

// withHome returns a copy of env in which HOME, TMPDIR and their Windows equivalents are set to
// home. Variables that are already set in env keep their values.
func withHome(env []string, home string) []string {
	env = slices.Clone(env)
	for _, name := range []string{"HOME=", "USERPROFILE=", "TMPDIR=", "TEMP=", "TMP="} {
		if !slices.ContainsFunc(env, func(variable string) bool { return strings.HasPrefix(variable, name) }) {
			env = append(env, name+home)
		}
	}
	return env
}

// removeAll is like os.RemoveAll, but also removes folders whose permissions a program has taken
// away.
func removeAll(dir string) error {
	if os.RemoveAll(dir) == nil {
		return nil
	}

	_ = filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() {
			_ = os.Chmod(name, 0o700) // If this fails, the second RemoveAll reports an error.
		}
		return nil
	})
	return os.RemoveAll(dir)
}
