package student

import (
	"bytes"
	"context"
	"math/rand/v2"
	"sync/atomic"
	"time"

	"muster/grader/internal/kafka/group"
)

// conversation is what the grader and one process say to each other: requests in one
// direction, and lines of output in the other.
type conversation struct {
	process *process
	program *Program
	limits  Limits
	history *history // of the Leader

	ticks     <-chan time.Time
	clock     clock
	idleSince time.Time     // the end of the last call of ask
	answers   int           // from this process
	lastWait  time.Duration // for the last of them
	printed   head          // the beginning of its other standard output

	// These belong to the last call of ask.
	asked    []*exchange
	open     map[int64]*exchange // those without an answer, by the id of the request
	written  *atomic.Bool        // whether all requests have been written
	patience patience
	silence  silence
	stray    []byte // a line that looks like an answer, but is none

	// If the program waits without answering, its input is ended to see whether that
	// brings the answers.
	inputEnded bool
	overdue    *exchange // the question that the program had not answered by then
	afterEnd   *exchange // the first question that it answered after that
}

// silence is what a program has done since its last answer.
type silence struct {
	begun    bool          // there has been a tick; the time before it is not counted
	own      time.Duration // the program's own time
	computed time.Duration // the part of it in which the program did not sleep
	printed  int64         // bytes on standard output
}

// isSleep reports whether the program has mostly slept.
func (s silence) isSleep() bool { return s.computed <= s.own/2 }

func newConversation(l *Leader, p *process) *conversation {
	now := time.Now()
	return &conversation{
		process:   p,
		program:   l.program,
		limits:    l.limits,
		history:   &l.history,
		ticks:     time.Tick(tick),
		clock:     clock{cmd: p.cmd, counted: now},
		idleSince: now,
	}
}

// ask sends questions and reads the answers until it has all of them, ctx is done or the
// time for all requests is over. If the program fails before that, ask returns the failure.
// Its cause is one of the questions that are still open, most likely the first.
func (c *conversation) ask(ctx context.Context, questions []*exchange, wait patience) *failure {
	c.clock.counted = c.clock.counted.Add(time.Since(c.idleSince))
	defer func() { c.idleSince = time.Now() }()

	c.patience = wait
	c.send(questions)

	var f *failure
	for f == nil && len(c.open) > 0 && c.history.ownTime < c.limits.Run {
		select {
		case <-ctx.Done():
			return nil
		case block, more := <-c.process.blocks:
			if !more {
				return c.outputEnded()
			}
			f = c.read(block)
			c.gatherOutput(len(block))
		case <-c.ticks:
			c.countTime()
			f = c.checkTime()
		}
	}
	return f
}

// gatherOutput pauses if much more output is to come, so that many lines arrive at once:
// the grader takes more time to wake up than to read a line.
func (c *conversation) gatherOutput(lastBlock int) {
	const manyQuestions, smallBlock = 200, 4 << 10

	if lastBlock < smallBlock && (len(c.open) > manyQuestions || c.silence.printed > floodBytes) {
		time.Sleep(time.Millisecond)
	}
}

// send writes the requests in the background. A program that does not read them is noticed
// by its silence.
func (c *conversation) send(questions []*exchange) {
	c.asked = questions
	c.open = make(map[int64]*exchange, len(questions))
	c.written = new(atomic.Bool)
	c.inputEnded = c.history.unflushed
	c.silence = silence{}
	c.stray = nil

	var requests bytes.Buffer
	for _, e := range questions {
		id := c.newID()
		c.open[id] = e
		requests.Write(Request(id, e.question))
		requests.WriteByte('\n')
	}
	go c.process.write(requests.Bytes(), c.written, c.inputEnded)
}

// newID returns an id that a program cannot predict. All ids have ten digits and begin
// with 1, so that they can be masked in the program's output.
func (c *conversation) newID() int64 {
	const lowest = 1_000_000_000

	for {
		if id := lowest + rand.Int64N(lowest); c.open[id] == nil {
			return id
		}
	}
}

// countTime counts the time since the last tick.
func (c *conversation) countTime() {
	own, computed := c.clock.next(tick)
	c.history.ownTime += own

	if !c.silence.begun {
		c.silence.begun = true
		return
	}
	c.silence.own += own
	if computed {
		c.silence.computed += own
	}
}

// checkTime returns a failure if the next answer is overdue, unless ending the input could
// still bring it. A program that computes does not wait for its input, and one that has not
// read all of it would find its end in the middle of a request.
func (c *conversation) checkTime() *failure {
	switch {
	case c.silence.own == 0 || c.silence.own < c.timeLimit():
		return nil
	case !c.inputEnded && c.written.Load() && c.silence.isSleep():
		c.overdue = unanswered(c.asked)[0]
		c.endInput()
		return nil
	case c.silence.printed > floodBytes:
		return flood()
	case c.inputEnded && hasWrongID(c.stray):
		return c.strayAnswer()
	}
	return c.timeout()
}

// timeLimit returns how long the silence may last.
func (c *conversation) timeLimit() time.Duration {
	awaited := unanswered(c.asked)
	if !c.history.unflushed {
		awaited = awaited[:1]
	}
	limit := c.patience.forQuestions(awaited)
	if c.silence.isSleep() && c.stray == nil {
		limit = max(limit, min(sleepWait, c.patience.most))
	}

	switch {
	case c.overdue != nil && c.afterEnd == nil:
		return max(otherShortWait, limit/4) // it only has to empty its buffer
	case c.answers > 0:
		return limit
	case c.program.wallTime:
		return limit + c.patience.startup
	}
	return limit + min(c.silence.computed, c.patience.startup)
}

func (c *conversation) endInput() {
	c.process.stdin.Close()
	c.inputEnded = true
	c.silence = silence{}
}

// read reads a block of whole lines. It returns a failure if the program has to be stopped.
func (c *conversation) read(block []byte) *failure {
	for line := range bytes.Lines(block) {
		c.silence.printed += int64(len(line))
		line = bytes.TrimRight(line, "\r\n")

		before, r := findResponse(line)
		if r == nil || c.open[r.ID] == nil {
			c.addPrinted(line)
			continue
		}

		c.addPrinted(before)
		if f := c.accept(r, line[len(before):]); f != nil {
			return f
		}
	}

	if c.silence.printed > c.limits.Output {
		return flood()
	}
	return nil
}

// accept takes the response in line as the answer to the question with its id.
func (c *conversation) accept(r *response, line []byte) *failure {
	e := c.open[r.ID]
	if isOversized(e.question, len(line)) {
		return c.oversized(line)
	}
	if !c.history.reserve(len(line)) {
		return expensive(faultf(group.NotAsked,
			"your long answers take more than %d MiB together, so the grader did not keep this one",
			maxLongAnswerBytes>>20))
	}

	answer, err := r.answer(e.question.Op)
	if err != nil {
		answer = group.Answer{Fault: c.malformed("your answer has the wrong form: "+err.Error(), line)}
	}
	e.finish(answer)
	delete(c.open, r.ID)

	c.history.addAnswer(c.silence.own, c.answers == 0)
	c.answers++
	c.lastWait = c.silence.own
	c.silence = silence{}
	if c.inputEnded && c.afterEnd == nil {
		c.afterEnd = e
	}
	return nil
}
