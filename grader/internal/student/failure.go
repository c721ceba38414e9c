package student

import (
	"bytes"
	"fmt"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

const (
	// failureAllowance is what the failures in one call of Leader.Ask may cost together.
	// An expensive one costs all of it.
	failureAllowance = 12

	// crashCost is the cost of a failure that takes no more than a new process.
	crashCost = 1

	// maxRefills is how often a Leader gives a program fresh memory for free. That is enough
	// for all requests with a false length. A program that needs more does not keep running.
	maxRefills = 200

	// A program that runs out of time after printing floodBytes is said to flood. So the
	// fault does not depend on whether it reaches Limits.Output or Limits.Request first.
	floodBytes = 16 << 10
)

// failure is a fault after which a process cannot be asked again.
type failure struct {
	*group.Fault
	cost   int
	isHang bool // the grader had to wait for it
}

// isExit reports whether the program has stopped by itself.
func (f *failure) isExit() bool { return f.Kind == group.Exited || f.Kind == group.Closed }

func expensive(f *group.Fault) *failure { return &failure{Fault: f, cost: failureAllowance} }

func hang(f *group.Fault) *failure { return &failure{Fault: f, cost: failureAllowance, isHang: true} }

// faultf returns a fault with a formatted detail. The arguments must be safe to show.
func faultf(kind group.FaultKind, format string, args ...any) *group.Fault {
	return &group.Fault{Kind: kind, Detail: fmt.Sprintf(format, args...)}
}

func flood() *failure {
	return hang(faultf(group.Flooded, "your program printed a lot but did not answer, so the grader stopped it"))
}

// timeout returns the failure of a late program. It names the limit if the grader waited
// that long.
func (c *conversation) timeout() *failure {
	if c.history.hangs {
		return hang(faultf(group.TimedOut, "your program did not answer in time"))
	}
	return hang(faultf(group.TimedOut, "your program did not answer within %v", c.limits.Request))
}

// malformed returns a fault of form, which quotes the line that the program printed.
func (c *conversation) malformed(problem string, line []byte) *group.Fault {
	const maxColumns, maxBytes = 120, 1 << 10

	quote := c.program.readable(string(bytes.TrimSpace(line[:min(len(line), maxBytes)])))
	quote = text.Truncate(quote, maxColumns)

	fault := faultf(group.Malformed, "%s. Your program printed: %s", problem, quote)
	fault.Quote = quote
	return fault
}

func (c *conversation) oversized(line []byte) *failure {
	fault := c.malformed("your answer is much longer than the right one", line)
	fault.Cause = group.Oversized
	return expensive(fault)
}

// strayAnswer returns the failure of a program that printed c.stray in place of an answer.
func (c *conversation) strayAnswer() *failure {
	if hasWrongID(c.stray) {
		return hang(c.malformed(`your answer does not have the "id" of the request, as a number`, c.stray))
	}
	return hang(c.malformed("the grader found no answer, which must be a JSON object on one line", c.stray))
}

// outputEnded returns the failure of a program that will print no more lines.
func (c *conversation) outputEnded() *failure {
	p := c.process
	switch {
	case looksLikeAnswer(p.longLine):
		return c.oversized(p.longLine)
	case p.longLine != nil:
		return flood()
	case !c.processEnds():
		return hang(faultf(group.Closed, "your program closed its standard output before it answered"))
	}

	// If the grader has cut the input short, any exit status is as good as 0.
	endedWithInput := c.overdue != nil || c.inputEnded && p.cmd.ProcessState.Success()
	switch {
	case !endedWithInput:
		return c.crashed()
	case c.stray != nil:
		return c.strayAnswer()
	}
	return hang(faultf(group.TimedOut, "your program read all requests, but never answered this one"))
}

// processEnds reports whether the process ends soon. A program that exits closes its output
// first.
func (c *conversation) processEnds() bool {
	const exitTime = 500 * time.Millisecond

	c.silence = silence{}
	for c.silence.own < exitTime {
		select {
		case <-c.process.gone:
			return c.process.cmd.ProcessState != nil
		case <-c.ticks:
			c.countTime()
		}
	}
	return false
}

// crashed returns the failure of a process that has ended by itself.
func (c *conversation) crashed() *failure {
	crash := c.program.readCrash(c.process.stderr.String())

	fault := faultf(group.Exited, "your program %s before it answered", c.process.howEnded())
	fault.Cause = crash.cause()
	switch {
	case c.process.cmd.OutOfMemory():
		fault.Cause = group.OutOfMemory
	case c.process.cmd.ProcessState.Success() && fault.Cause == "":
		fault.Cause = group.Finished
	}
	if crash.message != "" {
		fault.Detail += ": " + crash.message
		fault.Quote = crash.message
	}
	if crash.place != "" {
		fault.Detail += " (" + text.EscapeLine(c.program.path(crash.place)) + ")"
		fault.Place = crash.place
	}

	if fault.Cause == group.OutOfMemory || fault.Cause == group.StackOverflow {
		return expensive(fault)
	}
	return &failure{Fault: fault, cost: crashCost}
}
