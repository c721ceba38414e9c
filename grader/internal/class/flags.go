package class

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"muster/grader/internal/class/gradebook"
)

// A results folder remembers these flags of the class command.
const (
	DiscloseFlag    = "disclose"
	TestTimeoutFlag = "test-timeout"
	RuleTimeoutFlag = "rule-timeout"
	ScriptsFlag     = "allow-scripts"
	FeaturesFlag    = "features"
	GoldenFlag      = "golden"
	IDFlag          = "id"
	GradeFlag       = "grade"
	MaxFlag         = "max"
)

var (
	// scoreFlags can change what a program earns.
	scoreFlags = []string{ScriptsFlag, RuleTimeoutFlag, TestTimeoutFlag}

	// termFlags are among the Terms of a run.
	termFlags = slices.Sorted(slices.Values(append([]string{DiscloseFlag}, scoreFlags...)))

	// PathFlags have paths as their values. A manifest's file has them relative to the results folder, so
	// that they depend neither on the working directory nor on where both have been moved.
	PathFlags = []string{FeaturesFlag, GoldenFlag}

	// gradebookFlags say where the scores stand in the gradebook.
	gradebookFlags = []string{IDFlag, GradeFlag, MaxFlag}
)

// Flags has the remembered flags of a run, keyed by their names.
type Flags map[string]Flag

// A Flag is the value that a flag has had in a run.
type Flag struct {
	Value string `json:"value"`

	// IsChosen is true if the instructor has given the flag, in that run or an earlier one. The next run then
	// takes it over. The gradebookFlags are never chosen, since a gradebook's own words go before them.
	IsChosen bool `json:"chosen,omitempty"`
}

// Chosen returns the names of the chosen flags, sorted.
func (f Flags) Chosen() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(f)), func(name string) bool { return !f[name].IsChosen })
}

// Gradebook returns the options with which the gradebook was read. They are zero if there was none.
func (f Flags) Gradebook() gradebook.Options {
	maximum, _ := strconv.ParseFloat(f[MaxFlag].Value, 64)
	return gradebook.Options{ID: f[IDFlag].Value, Grade: f[GradeFlag].Value, Maximum: maximum}
}

// withGradebook returns f with the gradebookFlags for the given options.
func (f Flags) withGradebook(o gradebook.Options) Flags {
	next := Flags{}
	maps.Copy(next, f)
	for _, name := range gradebookFlags {
		delete(next, name)
	}

	if o != (gradebook.Options{}) {
		next[IDFlag], next[GradeFlag] = Flag{Value: o.ID}, Flag{Value: o.Grade}
		next[MaxFlag] = Flag{Value: fmt.Sprint(o.Maximum)}
	}
	return next
}

// withPaths returns f with each path converted.
func (f Flags) withPaths(convert func(string) string) Flags {
	next := maps.Clone(f)
	for _, name := range PathFlags {
		if flag := f[name]; flag.Value != "" {
			next[name] = Flag{Value: convert(flag.Value), IsChosen: flag.IsChosen}
		}
	}
	return next
}
