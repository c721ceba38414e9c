package trace

import (
	"context"
	"errors"
	"slices"
	"strings"

	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// A Recorder records one program any number of times. A Trace is made for reading: it joins events into
// visits, and leaves some out. A Recorder returns all events, or none.
type Recorder struct {
	program, recorded *student.Program
	own               submission.Files
}

// NewRecorder prepares a program that uses the starter's main file. The caller must close the Recorder before
// it closes the program.
func NewRecorder(ctx context.Context, program *student.Program, limits student.Limits) (*Recorder, error) {
	own := ownFiles(program)
	recorded, err := withRecorder(ctx, program, own.Names(), limits)
	if err != nil {
		return nil, err
	}
	return &Recorder{program: program, recorded: recorded, own: own}, nil
}

// Close removes what NewRecorder has made.
func (rec *Recorder) Close() error { return rec.recorded.Close() }

// A Recording is what one process has done for some requests.
type Recording struct {
	// Calls has a Call for each request.
	Calls []Call

	// Listing is like Trace.Listing, for the first request.
	Listing []Line

	// Files has the recorded files.
	Files submission.Files

	// These map the first line of each function, statement and declaration to the number of its last. A loop or a
	// branch counts as a statement that ends with its condition.
	Functions, Statements, Declarations map[text.Place]int

	// Declared has the names that each declaration declares or changes.
	Declared map[text.Place][]string

	// RanAtLoad is like Trace.RanAtLoad.
	RanAtLoad bool
}

// A Call is what the student's code has done for one request.
type Call struct {
	Answer group.Answer

	// Events has the events of the code that ran, in order. Those that describe the source are left out.
	Events []Event
}

// ErrIncomplete says that a process has ended, or has used up its recording, before its last answer.
var ErrIncomplete = errors.New("the recording is incomplete")

// Record sends requests to a new process. All of them share recorder.MaxEvents and one timeout.
func (rec *Recorder) Record(ctx context.Context, limits student.Limits, requests []group.Request) (*Recording, error) {
	limits.Start = limits.Build // Some recorders rewrite the program when they start.
	outputs, err := record(ctx, rec.recorded, limits, requests)
	if err != nil {
		return nil, err
	}
	if outputs[len(outputs)-1].Answer == nil {
		return nil, ErrIncomplete
	}

	// Only the first request is listed. Its output also has the events that describe the source.
	hideInstanceIDs(rec.program.Language, rec.own, outputs[:1])
	r := newRecording(rec.own, requests[0], outputs[:1])
	if r.stopped {
		return nil, ErrIncomplete
	}
	if r.lastAtLoad.IsKnown() {
		for file := range rec.own {
			r.dropTestCalls(rec.program.Language, file)
		}
	}

	calls, err := r.calls(outputs)
	if err != nil {
		return nil, err
	}
	return &Recording{
		Calls: calls, Listing: r.listing(), Files: rec.own, RanAtLoad: r.lastAtLoad.IsKnown(),
		Functions: r.functions, Statements: r.statements, Declarations: r.declarations, Declared: r.declared,
	}, nil
}

// otherKinds are the kinds of events that are no part of a Call.
var otherKinds = []string{
	recorder.Function, recorder.Statement, recorder.Docstring, recorder.Declaration, recorder.Called,
}

// calls returns the Call of each output, all of which have an answer.
func (r *recording) calls(outputs []student.Output) ([]Call, error) {
	calls, size := make([]Call, len(outputs)), 0
	for i, output := range outputs {
		calls[i].Answer = *output.Answer
		for line := range eventLines(output) {
			size += len(line)
			e, ok := r.parse(line)
			if !ok || size > maxBytes || e.Kind == recorder.Stopped {
				return nil, ErrIncomplete
			}
			if strings.HasPrefix(line, recorder.Prefix) && !slices.Contains(otherKinds, e.Kind) {
				calls[i].Events = append(calls[i].Events, e)
			}
		}
	}
	return calls, nil
}
