package student

import (
	"bytes"
	"context"
	"fmt"
	"strconv"
	"strings"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// This file finds and describes the cause of a crash or a timeout. By then leader.go has
// already decided that the request has failed.

// faultf returns a fault with a formatted detail. The arguments must be safe to show.
func faultf(kind group.FaultKind, cause group.Cause, format string, args ...any) *group.Fault {
	return &group.Fault{Kind: kind, Cause: cause, Detail: fmt.Sprintf(format, args...)}
}

// quoting adds a line of the program's output to a fault. The id of the request differs in each
// run, so a placeholder replaces it.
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
	asleep  bool  // the program was waiting for something
	printed int64 // bytes on standard output since the request
}

// timeoutFault ends the process, and says why it did not answer.
//
// A program that sleeps may be waiting for its next request, with the answer still in a
// buffer, or printed in a form that the grader does not recognise. A second run shows that:
// a new process gets the same request, and then the end of its input.
func (l *Leader) timeoutFault(ctx context.Context, t timeout) (*group.Fault, error) {
	const floodBytes = 16 << 10 // more than anybody reads

	hasAnswered := l.process.answers > 0
	l.Close()

	if t.asleep {
		// On a busy machine the program waits for the grader, and the clock counts some ticks of that.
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

// notAnswered describes a timeout. It does not give the length of a short timeout, which is not a
// limit that the student has to keep.
func (l Limits) notAnswered() string {
	if l.isShort {
		return "did not answer, so the grader stopped it"
	}
	return fmt.Sprint("did not answer within ", l.Request)
}

// waitingFault returns the fault that the output of timeoutFault's second run shows, or nil.
// hasAnswered says whether the process that timed out had answered earlier requests.
func (l *Leader) waitingFault(out output, id int64, hasAnswered bool) *group.Fault {
	var stray []byte // an answer follows the debug output, so the last such line is the likeliest
	for line := range bytes.Lines(out.stdout) {
		_, r := findResponse(line)
		switch {
		case r.answers(id) && hasAnswered:
			return nil // the program does flush, so an earlier request is the cause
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
		return faultf(group.TimedOut, "", "your program read this request, but never answered it")
	}
	return l.program.quoting(stray, id, faultf(group.TimedOut, group.Unreadable, "%s", whyNoAnswer(stray, id)))
}

// crashAnswer returns the answer of a process whose output has ended. It returns an error if the
// program never ran.
func (l *Leader) crashAnswer() (group.Answer, error) {
	const exitTime = 500 * time.Millisecond // a program that exits closes its output first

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
	switch {
	case p.cmd.OutOfMemory():
		fault.Cause, fault.OverLimit = group.OutOfMemory, true
	case p.cmd.ProcessState.Success() && fault.Cause == "":
		fault.Cause = group.Finished
	}

	if crash.message != "" {
		fault.Detail += ": " + crash.message
		fault.Quote = crash.message
	}
	return group.Answer{Fault: fault, Place: crash.place}, nil
}

// withOutput adds to the error of a sandbox what bubblewrap has printed about it, if anything.
func withOutput(err error, output *tail) error {
	if printed := strings.TrimSpace(output.String()); printed != "" {
		return fmt.Errorf("%w: %s", err, text.EscapeLine(printed))
	}
	return err
}
