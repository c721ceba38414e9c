package scenario

import (
	"fmt"
	"strings"

	"muster/grader/internal/text"
)

// A Diagnostic describes an error in a file of a course, or in a student's examples.
type Diagnostic struct {
	File    string
	Line    int // Line is 0 if the error concerns the whole file.
	Problem string
	Advice  string // Advice says how to fix the error. Any lines after the first are steps to paste.

	// incomplete is the scenario that lacks its wrong answer, if that is the error.
	incomplete *Scenario
}

func (f Diagnostic) Error() string {
	place := text.Place{File: f.File, Line: f.Line}
	advice := strings.ReplaceAll(f.Advice, "\n", "\n    ")
	return fmt.Sprintf("%s: %s\n    -> %s", place, f.Problem, advice)
}

// InvalidFiles is the error for files that an instructor must fix before anything
// can be graded.
type InvalidFiles struct{ Diagnostics []Diagnostic }

func (e *InvalidFiles) Error() string {
	const shown = 10
	lines := []string{"fix these files first:"}
	for _, f := range e.Diagnostics[:min(shown, len(e.Diagnostics))] {
		lines = append(lines, "  "+f.Error())
	}
	if more := len(e.Diagnostics) - shown; more > 0 {
		lines = append(lines, fmt.Sprintf("  ... and %d more", more))
	}
	return strings.Join(lines, "\n")
}
