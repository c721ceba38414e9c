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

// A workspace is where one process may write: a working directory that begins as a copy of the
// program's files, and an empty home. Both are deleted when the process ends. So a program can
// keep a log at every level, and yet no process can leave anything for another one.
//
// At level Full, bubblewrap makes both folders in memory, and Linux limits their size. At the
// other levels they are on the disk, and the supervisor measures them.
type workspace string

// The folders of a workspace.
const (
	WorkFolder = "src"
	homeFolder = "home"
)

func newWorkspace(parent string) workspace {
	return workspace(filepath.Join(parent, "process-"+strconv.FormatUint(rand.Uint64(), 10)))
}

var workspaceInPath = regexp.MustCompile(`[/\\]process-\d+([/\\])`)

// WithoutWorkspace removes the random name of a process's folder from the paths in its output.
// A file of its working directory is then in the WorkFolder of Spec.Temp.
func WithoutWorkspace(output string) string { return workspaceInPath.ReplaceAllString(output, "$1") }

func (w workspace) home() string { return filepath.Join(string(w), homeFolder) }

// dir returns the working directory of a program.
func (w workspace) dir(p Spec) string {
	if p.InPlace {
		return p.Dir
	}
	return filepath.Join(string(w), WorkFolder)
}

// create makes the folders, and gives them to the program's user.
func (w workspace) create(p Spec) error {
	work := filepath.Join(string(w), WorkFolder)
	if err := errors.Join(os.MkdirAll(work, 0o700), os.Mkdir(w.home(), 0o700)); err != nil {
		return err
	}

	if p.Dir != "" && !p.InPlace {
		// A process that is started meanwhile would inherit an open file, and a file that is
		// open for writing cannot be executed ("text file busy").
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

// withHome returns env with the variables that name a home or a folder for temporary files,
// unless it has them already.
func withHome(env []string, home string) []string {
	env = slices.Clone(env)
	for _, name := range []string{"HOME=", "USERPROFILE=", "TMPDIR=", "TEMP=", "TMP="} {
		if !slices.ContainsFunc(env, func(variable string) bool { return strings.HasPrefix(variable, name) }) {
			env = append(env, name+home)
		}
	}
	return env
}

// removeAll is os.RemoveAll for a folder in which a program may have closed folders to its own user.
func removeAll(dir string) error {
	if os.RemoveAll(dir) == nil {
		return nil
	}

	_ = filepath.WalkDir(dir, func(name string, entry fs.DirEntry, err error) error {
		if err == nil && entry.IsDir() {
			_ = os.Chmod(name, 0o700) // if that fails, so does the second try
		}
		return nil
	})
	return os.RemoveAll(dir)
}
