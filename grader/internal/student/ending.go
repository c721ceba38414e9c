package student

import (
	"strings"
	"time"

	"muster/grader/internal/kafka/group"
)

// outputEnded returns the fault of a program that will print no more lines, as
// conversation.ask does.
func (c *conversation) outputEnded() *group.Fault {
	p := c.process
	switch {
	case p.flood != "":
		return faultf(group.Flooded, "your program %s, so the grader stopped it", p.flood)
	case !c.processEnds():
		return faultf(group.Closed, "your program closed its standard output before it answered")
	case c.inputEnded && (!c.history.unflushed || p.cmd.ProcessState.Success()):
		return c.noAnswer(true) // whatever its exit status: the grader has ended its input
	}
	detail := "your program " + p.how() + " before it answered"
	message, place := c.program.errorMessage(p.stderr.String())
	if message != "" {
		detail += ": " + message
	}
	if place != "" {
		detail += " (" + place + ")"
	}
	return &group.Fault{Kind: group.Exited, Detail: detail, Place: strings.TrimPrefix(place, c.program.path(".")+"/")}
}

// processEnds reports whether the process ends soon. A program that exits closes
// its output first.
func (c *conversation) processEnds() bool {
	const patience = time.Second
	for c.resetSilence(); c.silence < patience; c.countTime() {
		select {
		case <-c.process.gone:
			return c.process.cmd.ProcessState != nil
		case <-time.After(tick):
		}
	}
	return false
}

// noAnswer returns the fault of a program that does not answer although its
// input has ended; exited says whether it has ended too. If it will not answer
// the other open questions either, they all get a fault, and noAnswer returns
// nil.
func (c *conversation) noAnswer(exited bool) *group.Fault {
	h, open := c.history, unanswered(c.asked)
	if len(h.answered) == 0 && h.likeAnswers >= 3 {
		h.failed[open[0].question.Op] += maxFailures // waiting for other answers would take long, and bring nothing
		failAll(open, faultf(group.Malformed, "your program prints lines, but none of them is an answer. An answer is a JSON object on a line of its own, "+
			"with the id of the request as a number. The first line is: %s", h.firstLikeAnswer))
		return nil
	}
	if !exited {
		return lateFault(c.limits)
	}
	fault := faultf(group.TimedOut, "your program read all requests, but never answered this one")
	const maxQuits = 4 // after that, it probably leaves questions out everywhere
	answeredLater := open[0] != c.asked[len(c.asked)-len(open)]
	if !h.unflushed && (answeredLater || h.hangs >= maxQuits) {
		h.addFailure(open[0].question.Op, fault)
		failAll(open, fault)
		return nil
	}
	return fault
}

func lateFault(limits Limits) *group.Fault {
	return faultf(group.TimedOut, "your program did not answer within %v", limits.Request)
}
