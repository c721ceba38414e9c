//go:build slow

package generate_test

import (
	"io/fs"
	"os"
	"strings"
	"testing"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/reference"
)

// A renamed copy neither hides a mistake, nor shows one that the scenario is not about.
func TestRenameKeepsVerdicts(t *testing.T) {
	variants := map[reference.Knobs]string{{}: "no mistake"}
	for _, m := range mistake.Catalogue() {
		for _, knobs := range m.Variants {
			if !dependsOnLetters(knobs) {
				variants[knobs] = m.ID
			}
		}
	}

	for seed, s := range smallScenarios(t) {
		renamed, restore := generate.Rename(s.Request, uint64(seed))
		for knobs, id := range variants {
			plain := s.Judge(send(t, knobs, s.Request))
			masked := s.Judge(restore(send(t, knobs, renamed)))
			if (plain == nil) != (masked == nil) {
				t.Errorf("%s in %q: %q, but renamed %q", id, s.Name, plain, masked)
			}
		}
	}
}

// dependsOnLetters reports whether a program takes letters for numbers or the reverse, because
// it reads in the wrong place, or whether it sorts é beside e.
func dependsOnLetters(k reference.Knobs) bool {
	return k.SkipsVersion || k.ShortCount || k.ReadsText || k.SortKey == reference.Dictionary
}

// smallScenarios returns the scenarios of the course, without those that are only large.
func smallScenarios(t *testing.T) []scenario.Scenario {
	files := os.DirFS("../../../../features")
	names, err := fs.Glob(files, "*/*.feature")
	if err != nil || len(names) == 0 {
		t.Fatal("no feature files", err)
	}

	var all []scenario.Scenario
	for _, name := range names {
		if strings.Contains(name, "large-groups") {
			continue
		}

		text, err := fs.ReadFile(files, name)
		if err != nil {
			t.Fatal(err)
		}

		feature, faults := scenario.ParseFeature(name, text)
		if faults != nil {
			t.Fatal(faults)
		}
		for _, s := range feature.Scenarios {
			if s.Source == nil {
				all = append(all, s)
			}
		}
	}
	return all
}
