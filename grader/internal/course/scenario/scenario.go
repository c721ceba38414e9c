// Package scenario reads the feature files. Each scenario becomes a request and a list
// of checks on its answer, or a Source of many requests. They can be sent later, to any
// group.Leader.
package scenario

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// Feature is the content of one feature file.
type Feature struct {
	Name      string
	File      string // the name under which it was parsed
	Line      int
	Tags      []Tag // those above the Feature line
	Scenarios []Scenario

	Description string // the lines below the Feature line
}

// Tag is a tag, and where it is written.
type Tag struct {
	Name string // with its @
	Line int
}

// Scenario is one scenario, or one row of a scenario outline.
type Scenario struct {
	Feature string // name of the feature it belongs to
	Name    string // with a number at its end if the file has several of that name
	File    string // that of the feature
	Line    int
	Tags    []string      // each with its @, including those of the feature
	OwnTags []Tag         // those below the Feature line: of its Rule, itself and its Examples
	Steps   string        // as text, one on each line
	Request group.Request // only its Op if there is a Source
	Source  *Source       // nil unless the scenario stands for many requests
	checks  []check

	// Description is the text below DescribedAt, which is the line with the keyword Scenario. The rows
	// of an outline share both.
	Description string
	DescribedAt int
}

// isRow reports whether the scenario is a row of an outline.
func (s Scenario) isRow() bool { return s.Line != s.DescribedAt }

// check is one Then step.
type check struct {
	line     int
	member   string                      // the id of the only member that it is about, or ""
	problems func(group.Answer) []string // one sentence for each problem
}

// maxProblems limits how many problems Problems returns, because an answer can be
// wrong in thousands of partitions.
const maxProblems = 100

// Problems returns the problems of an answer, one sentence for each, or nil if
// the answer passes every check.
func (s Scenario) Problems(a group.Answer) []string {
	if a.Fault != nil {
		return []string{a.Fault.Detail}
	}

	var problems []string
	for _, c := range s.checks {
		for _, p := range c.problems(a) {
			if slices.Contains(problems, p) {
				continue
			}
			if len(problems) == maxProblems {
				return append(problems, "and more")
			}
			problems = append(problems, p)
		}
	}
	return problems
}
