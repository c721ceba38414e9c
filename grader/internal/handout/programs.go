package handout

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"text/template"

	"muster/grader/internal/course/builtin"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/text"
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

// checkSystems returns an error unless each system is one of AllSystems.
func checkSystems(systems []string) error {
	for _, system := range systems {
		if !slices.Contains(AllSystems, system) {
			return fmt.Errorf("there is no system %q; choose from %s", system, strings.Join(AllSystems, ","))
		}
	}
	return nil
}

// programsFolder is the folder in the handout that holds the archives when there is no URL.
const programsFolder = "programs"

// checksumFile lists the archives in the format of sha256sum. The handout's Makefile uses the file
// to verify the archive that it installs.
const checksumFile = "programs.sha256"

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

// GatherPrograms returns the programs for h.Systems. It calls begin before each system. If the supply lacks
// one, the handout keeps the archive that it has, as long as that is of this very Muster.
func (h Handout) GatherPrograms(ctx context.Context, from Supply, begin func(system string)) (Programs, error) {
	if _, isBuilt := from.(Builder); !isBuilt {
		if err := h.checkLastStarters(); err != nil {
			return nil, err
		}
	}

	programs := Programs{}
	var missing []string
	for _, system := range h.Systems {
		if slices.Contains(from.Systems(), system) {
			continue
		}
		archive := h.lastArchive(system)
		if _, err := readPackage(archive, system, handoutNames); err != nil {
			missing = append(missing, system)
		}
		programs[system] = archive
	}
	if missing != nil {
		return nil, &MissingPrograms{Systems: missing}
	}

	for _, system := range h.Systems {
		if programs[system] != nil {
			continue
		}

		begin(system)
		p, err := from.Package(ctx, system)
		if err != nil {
			return nil, err
		}
		if programs[system], err = p.archive(".bin", handoutNames); err != nil {
			return nil, err
		}
	}
	return programs, ctx.Err()
}

// checkLastStarters returns an error if the handout in Dir has edited starters, which an update would undo.
func (h Handout) checkLastStarters() error {
	systems := h.LastSystems()
	if systems == nil {
		return nil
	}

	if _, err := readPackage(h.lastArchive(systems[0]), systems[0], handoutNames); errors.Is(err, errOtherStarters) {
		return fmt.Errorf("the grader in %s %w. To keep them, use make handout in the clone that has their source. "+
			"To replace them, delete %s, and repeat the command", h.Dir, err, filepath.Join(h.Dir, checksumFile))
	}
	return nil
}

// MissingPrograms is the error for systems that a handout is to serve, and that there is no package for.
type MissingPrograms struct{ Systems []string }

func (e *MissingPrograms) Error() string {
	var archives []string
	for _, system := range e.Systems {
		archives = append(archives, distArchive(system))
	}
	return fmt.Sprintf("the handout needs programs for %s, which are in %s",
		text.Enumerate(e.Systems), text.Enumerate(archives))
}

// LastSystems returns the systems that the handout in Dir serves, or nil.
func (h Handout) LastSystems() []string {
	sums, _ := readChecksums(filepath.Join(h.Dir, checksumFile)) // A new handout has none.

	var systems []string
	for _, system := range AllSystems {
		if archiveFor(system, sums) != "" {
			systems = append(systems, system)
		}
	}
	return systems
}

// lastArchive returns a system's archive of the handout in Dir, or nil unless it is there and whole.
func (h Handout) lastArchive(system string) []byte {
	sums, _ := readChecksums(filepath.Join(h.Dir, checksumFile))
	name := archiveFor(system, sums)

	for _, dir := range []string{filepath.Join(h.Dir, programsFolder), h.ProgramsDir()} {
		archive, _ := os.ReadFile(filepath.Join(dir, name))
		if hasChecksum(archive, sums[name]) {
			return archive
		}
	}
	return nil
}

// archiveFor returns the name of a system's archive among the checksums of a handout, or "".
func archiveFor(system string, sums map[string]string) string {
	for name := range sums {
		if strings.HasSuffix(name, "-"+system+".tar.gz") {
			return name
		}
	}
	return ""
}

func archiveName(build, system string) string { return "muster-" + build + "-" + system + ".tar.gz" }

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

		name := archiveName(build, system)
		files[checksumFile] = append(files[checksumFile], checksumLine(archive, name)...)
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

	readme, err := template.New(name).Parse(scenario.PlainText(files[name]))
	if err != nil {
		return fmt.Errorf("in %s, only Muster's own {{ and }} may stand: %w", builtin.FrameFolder, err)
	}
	var filled bytes.Buffer
	err = readme.Execute(&filled, archives)
	files[name] = filled.Bytes()
	return err
}
