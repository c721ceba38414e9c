package handout

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strings"
	"time"

	"muster/grader/internal/cli"
	"muster/grader/internal/student/submission"
)

// A Package has Muster's two programs for one system. Instructors install them, and students get the same
// ones in a handout.
type Package struct {
	system string

	// programs is keyed by "grader" and "lab".
	programs map[string][]byte
	licences []byte

	// changelog is nil in a student's package.
	changelog []byte
}

// A Supply is where packages come from: a Builder, a Dist, or the Running programs.
type Supply interface {
	// Systems returns the systems that it has a package for.
	Systems() []string

	Package(ctx context.Context, system string) (Package, error)
}

// labelFile says in each archive which Muster it has, since a program for another system cannot be asked.
const labelFile = "VERSION.txt"

// changelogFile is in the folder grader of Muster's source, and in each archive of a Dist.
const changelogFile = "CHANGELOG.md"

func versionLine() string { return "Muster " + cli.Version + "\n" }

func ownLabel() string { return versionLine() + "starters " + submission.StartersSum() + "\n" }

// handoutNames is like cli.InstalledNames, for a handout.
var handoutNames = map[string]string{"grader": "grader", "lab": "lab"}

// fileName returns the name of a program's file on a system.
func fileName(program, system string) string {
	if strings.HasPrefix(system, "windows") {
		return program + ".exe"
	}
	return program
}

// archive returns a tar.gz file that unpacks the package into a folder. names is like cli.InstalledNames.
func (p Package) archive(folder string, names map[string]string) ([]byte, error) {
	files := map[string][]byte{
		path.Join(folder, licencesFile): p.licences,
		path.Join(folder, labelFile):    []byte(ownLabel()),
	}

	if p.changelog != nil {
		files[path.Join(folder, changelogFile)] = p.changelog
	}

	var executables []string
	for program, content := range p.programs {
		name := path.Join(folder, fileName(names[program], p.system))
		files[name], executables = content, append(executables, name)
	}
	return pack(files, executables)
}

var errOtherStarters = errors.New("has other starters than this program")

// readPackage undoes Package.archive. Unless the package is of this very Muster, it returns an error that
// completes a sentence about the archive.
func readPackage(archive []byte, system string, names map[string]string) (Package, error) {
	files, err := unpackFlat(archive)
	switch label := string(files[labelFile]); {
	case err != nil:
		return Package{}, fmt.Errorf("cannot be unpacked (%w)", err)
	case !strings.HasPrefix(label, versionLine()):
		return Package{}, errors.New("is no package of Muster " + cli.Version)
	case label != ownLabel():
		return Package{}, errOtherStarters
	}

	p := Package{system: system, programs: map[string][]byte{}, licences: files[licencesFile]}
	for program, name := range names {
		if p.programs[program] = files[fileName(name, system)]; p.programs[program] == nil {
			return Package{}, fmt.Errorf("has no %s", fileName(name, system))
		}
	}
	return p, nil
}

// packedAt is the modification time of all files in an archive. It is fixed, so that the same
// programs always have the same checksum. It is not zero, since some versions of tar warn about the
// year 1970.
var packedAt = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)

// packedBy is the comment in the gzip header of each archive, by which Muster knows its own.
const packedBy = "Written by Muster"

// pack returns a tar.gz file with the given files, of which some are executables.
func pack(files map[string][]byte, executables []string) ([]byte, error) {
	const level = 5 // The default takes half as long again, and saves less than a hundredth of the size.

	var packed bytes.Buffer
	compressor, _ := gzip.NewWriterLevel(&packed, level) // Only an invalid level is an error.
	compressor.Comment = packedBy

	archive := tar.NewWriter(compressor)
	for _, name := range slices.Sorted(maps.Keys(files)) {
		header := tar.Header{Name: name, Mode: 0o644, Size: int64(len(files[name])), ModTime: packedAt}
		if slices.Contains(executables, name) {
			header.Mode = 0o755
		}
		if err := archive.WriteHeader(&header); err != nil {
			return nil, err
		}
		if _, err := archive.Write(files[name]); err != nil {
			return nil, err
		}
	}

	err := errors.Join(archive.Close(), compressor.Close())
	return packed.Bytes(), err
}

// unpackFlat returns the files of a tar.gz file, keyed by their names without folders.
func unpackFlat(packed []byte) (map[string][]byte, error) {
	unzipped, err := gzip.NewReader(bytes.NewReader(packed))
	if err != nil {
		return nil, err
	}

	files, archive := map[string][]byte{}, tar.NewReader(unzipped)
	for {
		header, err := archive.Next()
		if err == io.EOF {
			return files, nil
		} else if err != nil {
			return nil, err
		}
		if files[path.Base(header.Name)], err = io.ReadAll(archive); err != nil {
			return nil, err
		}
	}
}

// isIntact reports whether a gzip file agrees with the checksum at its own end.
func isIntact(packed []byte) bool {
	unzipped, err := gzip.NewReader(bytes.NewReader(packed))
	if err == nil {
		_, err = io.Copy(io.Discard, unzipped)
	}
	return err == nil
}
