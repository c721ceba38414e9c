package handout

import (
	"archive/tar"
	"bytes"
	"cmp"
	"compress/gzip"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"text/template"
	"time"
)

// AllSystems lists the systems that the grader and the lab can be built for, as GOOS-GOARCH.
var AllSystems = []string{"windows-amd64", "darwin-arm64", "darwin-amd64", "linux-amd64", "linux-arm64"}

// systemTitles are the names by which students know the systems.
var systemTitles = map[string]string{
	"windows-amd64": "Windows",
	"darwin-arm64":  "macOS with an Apple processor",
	"darwin-amd64":  "macOS with an Intel processor",
	"linux-amd64":   "Linux",
	"linux-arm64":   "Linux on Arm",
}

// programsFolder is the folder in the handout that holds the archives when there is no URL.
const programsFolder = "programs"

// checksumFile lists the archives in the format of sha256sum. The handout's Makefile uses the file
// to verify the archive that it installs.
const checksumFile = "programs.sha256"

// packedAt is the modification time of all files in an archive. It is fixed, so that the same
// programs always have the same checksum. It is not zero, since some versions of tar warn about the
// year 1970.
var packedAt = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)

// ProgramsDir returns the folder of the archives that are to be published at the URL.
func (h Handout) ProgramsDir() string { return h.beside("-programs") }

// Programs maps a system, such as "linux-amd64", to a tar.gz file with the grader, the lab and their
// licences.
type Programs map[string][]byte

// Build returns a short checksum of all archives. The archives' file names include this checksum, so
// new programs never replace the programs that an older handout downloads.
func (p Programs) Build() string {
	sum := sha256.New()
	for _, system := range AllSystems {
		sum.Write(p[system])
	}
	return fmt.Sprintf("%.4x", sum.Sum(nil))
}

// BuildPrograms builds and packs the programs. It calls begin before each system.
func (h Handout) BuildPrograms(ctx context.Context, begin func(system string)) (Programs, error) {
	programs := Programs{}
	for _, system := range h.Systems {
		begin(system)
		archive, err := h.build(ctx, system)
		if err != nil {
			return nil, fmt.Errorf("building the programs for %s: %w", system, err)
		}
		programs[system] = archive
	}
	return programs, nil
}

// archiveView holds the data about one archive for the template of the handout's README.
type archiveView struct {
	Title     string
	IsWindows bool
	URL       string // URL is "" if the archive is in the handout.
	Path      string // Path leads from the student's handout to the archive.
}

// addPrograms adds to files what students need to install the programs: the settings, the checksums
// and the archives. With a URL, it returns the archives for ProgramsDir instead.
func (h Handout) addPrograms(files map[string][]byte, programs Programs) (published map[string][]byte, err error) {
	published = map[string][]byte{}
	url, build := strings.TrimRight(h.URL, "/"), programs.Build()
	files[settingsFile] = fmt.Appendf(nil, "# Where the Makefile finds the archives.\nFROM = %s\nBUILD = %s\n",
		cmp.Or(url, programsFolder), build)

	var views []archiveView
	for _, system := range AllSystems {
		archive, isBuilt := programs[system]
		if !isBuilt {
			continue
		}

		name := "muster-" + build + "-" + system + ".tar.gz"
		files[checksumFile] = fmt.Appendf(files[checksumFile], "%x  %s\n", sha256.Sum256(archive), name)
		view := archiveView{Title: systemTitles[system], IsWindows: strings.HasPrefix(system, "windows"), Path: name}
		if url == "" {
			view.Path = programsFolder + "/" + name
			files[view.Path] = archive
		} else {
			view.URL = url + "/" + name
			published[name] = archive
		}
		views = append(views, view)
	}
	return published, fillInReadme(files, views)
}

// fillInReadme executes the README, which is a template, so that its commands name the real archives.
func fillInReadme(files map[string][]byte, archives []archiveView) error {
	const name = "README.md"

	readme, err := template.New(name).Parse(string(files[name]))
	if err != nil {
		return err
	}
	var filled bytes.Buffer
	err = readme.Execute(&filled, archives)
	files[name] = filled.Bytes()
	return err
}

// build returns the archive for a system. It unpacks into .bin.
func (h Handout) build(ctx context.Context, system string) ([]byte, error) {
	return builder{source: h.Source, system: system, isForHandout: true}.archive(ctx, ".bin")
}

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
