// Package trace runs a student's program on one case, and shows the student's own code with what each
// line did, like a debugger that has stepped through the whole run. A trace works with any number of
// bugs and needs no diagnosis, so it still helps when no known mistake matches. For example:
//
//	if t == topic.Name {      false: t="a" topic.Name="b"
//	    ids = append(ids, id) never ran
//
// The trace is made by source instrumentation. Each language has a recorder, which inserts calls
// around the statements of a copy of the program, and prints events. instrument.go does the
// inserting for Go, and the recorders in grader/languages do it for the other languages. An event
// is a line with tabs between its fields: "muster-trace", its kind, a file, a line number, and values
// such as "ids=[1, 2]". Package recorder lists the kinds.
//
// loading.go sets aside what ran before the case. visits.go turns the other events into visits, each
// of which is one execution of a line, and unwind.go orders those around an exception. listing.go sets
// the visits beside the source code. The listing shows every function that ran, whole or up to a crash,
// since any selection of lines might omit the line with the bug. calls.go hands out the events
// themselves, for those who need exact counts.
package trace

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"path"
	"regexp"
	"time"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
	"muster/grader/languages"
)

//go:embed recorder/recorder.go
var goRecorder []byte

// Trace is what a program did for one case. All its text is safe to print.
type Trace struct {
	Visits  []Visit `json:"steps"`   // Visits are in the order of execution.
	Stopped bool    `json:"stopped"` // Stopped is true if the recording ended before the program did.

	// LastLine is the line that was recorded last. If it throws, the visits of its callers come after it.
	LastLine text.Place `json:"-"`

	// Listing has the functions that ran for the case's last request, and the declarations that they
	// mention. The files are in the order of their first use, and their lines are as written.
	Listing []Line `json:"listing"`

	// Failure is a sentence that says why there is no listing. It is empty if there is a listing.
	Failure string `json:"failure,omitempty"`

	// RanAtLoad is true if a function of the student's ran while the program was loading. Visits and
	// Listing leave that out. It can be true beside a Failure.
	RanAtLoad bool `json:"ranAtLoad,omitempty"`
}

// CanRun reports whether there is a recorder for a language.
func CanRun(l submission.Language) bool { return l != submission.Other }

// Run traces a program on a case. If tracing fails, Trace.Failure says why. Run returns nil if there
// is no recorder for the program's language.
func Run(ctx context.Context, program *student.Program, limits student.Limits, c *counterexample.Case) *Trace {
	const (
		maxLines  = 2000        // This is several times the length of a long sticky assignor.
		retryTime = time.Second // The student is waiting for the verdict.
	)

	if !CanRun(program.Language) {
		return nil
	}

	t, err := run(ctx, program, limits, c, retryTime)
	usedUp, isUsedUp := errors.AsType[usedUpAtLoad](err)

	var failure string
	switch {
	case errors.Is(err, errOtherAnswer):
		failure = "Your code is not shown, because it gave another answer while it was being recorded."
	case isUsedUp:
		const format = "Your code is not shown, because the recording was used up while your program was loading. " +
			"It stops at %s. The usual cause is a loop with many test calls, or one that never ends."
		failure = fmt.Sprintf(format, text.EscapeLine(usedUp.at.String()))
	case err != nil:
		failure = "The grader could not record your code on this case."
	case len(t.Listing) > maxLines:
		failure = fmt.Sprintf("Your code is not shown, because it has more than %d lines.", maxLines)
	case len(t.Listing) == 0:
		failure = "No function of yours ran for this case."
	default:
		return &t
	}
	return &Trace{Failure: failure, RanAtLoad: t.RanAtLoad}
}

var errOtherAnswer = errors.New("the recorded run has another answer")

// usedUpAtLoad is the error for a recording that stops at a line before the case begins.
type usedUpAtLoad struct{ at text.Place }

func (usedUpAtLoad) Error() string { return "loading has used up the recording" }

// run returns the trace of a run that ends with the case's answer. With an error, the trace has only RanAtLoad.
//
// A program may choose its answer by chance, as a sticky assignor does if it ranges over a map in Go. So run
// tries again until retryTime has passed. If the changing answer is the problem itself, it may take longer.
func run(
	ctx context.Context, program *student.Program, limits student.Limits, c *counterexample.Case,
	retryTime time.Duration,
) (Trace, error) {
	var t Trace

	minTries := 1
	if c.Again != nil {
		minTries = 8
	}

	own := ownFiles(program)
	recorded, err := withRecorder(ctx, program, own.Names(), limits)
	if err != nil {
		return t, err
	}
	defer recorded.Close()

	// The recorders of Python and JavaScript rewrite the program when they start, so allow as long for starting as
	// for a build. All tries share that one time limit.
	limits.Start = limits.Build
	ctx, cancel := context.WithTimeout(ctx, limits.Build)
	defer cancel()
	if c.IsHang() {
		limits = program.ForHang(limits)
	}

	for try, start := 0, time.Now(); try < minTries || time.Since(start) < retryTime; try++ {
		outputs, err := recordCase(ctx, recorded, limits, c)
		if err != nil {
			return t, err
		}

		hideInstanceIDs(program.Language, own, outputs)
		r := newRecording(own, c.Request, outputs)
		t.RanAtLoad = r.lastAtLoad.IsKnown()
		switch {
		case r.stopped && t.RanAtLoad && len(r.visits) == 0:
			return t, usedUpAtLoad{at: r.lastAtLoad}
		case len(r.functions) == 0:
			return t, errors.New("the recorder has not started")
		case t.RanAtLoad:
			for file := range own {
				r.dropTestCalls(program.Language, file)
			}
		}

		// A run without an answer counts as stopped if the original case timed out too. A recorded
		// program is slower, so its time can also run out before it has filled its memory.
		last := outputs[len(outputs)-1]
		answer := last.Answer
		r.stopped = r.stopped || answer == nil && c.Got.HasFault(group.TimedOut)
		r.stopped = r.stopped || last.TimedOut && c.Got.HasCause(group.OutOfMemory)
		if !r.stopped && c.Got.HasFault(group.Exited) {
			r.crash = &c.Got
		}
		switch {
		case r.stopped:
		case answer != nil && recordsMain(program, own):
			// The statements that write the answer have not ended either, and they do not panic or throw.
		case program.Language == submission.Go && (answer != nil || c.Got.HasCause(group.Panicked)):
			r.markInterrupted("panics") // A program that still answers has recovered.
		case program.Language == submission.Go, r.crash != nil && !r.crash.Place.IsKnown():
			r.markInterrupted("does not finish") // The program exits, or runs out of memory or stack.
		case program.Language == submission.Python:
			r.markInterrupted("raises")
		default:
			r.markInterrupted("throws")
		}
		if r.stopped || endsAlike(answer, c.Got) {
			t.Stopped, t.Listing, t.LastLine = r.stopped, r.listing(), r.lastLine()
			r.markResumed()
			r.unwind(r.visits)
			t.Visits = r.shortVisits()
			return t, nil
		}
	}
	return t, errOtherAnswer
}

// recordsMain reports whether the code that reads requests and writes answers is among the recorded files.
func recordsMain(p *student.Program, own submission.Files) bool {
	_, isRecorded := own[path.Join(p.MainPackage, p.Language.MainFile())]
	return isRecorded || !p.UsesStarter()
}

var noInstanceID = regexp.MustCompile(`, (InstanceID: nil|instance_id=None|instanceId: null), \.\.\.`)

// hideInstanceIDs removes the null instance id from each member in the events, unless the student's
// code reads that field. Only static members need it.
func hideInstanceIDs(l submission.Language, own submission.Files, outputs []student.Output) {
	if l.ReadsInstanceID(own) {
		return
	}
	for i, output := range outputs {
		outputs[i].Printed = noInstanceID.ReplaceAllString(output.Printed, ", ...")
	}
}

// endsAlike reports whether the traced run gave the same answer as the original run, got. recorded is
// the traced run's answer, or nil if it gave none.
func endsAlike(recorded *group.Answer, got group.Answer) bool {
	switch {
	case recorded == nil:
		return got.Fault != nil
	case recorded.Fault != nil || got.Fault != nil:
		return recorded.Fault != nil && got.HasFault(recorded.Fault.Kind)
	}
	return group.Same(withoutAddresses(*recorded), withoutAddresses(got))
}

// address matches a memory address or identity hash in the text form of an object, such as Java's
// "[B@3b9a45b3" or Python's "<memory at 0x7f3a>". These differ from run to run.
var address = regexp.MustCompile(`(@|0x)[0-9a-f]{4,}`)

// withoutAddresses returns a copy of the answer with memory addresses removed from its decoded topic
// names.
func withoutAddresses(a group.Answer) group.Answer {
	if a.Subscription != nil {
		s := *a.Subscription
		s.Topics = nil
		for _, name := range a.Subscription.Topics {
			s.Topics = append(s.Topics, address.ReplaceAllString(name, "$1"))
		}
		a.Subscription = &s
	}
	return a
}

// ownFiles returns the files to record: those that the student wrote, up to a total size. It leaves
// out the starter's own code, and Java files that are not among the program's sources.
func ownFiles(p *student.Program) submission.Files {
	room := 256 << 10 // room is the remaining size in bytes.

	names := p.Files.Names()
	if p.Language == submission.Java {
		names = p.JavaSources()
	}

	own := submission.Files{}
	for _, name := range names {
		if source := p.Files[name]; len(source) <= room && !p.IsPlumbing(name) {
			own[name] = source
			room -= len(source)
		}
	}
	return own
}

// withRecorder returns a copy of the program that prints events for its own files. The caller must
// close it.
func withRecorder(
	ctx context.Context, p *student.Program, own []string, limits student.Limits,
) (*student.Program, error) {
	plumbing := without(p.Files.Names(), own)

	file := func(name string) student.File {
		source, _ := languages.Files.ReadFile(name) // Reading an embedded file cannot fail.
		return student.File{Name: path.Base(name), Source: source}
	}
	switch p.Language {
	case submission.Go:
		files := instrument(p.Files, own, path.Join(p.Module(), recorderName))
		files[recorderName+"/recorder.go"] = goRecorder
		files[recorderName+"/output.go"] = p.SetOutput("recorder", "output")
		return p.BuildFiles(ctx, files, limits)
	case submission.Python:
		return p.Wrap(file("python/recorder.py"), plumbing...)
	case submission.JavaScript:
		return p.Wrap(file("javascript/recorder.cjs"), plumbing...)
	case submission.Java:
		rewriter, recorder := file("java/MusterRewriter.java"), file("java/Recorder.java")
		return p.WrapJava(ctx, limits, rewriter, recorder, "mustertrace.Recorder", own...)
	}
	return nil, fmt.Errorf("there is no recorder for %v", p.Language)
}
