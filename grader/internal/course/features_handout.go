//go:build handout

package course

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
)

// ownFeatures returns the feature files of the handout in whose .bin folder the program
// lies. None are built into a program that students get, so it cannot give away hidden ones.
func ownFeatures() (fs.FS, error) {
	program, err := os.Executable()
	if err == nil {
		program, err = filepath.EvalSymlinks(program)
	}
	if err != nil {
		return nil, fmt.Errorf("finding the handout: %w", err)
	}

	dir := filepath.Join(filepath.Dir(program), "..", "features")
	if _, err := os.Stat(dir); err != nil {
		return nil, fmt.Errorf("there are no scenarios in %s: keep this program in the handout's folder .bin", dir)
	}
	return os.DirFS(dir), nil
}
