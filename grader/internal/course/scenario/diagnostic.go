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

	// Command completes the first line of Advice, unless it is zero. A Diagnostic without Advice suggests
	// the command that lists all steps.
	Command Command

	// incomplete is the scenario that lacks its wrong answer, if that is the error.
	incomplete *Scenario
}

// A Command is a command of the grader. Flag and Folder may be "".
type Command struct {
	Name, Flag, Folder string

	// IsDirect is true if the Makefile's target of this name would not do the same.
	IsDirect bool
}

func (f Diagnostic) Error() string { return f.For(text.Invocation{}) }

// For returns the message, with its command in the form that the user has typed. If the user has not
// started the grader, as under go test, that is a command of make.
func (f Diagnostic) For(user text.Invocation) string {
	if f.Advice == "" {
		f.Advice, f.Command = "see every step with an example", Command{Name: "steps"}
	}

	lines := strings.Split(f.Advice, "\n")
	if c := f.Command; c.Name != "" {
		usesMake := user.Make && !c.IsDirect || user.Grader == ""
		in := text.Invocation{Make: usesMake, Grader: user.Grader, Folder: c.Folder}
		if c.Flag != "" {
			in.Flags = []string{c.Flag}
		}
		if c.Folder != "" { // A command that grades needs the user's course and limits.
			in.Flags = append(in.Flags, user.Flags...)
		}
		lines[0] += ": " + in.Command(c.Name)
	}

	place := text.Place{File: f.File, Line: f.Line}
	return fmt.Sprintf("%s: %s\n    -> %s", place, f.Problem, strings.Join(lines, "\n    "))
}

// InvalidFiles is the error for files that an instructor must fix before anything
// can be graded.
type InvalidFiles struct {
	Diagnostics []Diagnostic
	Invocation  text.Invocation // Invocation is passed to Diagnostic.For.
}

func (e *InvalidFiles) Error() string {
	const shown = 10
	lines := []string{"fix these files first:"}
	for _, f := range e.Diagnostics[:min(shown, len(e.Diagnostics))] {
		lines = append(lines, "  "+f.For(e.Invocation))
	}
	if more := len(e.Diagnostics) - shown; more > 0 {
		lines = append(lines, fmt.Sprintf("  ... and %d more", more))
	}
	return strings.Join(lines, "\n")
}
