package student

import (
	"bytes"
	"context"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"muster/grader/internal/kafka/group"
)

// conversation is what the grader and one process say to each other: requests
// in one direction, and lines of output in the other.
type conversation struct {
	process *process
	program *Program
	limits  Limits
	history *history // of the program, in all its processes

	asked   []*exchange         // by the last call of ask
	open    map[int64]*exchange // those of them without an answer, by the id of the request
	written *atomic.Bool        // whether all their requests have been written
	answers int                 // from this process
	printed bytes.Buffer        // beside them, on standard output

	time     ownTime
	silence  time.Duration // the program's own time since its last answer
	computed time.Duration // the part of it in which the program did not sleep

	// If the program does not answer in time, its input is ended to see whether
	// that brings the answers.
	inputEnded bool
	overdue    *exchange // the question that the program had not answered by then
	afterEnd   *exchange // the first question that it answered after that
}

// ask sends questions and reads the answers until it has all of them, ctx is
// done or the time for all requests is over. If the program stops answering, ask
// returns the fault; it belongs to one of the questions that are still open, most
// likely to the first.
func (c *conversation) ask(ctx context.Context, questions []*exchange) *group.Fault {
	c.send(questions)
	ticker := time.NewTicker(tick)
	defer ticker.Stop()
	for len(c.open) > 0 {
		select {
		case <-ctx.Done():
			return nil
		case lines, more := <-c.process.blocks:
			if !more {
				return c.outputEnded()
			}
			c.read(lines)
		case <-ticker.C:
			c.countTime()
			switch {
			case c.history.ownTime >= c.limits.Run:
				return nil
			case c.silence < c.patience() || len(c.process.blocks) > 0:
			case c.canEndInput():
				c.endInput()
			default:
				return c.noAnswer(false)
			}
		}
	}
	return nil
}

// send writes the requests in the background. A program that does not read them
// is noticed by its silence.
func (c *conversation) send(questions []*exchange) {
	var requests bytes.Buffer
	c.asked, c.open = questions, make(map[int64]*exchange, len(questions))
	for _, e := range questions {
		id := c.newID()
		c.open[id] = e
		requests.Write(Request(id, e.question))
		requests.WriteByte('\n')
	}
	c.inputEnded, c.written = c.history.unflushed, new(atomic.Bool)
	c.time = ownTime{cmd: c.process.cmd, counted: time.Now()}
	c.resetSilence()
	go func(written *atomic.Bool, endInput bool) {
		if _, err := c.process.stdin.Write(requests.Bytes()); err != nil {
			return
		}
		written.Store(true)
		if endInput {
			c.process.stdin.Close()
		}
	}(c.written, c.inputEnded)
}

// newID returns an id that a program cannot predict. All ids have the same
// length, so that a line of output is cut at the same place in each run.
func (c *conversation) newID() int64 {
	for {
		id := 1_000_000_000 + rand.Int64N(1_000_000_000)
		if c.open[id] == nil {
			return id
		}
	}
}

// countTime counts the time since the last tick. If that is long, the grader had
// to wait for the processor, and the program perhaps for the grader.
func (c *conversation) countTime() {
	own, computed := tick, false
	if c.silence == 0 { // there has just been an answer, so save the cost of measuring
		c.time.counted = time.Now()
	} else {
		own, computed = c.time.next()
		own = min(own, c.patience()/2)
	}
	c.history.ownTime += own
	c.silence += own
	if computed {
		c.computed += own
	}
}

func (c *conversation) resetSilence() { c.silence, c.computed = 0, 0 }

// canEndInput reports whether ending the input could bring an answer. A program
// that computes does not wait for its input, and one that has not read all of it
// would find its end in the middle of a request.
func (c *conversation) canEndInput() bool {
	return !c.inputEnded && c.written.Load() && c.computed <= c.silence/2
}

// endInput ends the input of a program that does not answer in time. It may
// hang, leave a question out, or keep its answers in a buffer until the end.
func (c *conversation) endInput() {
	c.overdue = unanswered(c.asked)[0]
	c.process.stdin.Close()
	c.inputEnded = true
	c.resetSilence()
}

// read reads lines of output.
func (c *conversation) read(lines [][]byte) {
	for _, line := range lines {
		before, r, ok := findResponse(line)
		e := c.open[r.ID]
		if !ok || e == nil {
			c.notAnswer(line)
			continue
		}
		c.notAnswer(before)
		c.finish(e, r, len(line)-len(before))
	}
}

// finish takes a response of size bytes as the answer to a question.
func (c *conversation) finish(e *exchange, r response, size int) {
	delete(c.open, r.ID)
	if fault := c.history.checkSize(e.question, size); fault != nil {
		e.fail(fault)
	} else {
		e.finish(r.answer(e.question.Op))
	}
	c.history.addAnswer(e.question.Op, c.silence, c.answers == 0)
	c.answers++
	c.resetSilence()
	if c.inputEnded && c.afterEnd == nil {
		c.afterEnd = e
	}
}
