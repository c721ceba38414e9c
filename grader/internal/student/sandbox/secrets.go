package sandbox

import (
	"path/filepath"
)

// secrets are files and folders that no program may read, as absolute paths without links.
//
// A program must be able to read its runtime, but the files that a runtime needs cannot be listed
// in advance. So a program can read all of /usr, /opt and the folders of PATH, except for the
// secrets that lie there.
type secrets []string

// Hide makes files and folders unreadable to all programs that start from now on, even inside a
// folder such as /opt. It ignores paths that do not exist, and has no effect at level Portable.
// Hide must not be called while a program is being started.
func (box *Sandbox) Hide(paths ...string) {
	for _, path := range paths {
		if real, err := realPath(path); err == nil && path != "" {
			box.secrets = append(box.secrets, real)
		}
	}
}

func realPath(path string) (string, error) {
	absolute, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(absolute)
}
