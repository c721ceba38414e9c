// Package trace runs a student's Go program on one case, and records each line that
// runs with its values. It needs no known cause, and works with any number of bugs.
//
// It builds a copy of the program with calls of package recorder around each statement
// (instrument.go), runs that in the sandbox, and turns its events into steps.
package trace

import (
	"context"
	_ "embed"
	"fmt"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

//go:embed recorder/recorder.go
var recorderSource []byte

// Trace is what a program did for one case. All its text is safe to print.
type Trace struct {
	Steps   []Step `json:"steps"`
	Stopped bool   `json:"stopped"` // the program was still running after thousands of steps
}

// Step is one run of a line.
type Step struct {
	File    string `json:"file"`
	Line    int    `json:"line"`
	Code    string `json:"code"`
	Values  string `json:"values"`            // after it has run; its operands if it did not end
	Skipped int    `json:"skipped,omitempty"` // how many steps are left out before this one
}

// Of a long trace, so many steps are kept from its beginning and from its end.
const (
	firstSteps = 90
	lastSteps  = 30

	// An endless loop looks the same after a few rounds.
	firstEndlessSteps = 50
	lastEndlessSteps  = 8
)

// Run traces a Go program. The error is a *student.Broken if the program uses something
// that the inserted calls do not allow for.
func Run(ctx context.Context, program *student.Program, limits student.Limits, asked []group.Question) (*Trace, error) {
	files, sites := instrument(program.Files, path.Join(program.Module(), recorderName))
	files[recorderName+"/recorder.go"] = recorderSource

	traced, err := program.BuildFiles(ctx, files, limits)
	if err != nil {
		return nil, err
	}
	defer traced.Close()

	output, err := traced.RunOnce(ctx, limits, asked)
	if err != nil {
		return nil, err
	}
	return parse(strings.Split(output, "\n"), sites), nil
}

// parse turns the program's output into steps. The program can print anything, also lines
// that look like events.
func parse(lines []string, sites []Step) *Trace {
	const maxValues = 400 // bytes
	t := &Trace{}
	running := -1 // the site of the last step, if that has not ended

	for _, line := range lines {
		var kind, values string
		var site int
		_, err := fmt.Sscanf(line, recorder.Format, &kind, &site, &values)
		if err != nil || site < 0 || site >= len(sites) {
			continue
		}
		if kind == recorder.Stopped {
			t.Stopped = true
			break
		}

		// A statement is one step, unless it calls a function that has steps of its own.
		if kind == recorder.Began || site != running {
			t.Steps = append(t.Steps, sites[site])
		}
		t.Steps[len(t.Steps)-1].Values = text.TruncateBytes(values, maxValues)

		running = -1
		if kind == recorder.Began {
			running = site
		}
	}

	t.shorten()
	for i, step := range t.Steps {
		t.Steps[i].Values = text.EscapeLine(step.Values)
	}
	return t
}

func (t *Trace) shorten() {
	first, last := firstSteps, lastSteps
	if t.Stopped {
		first, last = firstEndlessSteps, lastEndlessSteps
	}
	if skipped := len(t.Steps) - first - last; skipped > 0 {
		t.Steps = slices.Concat(t.Steps[:first], t.Steps[first+skipped:])
		t.Steps[first].Skipped = skipped
	}
}
