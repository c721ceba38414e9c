package scenario

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strings"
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
		file, problems := Parse(name, text)
		suite.Scenarios = append(suite.Scenarios, file.Scenarios...)
		faults = append(faults, problems...)
		return nil
	})
	switch {
	case err != nil:
		return Suite{}, fmt.Errorf("reading the feature files: %w", err)
	case len(faults) == 0 && len(suite.Scenarios) == 0:
		faults = []Fault{{File: ".", Problem: "this folder has no .feature file", Advice: "add one, or choose another folder"}}
	case len(faults) == 0:
		faults = suite.wrongChecks()
	}
	if len(faults) == 0 {
		return suite, nil
	}
	slices.SortStableFunc(faults, func(a, b Fault) int {
		return cmp.Or(strings.Compare(a.File, b.File), cmp.Compare(a.Line, b.Line))
	})
	return Suite{}, &FaultyFiles{faults}
}

// Parse reads the text of one feature file. It does not check that its scenarios
// expect the right answers.
func Parse(name string, text []byte) (Suite, []Fault) {
	d := new(draft)
	f := featureFile{name: name, draft: d, steps: d.steps()}
	f.read(text)
	return Suite{f.scenarios}, f.faults
}

// Fault is something wrong with a file that an instructor wrote.
type Fault struct {
	File    string
	Line    int // 0 for the whole file
	Problem string
	Advice  string // how to fix it
}

func (f Fault) Error() string {
	place := f.File
	if f.Line > 0 {
		place = fmt.Sprintf("%s:%d", f.File, f.Line)
	}
	return fmt.Sprintf("%s: %s\n    -> %s", place, f.Problem, f.Advice)
}

// FaultyFiles is the error for files that an instructor must fix before anything
// can be graded.
type FaultyFiles struct{ Faults []Fault }

func (b *FaultyFiles) Error() string {
	const shown = 10
	lines := []string{"fix these files first:"}
	for _, f := range b.Faults[:min(shown, len(b.Faults))] {
		lines = append(lines, "  "+f.Error())
	}
	if more := len(b.Faults) - shown; more > 0 {
		lines = append(lines, fmt.Sprintf("  ... and %d more", more))
	}
	return strings.Join(lines, "\n")
}
