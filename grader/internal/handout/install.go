package handout

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"

	"muster/grader/internal/cli"
	"muster/grader/internal/disk"
)

const thisSystem = runtime.GOOS + "-" + runtime.GOARCH

// Install builds the two programs from Muster's source, and puts them into dir. They are the same files as in
// a Dist. It replaces each atomically, since an earlier version may be running.
func Install(ctx context.Context, source, dir string) error {
	if err := os.MkdirAll(dir, 0o755); err != nil {
		return fmt.Errorf("%w. Choose a PREFIX that you may write to", err)
	}
	programs, err := builder{source: source, system: thisSystem}.programs(ctx)
	if err != nil {
		return err
	}

	for name, content := range programs {
		if err := installFile(filepath.Join(dir, name), content); err != nil {
			return fmt.Errorf("%w. Choose a PREFIX that you may write to", err)
		}
	}
	return nil
}

// installFile writes a program that everybody may run, whatever the umask. If name is a link, it replaces the
// link and not its target.
func installFile(name string, content []byte) error {
	if err := disk.Replace(name, content, 0o755); err != nil {
		return err
	}
	return os.Chmod(name, 0o755)
}

// Uninstall deletes the programs that Install has put into dir.
func Uninstall(dir string) error {
	for _, name := range cli.InstalledNames {
		err := os.Remove(filepath.Join(dir, builder{system: thisSystem}.fileName(name)))
		if err != nil && !errors.Is(err, fs.ErrNotExist) {
			return err
		}
	}
	return nil
}

// A Dist is a folder with a package of Muster for each of some systems, and a file of their checksums.
type Dist struct {
	Source  string // Source is the root folder of Muster's source.
	Dir     string
	Version string
	Systems []string // Systems is a subset of AllSystems.
}

// Write builds and writes the packages, and returns the paths of the files. It calls begin before each system.
// The checksums also cover the packages of this version that an earlier run has written for other systems.
func (d Dist) Write(ctx context.Context, begin func(system string)) ([]string, error) {
	if err := checkSystems(d.Systems); err != nil {
		return nil, err
	}
	for _, system := range d.Systems {
		begin(system)
		archive, err := builder{source: d.Source, system: system}.archive(ctx, d.name(system))
		if err != nil {
			return nil, fmt.Errorf("building the programs for %s: %w", system, err)
		}
		if err := writeFile(d.Dir, d.name(system)+".tar.gz", archive); err != nil {
			return nil, err
		}
	}

	var written []string
	var sums []byte
	for _, system := range AllSystems {
		name := d.name(system) + ".tar.gz"
		if archive, err := os.ReadFile(filepath.Join(d.Dir, name)); err == nil {
			sums = fmt.Appendf(sums, "%x  %s\n", sha256.Sum256(archive), name)
			written = append(written, filepath.Join(d.Dir, name))
		}
	}

	sumsFile := "muster-" + d.Version + ".sha256"
	return append(written, filepath.Join(d.Dir, sumsFile)), writeFile(d.Dir, sumsFile, sums)
}

// name returns the name of a system's package without its extension, which is also the folder in it.
func (d Dist) name(system string) string { return "muster-" + d.Version + "-" + system }
