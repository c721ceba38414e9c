package student

import (
	"bytes"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/text"
)

// This file finds and describes the cause of a crash or a timeout. The code here runs only after
// leader.go has decided that a request has failed.

// faultf returns a fault with a formatted detail. The arguments must be safe to show.
func faultf(kind group.FaultKind, cause group.Cause, format string, args ...any) *group.Fault {
	return &group.Fault{Kind: kind, Cause: cause, Detail: fmt.Sprintf(format, args...)}
}

// quoting adds a line of the program's output to fault, and returns fault. It replaces the
// request's id with "(id)", because the id differs in each run.
func (p *Program) quoting(line []byte, id int64, fault *group.Fault) *group.Fault {
	const maxColumns, maxBytes = 120, 1 << 10

	line = bytes.TrimSpace(line[:min(len(line), maxBytes)])
	line = bytes.ReplaceAll(line, strconv.AppendInt(nil, id, 10), []byte("(id)"))
	fault.Quote = text.Truncate(p.readable(string(line)), maxColumns)
	fault.Detail += ". Your program printed: " + fault.Quote
	return fault
}

// timeout is what is known about a request that was not answered in time.
type timeout struct {
	id      int64
	request group.Request
	asleep  bool  // asleep is set if the program was blocked, and not computing.
	printed int64 // printed counts the bytes of standard output since the request was sent.
}

// timeoutFault ends the process, and returns a fault that says why it did not answer.
//
// A sleeping program may be waiting for its next request, having already answered this one: the
// answer may be stuck in an output buffer, or be in a form that the grader does not recognise. To
// find out, timeoutFault sends the same request to a new process and then closes its input, so that
// the program exits and flushes its output. The grader's own main file flushes each answer, so with that file
// the second run is needed only if the student's code reads the input.
func (l *Leader) timeoutFault(ctx context.Context, t timeout) (*group.Fault, error) {
	const floodBytes = 16 << 10 // More output than this is too much for a person to read.

	mayBeWaiting := t.asleep && (!l.program.RunsGradersMain() || l.process.mayReadInput())
	hasAnswered := l.process.answers > 0
	l.Close()

	if mayBeWaiting {
		// Allow some extra ticks: on a busy machine the program sleeps while it waits for the
		// grader, and the clock charges part of that wait.
		short := l.program.WithShortTimeout(l.limits, 4*tick)
		out, err := l.program.runWithInput(ctx, short, requestLines(t.id, t.request))
		if err != nil {
			return nil, err
		}
		if fault := l.waitingFault(out, t.id, hasAnswered); fault != nil {
			return fault, nil
		}
	}

	if t.printed > floodBytes {
		return faultf(group.TimedOut, group.Flood, "your program printed a lot, but %s", l.limits.notAnswered()), nil
	}
	return faultf(group.TimedOut, "", "your program %s", l.limits.notAnswered()), nil
}

// mayReadInput reports whether a sleeping process may be waiting for input. To find out, it sends a space,
// which such a process reads at once.
func (p *process) mayReadInput() bool {
	if !sandbox.HasActivity {
		return true
	}
	if !p.input.isRead() {
		return false
	}
	p.input.write([]byte(" "), false)

	watch := p.newStopwatch(0)
	defer watch.Stop()
	for range watch.C {
		if watch.count(tick/2) || p.input.isRead() {
			break
		}
	}
	return p.input.isRead()
}

// notAnswered describes a timeout for the student. It omits the length of a short timeout (see
// WithShortTimeout), because the student's program is not required to meet that limit.
func (l Limits) notAnswered() string {
	if l.isShort {
		return "did not answer, so the grader stopped it"
	}
	return fmt.Sprint("did not answer within ", l.Request)
}

// waitingFault diagnoses a timeout from the output of timeoutFault's second run. It returns nil if
// the output shows no cause. hasAnswered says whether the process that timed out had answered
// earlier requests.
func (l *Leader) waitingFault(out output, id int64, hasAnswered bool) *group.Fault {
	// stray is the last line that looks like an answer but is not a valid response. The last such
	// line is the most likely to be the answer, since debug output comes first.
	var stray []byte
	for line := range bytes.Lines(out.stdout) {
		_, r := findResponse(line)
		switch {
		case r.answers(id) && hasAnswered:
			return nil // The program does flush its output, so an earlier request caused the hang.
		case r.answers(id):
			return faultf(group.TimedOut, group.Unflushed, "your program answers only after its input has ended")
		case looksLikeAnswer(line):
			stray = line
		}
	}

	switch {
	case !out.finished:
		return nil
	case stray == nil:
		return faultf(group.TimedOut, group.Ignored, "your program read this request, but never answered it")
	}
	return l.program.quoting(stray, id, faultf(group.TimedOut, group.Unreadable, "%s", whyNoAnswer(stray, id)))
}

// crashAnswer returns an answer with a fault that says why the process's standard output has ended.
// It returns an error if the sandbox could not be set up, so that the program never ran.
func (l *Leader) crashAnswer() (group.Answer, error) {
	// A program's output closes just before the program exits, so wait up to exitTime for the exit.
	const exitTime = 500 * time.Millisecond

	p := l.process
	if !waitForEnd(p.cmd, p.gone, exitTime) {
		const closed = "your program closed its standard output before it answered"
		return group.Answer{Fault: faultf(group.Exited, "", closed)}, nil
	}
	if p.setupErr != nil {
		return group.Answer{}, p.setupErr
	}

	crash := l.program.readCrash(p.stderr.String())
	fault := faultf(group.Exited, crash.cause(), "your program %s before it answered", p.howEnded())
	fault.FullHeap = crash.hasFullHeap()
	fault.Limit = l.program.limitMet(l.limits, p.cmd.Excess(), crash.message)
	fault.OverLimit = p.cmd.Excess() != ""
	fault.Advice = l.program.importAdvice(crash.message, crash.place)
	fault.IsBug = crash.isBug(l.program.Language, p.cmd.ProcessState.ExitCode())
	switch {
	case p.cmd.Excess() == sandbox.OutOfMemory:
		fault.Cause = group.OutOfMemory
	case isExhausted(p.cmd.Excess(), crash.message):
		fault.Cause = group.Exhausted
	case p.cmd.ProcessState.Success() && fault.Cause == "":
		fault.Cause = group.Finished
	}

	return group.Answer{Fault: withMessage(fault, crash.message), Place: crash.place}, nil
}

// memoryFault returns the fault for an answer that came only after the program had exceeded the memory limit.
// It is the same as if the sandbox had stopped the program in time.
func (l *Leader) memoryFault() *group.Fault {
	fault := faultf(group.Exited, group.OutOfMemory, "your program ran out of memory before it answered")
	fault.Limit, fault.OverLimit = l.program.limitMet(l.limits, sandbox.OutOfMemory, ""), true
	return fault
}

// limitFault returns the fault for an error that isExhausted. Go and JavaScript answer with such an error
// where Python and Java crash, so it counts as a crash too.
func (l *Leader) limitFault(refusal string) *group.Fault {
	const maxColumns = 200

	fault := faultf(group.Exited, group.Exhausted, "your program has failed")
	fault.Limit = l.program.limitMet(l.limits, "", refusal)
	return withMessage(fault, text.Truncate(text.EscapeLine(l.program.readable(refusal)), maxColumns))
}

// withMessage adds the program's message, which may be "", to a fault's Detail.
func withMessage(fault *group.Fault, message string) *group.Fault {
	if message != "" {
		fault.Detail += ": " + message
		fault.Quote = message
	}
	return fault
}

// withOutput appends to a sandbox error whatever the command, usually bubblewrap, has printed.
func withOutput(err error, output *tail) error {
	if printed := strings.TrimSpace(output.String()); printed != "" {
		return fmt.Errorf("%w: %s", err, text.EscapeLine(printed))
	}
	return err
}
