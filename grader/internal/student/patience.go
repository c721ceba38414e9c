package student

import (
	"time"

	"muster/grader/internal/kafka/group"
)

const (
	// wallTimeFactor is how much longer a program may take before it is called late, where
	// the system does not tell its own time.
	wallTimeFactor = 4

	// unflushedFactor times Limits.Request is the time for answers that all come at once.
	unflushedFactor = 5

	// A program that is known to hang gets this long for a small question: a thousand times
	// what a right answer takes. Other runtimes than Go's pause to compile or load code.
	goShortWait    = 100 * time.Millisecond
	otherShortWait = 250 * time.Millisecond

	// If it sleeps it gets this long, since on a busy machine it may be waiting for the grader.
	sleepWait = 500 * time.Millisecond

	// It also gets this many times as long as its slowest answer took.
	slowestFactor = 10

	// A large question gets all the time, unless the program has not answered anything yet.
	// Then nothing suggests that it is only slow, and it gets this long.
	unansweredWait = 500 * time.Millisecond

	// goStartup is the processor time for starting the sandbox and a Go program in it.
	goStartup = 50 * time.Millisecond
)

// patience says how long to wait for the next answer, in the program's own time.
type patience struct {
	least   time.Duration // for the smallest question
	most    time.Duration // for a large one
	startup time.Duration // more for a new process, if it computes
}

// forQuestions returns the time for answering all the questions.
func (p patience) forQuestions(questions []*exchange) time.Duration {
	wait := p.least
	for _, e := range questions {
		wait += slowAnswerTime(e.question)
	}
	return min(wait, p.most)
}

// slowAnswerTime returns how long the size of a question could keep a clumsy but right
// program busy. Twenty members with 200 partitions get two seconds.
func slowAnswerTime(q group.Question) time.Duration {
	const (
		perByte = 20 * time.Microsecond
		perPair = 500 * time.Microsecond // of a member and a partition
	)

	size := len(q.Metadata)
	for _, m := range q.Members {
		size += len(m.Metadata)
	}

	pairs := 0
	for _, t := range q.Topics {
		pairs += max(1, int(t.Partitions)) * max(1, len(q.Members))
	}
	return time.Duration(size)*perByte + time.Duration(pairs)*perPair
}

// patience returns how long to wait for the program, which is less if it hangs.
func (l *Leader) patience(hangs bool) patience {
	p := patience{most: l.limits.Request, startup: l.limits.Request}
	if l.history.unflushed {
		p.most *= unflushedFactor
	}

	short := otherShortWait
	switch {
	case l.program.wallTime:
		short = otherShortWait * wallTimeFactor
	case l.program.static:
		short = goShortWait
		p.startup = max(goStartup, 2*l.history.startup)
	case l.history.answers:
		p.startup = min(p.startup, goStartup+2*l.history.startup)
	}

	p.least = p.most
	if hangs {
		p.least = short + slowestFactor*l.history.slowest
	}
	if l.history.hangs && !l.history.answers {
		p.most = min(p.most, max(p.least, unansweredWait))
	}
	return p
}

// longPatience returns enough patience for a program that only just missed its limit.
func (l *Leader) longPatience() patience {
	p := l.patience(false)
	p.most *= 2
	if l.program.wallTime {
		p.most = max(p.least, wallTimeFactor*l.limits.Request)
	}
	p.least = p.most
	return p
}

// processLimits returns the limits for a new process. A program that has run out of memory and
// has not answered anything yet gets less of it, since filling it again is as slow as a hang.
// With the default limits, that is still twice what right programs take for the largest group.
func (l *Leader) processLimits() Limits {
	const memoryDivisor = 4

	limits := l.limits
	if l.history.exhausts && !l.history.answers {
		limits.Memory /= memoryDivisor
	}
	return limits
}
