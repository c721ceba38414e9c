package student

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"muster/grader/internal/kafka/group"
)

// Leader asks a student's program, as a group.Leader. It keeps one process for
// as long as that answers, and starts another one when it does not. It must
// not be used by several goroutines at once, and must be closed.
type Leader struct {
	program    *Program
	limits     Limits
	current    *conversation // with the running process; nil if there is none
	starts     int           // processes started so far
	history    history
	notStarted string // why the program cannot be started, or ""
	err        error  // why the grader could not start a process
}

// Leader returns a Leader that asks this program.
func (p *Program) Leader(limits Limits) *Leader {
	return &Leader{program: p, limits: limits, history: newHistory()}
}

// LearnFrom spares l from finding out again that the program does not flush its output.
func (l *Leader) LearnFrom(other *Leader) { l.history.unflushed = other.history.unflushed }

// Ask implements group.Leader. If the program crashes or hangs at a question, that
// question gets a Fault, and the others are asked again.
func (l *Leader) Ask(ctx context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	exchanges := make([]*exchange, len(questions))
	for i, q := range questions {
		exchanges[i] = &exchange{question: q}
	}
	l.ask(ctx, exchanges)
	answers := make([]group.Answer, len(questions))
	for i, e := range exchanges {
		answers[i] = e.answer
	}
	_, exit := l.history.earlyExits()
	return answers, group.Run{NotStarted: l.notStarted, Unflushed: l.history.unflushed, EarlyExit: exit, Notes: l.history.notes(), Err: l.err}
}

// ask asks questions until each has an answer or a fault.
func (l *Leader) ask(ctx context.Context, questions []*exchange) {
	for {
		asked := l.worthAsking(questions)
		if len(asked) == 0 {
			return
		}
		if fault := l.start(ctx); fault != nil {
			failAll(asked, fault)
			return
		}
		c := l.current
		alone := len(asked) == 1 && c.answers == 0 // so only this question can be the cause of a fault
		fault := l.converse(ctx, asked, alone)
		questions = unanswered(asked)
		if fault == nil || len(questions) == 0 {
			continue
		}
		first := questions[0] // most likely the cause
		stopped := fault.Kind == group.Exited || fault.Kind == group.Closed
		isFirstHang := fault.Kind == group.TimedOut && l.history.hangs == 0 && (c.answers > 0 || l.program.wallTime)
		switch {
		case l.history.unflushed && !alone:
			// Answers may have been lost in the program's buffer, so any question can be
			// the cause. Ask the first half, and then the rest.
			l.ask(ctx, questions[:(len(questions)+1)/2])
		case !alone && (stopped || isFirstHang):
			l.ask(ctx, questions[:1]) // in a new process
			if stopped && first.answer.Fault == nil {
				l.history.addExit(fault)
			}
		default:
			l.history.addFailure(first.question.Op, fault)
			first.fail(fault)
		}
	}
}

// worthAsking returns the questions that are still open, in the order in which
// they are asked: an op that hangs must not keep the others from being answered,
// and lead needs both of them. To save time, questions of an op that the program
// never answers get a fault instead.
func (l *Leader) worthAsking(questions []*exchange) []*exchange {
	open := unanswered(questions)
	for _, e := range open {
		if op := l.history.neverAnswered(e.question.Op); op != "" {
			e.fail(faultf(group.NotAsked, "the grader did not ask this, because your program did not answer any %s request", op))
		}
	}
	open = unanswered(open)
	slices.SortStableFunc(open, func(a, b *exchange) int {
		return cmp.Compare(l.order(a), l.order(b))
	})
	return open
}

func (l *Leader) order(e *exchange) int {
	order := 2 * l.history.failures(e.question.Op)
	if e.question.Op == group.Lead {
		order++
	}
	return order
}

// exchange is a question and, once there is one, its answer.
type exchange struct {
	question group.Question
	answer   group.Answer
	done     bool // there is an answer, or a fault
}

func (e *exchange) finish(a group.Answer) { e.answer, e.done = a, true }

func (e *exchange) fail(f *group.Fault) { e.finish(group.Answer{Fault: f}) }

func failAll(exchanges []*exchange, f *group.Fault) {
	for _, e := range exchanges {
		e.fail(f)
	}
}

// unanswered returns the exchanges that have no answer yet.
func unanswered(exchanges []*exchange) []*exchange {
	return slices.DeleteFunc(slices.Clone(exchanges), func(e *exchange) bool { return e.done })
}

// faultf returns a fault with a formatted detail. The arguments must be safe to
// show.
func faultf(kind group.FaultKind, format string, args ...any) *group.Fault {
	return &group.Fault{Kind: kind, Detail: fmt.Sprintf(format, args...)}
}
