package handout

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// licencesFile is the text file that lies beside the programs in each archive.
const licencesFile = "LICENSES.txt"

func licencesTitle() string {
	return "Licences and notices for the grader and the lab of " + versionLine()
}

const licencesIntroduction = `
These two programs contain Muster, lit-html, Go's runtime and standard library,
and the Go modules below. This file has their licence and notice files, word
for word.

To get the source of a module, install Go, and run this command with the
module's heading in place of MODULE@VERSION. It prints the folder as "Dir".

    go mod download -json MODULE@VERSION
`

// noLicence stands in place of the texts of a component that has none.
const noLicence = "No licence file was found."

// goLicenceModule is linked on every system, and has the same LICENSE and PATENTS as Go itself. Go's own
// copies cannot be used, since Debian installs Go without them.
const goLicenceModule = "golang.org/x/sys"

// licenceName matches the names of licence and notice files, such as License.txt and LICENSE-MIT.
var licenceName = regexp.MustCompile(`(?i)^(licen[cs]e|copying|copyright|notice|patents)s?($|[-_.])`)

// A component is a part of the programs that has licences of its own, such as a module.
type component struct {
	heading string
	dir     string
	files   []string // files has the slash-separated paths of the licence and notice files in dir.
}

// licences returns the content of licencesFile. It does not depend on where the source, the
// modules or Go are installed.
func (b Builder) licences(ctx context.Context, system string) ([]byte, error) {
	modules, err := b.linkedModules(ctx, system)
	if err != nil {
		return nil, fmt.Errorf("collecting the licences: %w", err)
	}

	web := filepath.Join(b.Source, "grader/lab/internal/page/web")
	goLicence := modules[goLicenceModule]
	components := []component{
		{heading: "Muster", dir: b.Source, files: []string{"LICENSE"}},
		{heading: "lit-html", dir: web, files: []string{"lit-html.LICENSE"}},
		{heading: "Go's runtime and standard library", dir: goLicence.dir, files: goLicence.files},
	}
	for _, name := range slices.Sorted(maps.Keys(modules)) {
		components = append(components, modules[name])
	}

	out := bytes.NewBufferString(licencesTitle() + licencesIntroduction)
	for _, c := range components {
		if err := c.writeTo(out); err != nil {
			return nil, err
		}
	}
	return out.Bytes(), nil
}

func (c component) writeTo(out *bytes.Buffer) error {
	border := strings.Repeat("=", text.Columns)
	fmt.Fprintf(out, "\n\n%s\n%s\n%s\n", border, c.heading, border)
	if len(c.files) == 0 {
		fmt.Fprintf(out, "\n%s\n", noLicence)
	}

	for _, name := range c.files {
		content, err := os.ReadFile(filepath.Join(c.dir, name))
		if err != nil {
			return err
		}
		fmt.Fprintf(out, "\n--- %s ---\n\n%s", name, content)
	}
	return nil
}

// A listedPackage is a package as go list -json prints it.
type listedPackage struct {
	ImportPath, Dir string
	Module          *listedModule // Module is nil for the standard library.
}

type listedModule struct {
	Path, Version string
	Main          bool
	Replace       *listedModule // Replace has no Version if it is a folder on this machine.
}

// heading returns the argument with which go mod download fetches the module's source.
func (m *listedModule) heading() string {
	if m.Replace != nil && m.Replace.Version != "" {
		return m.Replace.heading()
	}
	return m.Path + "@" + m.Version
}

// linkedModules returns the dependencies that the programs contain, by their module paths.
func (b Builder) linkedModules(ctx context.Context, system string) (map[string]component, error) {
	listing, err := outputOf(b.goCommand(ctx, system, "list", "-deps", "-json=ImportPath,Dir,Module"))
	if err != nil {
		return nil, err
	}

	modules := map[string]component{}
	for decoder := json.NewDecoder(bytes.NewReader(listing)); decoder.More(); {
		var p listedPackage
		if err := decoder.Decode(&p); err != nil {
			return nil, err
		}
		if p.Module == nil || p.Module.Main {
			continue
		}

		// The module's folder is derived from the package's, since go list names none for a vendored module.
		folder := strings.TrimPrefix(p.ImportPath, p.Module.Path)
		root := strings.TrimSuffix(p.Dir, filepath.FromSlash(folder))
		files, err := licencesAlong(root, folder)
		if err != nil {
			return nil, err
		}

		files = append(files, modules[p.Module.Path].files...)
		slices.Sort(files)
		modules[p.Module.Path] = component{heading: p.Module.heading(), dir: root, files: slices.Compact(files)}
	}
	return modules, nil
}

// licencesAlong returns the licence and notice files in a module's root, and in each folder on the way from
// there to a package's folder, which is "" or has the form "/zstd/internal". The paths are relative to root.
func licencesAlong(root, folder string) ([]string, error) {
	var files []string
	dir := ""
	for element := range strings.SplitSeq(folder, "/") {
		dir = path.Join(dir, element)
		entries, err := os.ReadDir(filepath.Join(root, dir))
		if err != nil {
			return nil, err
		}

		for _, entry := range entries {
			if name := entry.Name(); licenceName.MatchString(name) && !entry.IsDir() && path.Ext(name) != ".go" {
				files = append(files, path.Join(dir, name))
			}
		}
	}
	return files, nil
}
