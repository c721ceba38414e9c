package scenario

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

// Load reads every .feature file in fsys, also in subfolders. The reference leader
// must pass every scenario. If the files have faults, Load returns a *FaultyFiles with
// all of them.
func Load(fsys fs.FS) (Suite, error) {
	var suite Suite
	var faults []Fault
	err := fs.WalkDir(fsys, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() || path.Ext(name) != ".feature" {
			return err
		}
		text, err := fs.ReadFile(fsys, name)
		if err != nil {
			return err
		}
		file, problems := ParseFeature(name, text)
		suite.Scenarios = append(suite.Scenarios, file.Scenarios...)
		faults = append(faults, problems...)
		return nil
	})
	switch {
	case err != nil:
		return Suite{}, fmt.Errorf("reading the feature files: %w", err)
	case len(faults) == 0 && len(suite.Scenarios) == 0:
		faults = []Fault{{
			File:    ".",
			Problem: "this folder has no .feature file",
			Advice:  "add one, or choose another folder",
		}}
	}
	if len(faults) == 0 {
		return suite, nil
	}
	slices.SortStableFunc(faults, func(a, b Fault) int {
		return cmp.Or(strings.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	return Suite{}, &FaultyFiles{faults}
}

// Suite is the content of a set of feature files without faults.
type Suite struct{ Scenarios []Scenario }

// Questions returns the question of each scenario.
func (s Suite) Questions() []group.Question {
	questions := make([]group.Question, len(s.Scenarios))
	for i, sc := range s.Scenarios {
		questions[i] = sc.Question
	}
	return questions
}
