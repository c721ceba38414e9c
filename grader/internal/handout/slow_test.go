//go:build slow

package handout

import (
	"bytes"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/gradertest"
)

// A notice is not enough, and neither is a licence in a subfolder.
func TestEveryModuleHasALicence(t *testing.T) {
	licence := regexp.MustCompile(`(?i)^(licen[cs]e|copying)[^/]*$`)
	for _, system := range AllSystems {
		modules, err := Builder{Source: gradertest.Root()}.linkedModules(t.Context(), system)
		if err != nil {
			t.Fatal(err)
		}

		if _, ok := modules[goLicenceModule]; !ok {
			t.Errorf("%s: Go's licence is missing, since %s is not linked", system, goLicenceModule)
		}
		for _, module := range modules {
			if !slices.ContainsFunc(module.files, licence.MatchString) {
				t.Errorf("%s: %s has no licence file of a known name", system, module.heading)
			}
		}
	}
}

// The expected modules are those that the linker has recorded in the packed programs.
func TestArchiveHasTheLicencesOfItsPrograms(t *testing.T) {
	p, err := Builder{Source: gradertest.Root()}.Package(t.Context(), thisSystem)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(licencesIn(p.programs["lab"]), p.licences) {
		t.Error("the lab does not carry the licences")
	}

	archive, err := p.archive(".bin", handoutNames)
	if err != nil {
		t.Fatal(err)
	}
	dir := gradertest.Tree{"programs.tar.gz": string(archive)}.Write(t, t.TempDir())
	output(t, dir, "tar", "-xzf", "programs.tar.gz")
	licences := gradertest.ReadFile(t, filepath.Join(dir, ".bin", "LICENSES.txt"))

	linked := map[string]bool{}
	for line := range strings.Lines(output(t, dir, "go", "version", "-m", ".bin")) {
		if fields := strings.Fields(line); len(fields) > 2 && fields[0] == "dep" {
			linked[fields[1]+"@"+fields[2]] = true
		}
	}
	named := regexp.MustCompile(`(?m)^\S+@v\d\S+$`).FindAllString(licences, -1)
	slices.Sort(named)
	if diff := cmp.Diff(slices.Sorted(maps.Keys(linked)), named); diff != "" || named == nil {
		t.Errorf("modules (-linked +named):\n%s", diff)
	}

	t.Run("Go's own", func(t *testing.T) {
		want, err := os.ReadFile(filepath.Join(output(t, dir, "go", "env", "GOROOT"), "LICENSE"))
		if err != nil {
			t.Skip("this Go has no LICENSE to compare with")
		}
		beforeModules, _, _ := strings.Cut(licences, "@v")
		if !strings.Contains(beforeModules, string(want)) {
			t.Errorf("Go's licence differs from that of %s", goLicenceModule)
		}
	})
}

func output(t *testing.T, dir, program string, args ...string) string {
	t.Helper()
	cmd := exec.Command(program, args...)
	cmd.Dir = dir
	printed, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", program, err, printed)
	}
	return string(bytes.TrimSpace(printed))
}
