package handout

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"muster/grader/internal/cli"
	"muster/grader/internal/disk"
)

// openToAll is the mode of installed programs and of their new folders, whatever the umask.
const openToAll = 0o755

// Install copies the running programs into dir. It replaces each atomically, since an earlier version may be
// running there.
func Install(ctx context.Context, dir string) error {
	p, err := FindRunning().Package(ctx, thisSystem)
	if err != nil {
		return err
	}

	for program, name := range cli.InstalledNames {
		if err := installFile(filepath.Join(dir, fileName(name, thisSystem)), p.programs[program]); err != nil {
			return fmt.Errorf("%w. Choose a PREFIX that you may write to", err)
		}
	}
	return nil
}

// installFile writes a program. If name is a link, it replaces the link and not its target.
func installFile(name string, content []byte) error {
	if err := installFolder(filepath.Dir(name)); err != nil {
		return err
	}
	if err := disk.Replace(name, content, openToAll); err != nil {
		return err
	}
	return os.Chmod(name, openToAll)
}

// installFolder creates a folder and those above it. It leaves the modes of those that exist.
func installFolder(dir string) error {
	if _, err := os.Stat(dir); !errors.Is(err, fs.ErrNotExist) || dir == filepath.Dir(dir) {
		return err
	}

	if err := installFolder(filepath.Dir(dir)); err != nil {
		return err
	}
	if err := os.Mkdir(dir, openToAll); err != nil {
		return err
	}
	return os.Chmod(dir, openToAll)
}

// Uninstall deletes the programs that Install has put into dir.
func Uninstall(dir string) error {
	for _, name := range cli.InstalledNames {
		err := os.Remove(filepath.Join(dir, fileName(name, thisSystem)))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}
