package handout

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/cli"
)

// A Dist is a folder with an archive of this Muster's package for each of some systems, and a file of their
// checksums.
type Dist struct {
	Dir string

	// sums is keyed by the names of the archives. OpenDist reads it.
	sums map[string]string
}

const distSums = "muster-" + cli.Version + ".sha256"

// distFolder returns the folder into which a system's archive unpacks.
func distFolder(system string) string { return "muster-" + cli.Version + "-" + system }

func distArchive(system string) string { return distFolder(system) + ".tar.gz" }

// Write builds and writes the packages, and returns the paths of the files. It calls begin before each system.
// The checksums also cover the packages of this version that an earlier run has written for other systems.
func (d Dist) Write(ctx context.Context, b Builder, systems []string, begin func(system string)) ([]string, error) {
	if err := checkSystems(systems); err != nil {
		return nil, err
	}
	for _, system := range systems {
		begin(system)
		if err := d.writePackage(ctx, b, system); err != nil {
			return nil, err
		}
	}

	var written []string
	var sums []byte
	for _, system := range AllSystems {
		if archive, err := os.ReadFile(d.path(system)); err == nil {
			sums = append(sums, checksumLine(archive, distArchive(system))...)
			written = append(written, d.path(system))
		}
	}
	return append(written, filepath.Join(d.Dir, distSums)), writeFile(d.Dir, distSums, sums)
}

func (d Dist) writePackage(ctx context.Context, b Builder, system string) error {
	p, err := b.Package(ctx, system)
	if err != nil {
		return err
	}
	if p.changelog, err = os.ReadFile(filepath.Join(b.Source, "grader", changelogFile)); err != nil {
		return err
	}
	archive, err := p.archive(distFolder(system), cli.InstalledNames)
	if err != nil {
		return err
	}
	return writeFile(d.Dir, distArchive(system), archive)
}

func (d Dist) path(system string) string { return filepath.Join(d.Dir, distArchive(system)) }

// checksumLine returns a line in the format of sha256sum.
func checksumLine(content []byte, name string) string {
	return fmt.Sprintf("%x  %s\n", sha256.Sum256(content), name)
}

// readChecksums returns the checksums in a file of sha256sum, keyed by the names of their files.
func readChecksums(file string) (map[string]string, error) {
	content, err := os.ReadFile(file)
	sums := map[string]string{}
	for line := range strings.Lines(string(content)) {
		if fields := strings.Fields(line); len(fields) == 2 {
			sums[strings.TrimPrefix(fields[1], "*")] = fields[0]
		}
	}
	return sums, err
}

func hasChecksum(content []byte, sum string) bool {
	return strings.EqualFold(fmt.Sprintf("%x", sha256.Sum256(content)), sum)
}

// OpenDist returns the Dist in dir, or an error if that has no package of this version.
func OpenDist(dir string) (Dist, error) {
	const advice = "Name a folder with the files of make dist for Muster " + cli.Version

	d := Dist{Dir: dir}
	if info, err := os.Stat(dir); err != nil || !info.IsDir() {
		return d, fmt.Errorf("%s is no folder. %s", dir, advice)
	}
	if err := d.checkPacked(); err != nil {
		return d, err
	}
	if d.Systems() == nil {
		if foreign := d.Foreign(); foreign != nil {
			return d, fmt.Errorf("%s is no package of this version. %s", foreign[0], advice)
		}
		return d, fmt.Errorf("%s has no archive such as %s. %s", dir, distArchive(AllSystems[0]), advice)
	}

	var err error
	if d.sums, err = readChecksums(filepath.Join(dir, distSums)); errors.Is(err, fs.ErrNotExist) {
		return d, fmt.Errorf("%s is missing: get it from where the archives are", filepath.Join(dir, distSums))
	}
	return d, err
}

// checkPacked returns an error if the folder has a package only as a browser has unpacked it.
func (d Dist) checkPacked() error {
	for _, system := range AllSystems {
		unpacked := strings.TrimSuffix(d.path(system), ".gz")
		if _, err := os.Stat(unpacked); err == nil && !slices.Contains(d.Systems(), system) {
			return fmt.Errorf("%s is unpacked, so its checksum does not fit. Safari does that. Turn off "+
				`'Open "safe" files after downloading' in its settings, and download the package again`, unpacked)
		}
	}
	return nil
}

// Systems returns the systems whose archives are in the folder.
func (d Dist) Systems() []string {
	var systems []string
	for _, system := range AllSystems {
		if _, err := os.Stat(d.path(system)); err == nil {
			systems = append(systems, system)
		}
	}
	return systems
}

// Missing returns the paths of the archives that have a checksum, but are not in the folder.
func (d Dist) Missing() []string {
	var paths []string
	for _, system := range AllSystems {
		if d.sums[distArchive(system)] != "" && !slices.Contains(d.Systems(), system) {
			paths = append(paths, d.path(system))
		}
	}
	return paths
}

// Foreign returns the paths of the archives that are named like a package, but not like one of this version.
func (d Dist) Foreign() []string {
	var paths []string
	names, _ := fs.Glob(os.DirFS(d.Dir), "muster-*.tar.gz") // Glob fails only on a malformed pattern.
	for _, name := range names {
		if !slices.ContainsFunc(AllSystems, func(system string) bool { return name == distArchive(system) }) {
			paths = append(paths, filepath.Join(d.Dir, name))
		}
	}
	return paths
}

// Package reads and checks the package of a system.
func (d Dist) Package(_ context.Context, system string) (Package, error) {
	archive, err := os.ReadFile(d.path(system))
	switch isListed := hasChecksum(archive, d.sums[distArchive(system)]); {
	case err != nil:
		return Package{}, err
	case !isListed && !isIntact(archive):
		return Package{}, fmt.Errorf("%s is cut or damaged: get it again", d.path(system))
	case !isListed:
		return Package{}, fmt.Errorf("%s is not listed in %s: get both from the same place", d.path(system), distSums)
	}

	p, err := readPackage(archive, system, cli.InstalledNames)
	if err != nil {
		return p, fmt.Errorf("%s %w. Use the program and the packages of one make dist", d.path(system), err)
	}
	return p, nil
}
