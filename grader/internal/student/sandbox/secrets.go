package sandbox

import (
	"path/filepath"
)

// secrets are files and folders that no program may read, as absolute paths without links.
//
// A program can read its runtime, and nobody can list the files that a runtime needs. So all of
// /usr, /opt and the folders of PATH are open to it, except for the secrets that lie there.
type secrets []string

// Hide closes files and folders to all programs that start from now on, wherever they lie. It
// ignores those that do not exist, and has no effect at level Portable. Hide must not be called
// while a program is being started.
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
