package student

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os/exec"
	"syscall"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
)

// Leader asks a student's program, as a group.Leader. It keeps one process for as long as
// that answers, and starts another one when it does not. A Leader is for one goroutine at
// a time, and must be closed.
type Leader struct {
	program    *Program
	limits     Limits
	history    history
	current    *conversation // with the running process; nil if there is none
	allowance  int           // what is left of failureAllowance in this call of Ask
	notStarted string        // why the program cannot be started, or ""
	err        error         // why the grader could not start a process
}

// Leader returns a Leader that asks this program. Several of them can ask at once.
func (p *Program) Leader(limits Limits) *Leader {
	return &Leader{program: p, limits: limits}
}

// Fork returns a new Leader with fresh limits. It knows what l has learnt about the
// program, such as that it hangs, and does not spend time on finding that out again.
// l may be closed.
func (l *Leader) Fork() *Leader {
	fork := l.program.Leader(l.limits)
	fork.history.habits = l.history.habits
	if l.current != nil && l.current.process.stderr.String() != "" {
		fork.history.prints = true
	}
	return fork
}

// Close ends the process, if one is running. The next question goes to a new one.
func (l *Leader) Close() {
	if l.current == nil {
		return
	}

	l.current.process.end()
	if l.current.process.stderr.String() != "" {
		l.history.prints = true
	}
	l.current = nil
}

// Ask implements group.Leader. The questions are asked in the order given. One at which
// the program crashes or hangs gets a Fault, and a new process gets the others.
//
// Each call has an allowance for such failures: twelve crashes, or one failure that takes
// much time or memory. When it is used up, the remaining questions are group.NotAsked.
// The next call starts afresh.
func (l *Leader) Ask(ctx context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	exchanges := make([]*exchange, len(questions))
	for i, q := range questions {
		exchanges[i] = &exchange{question: q}
	}

	l.allowance = failureAllowance
	l.history.longAnswerBytes = 0
	l.ask(ctx, exchanges)

	answers := make([]group.Answer, len(questions))
	for i, e := range exchanges {
		answers[i] = e.answer
	}
	return answers, group.Run{
		NotStarted: l.notStarted,
		Unflushed:  l.history.unflushed,
		Exited:     l.history.exited,
		EarlyExit:  l.history.earlyExit(),
		Notes:      l.history.notes(),
		Err:        l.err,
	}
}

// ask asks questions until each has an answer or a fault.
func (l *Leader) ask(ctx context.Context, questions []*exchange) {
	for len(questions) > 0 {
		if questions[0].done {
			questions = questions[1:]
			continue
		}

		if fault := l.start(ctx); fault != nil {
			for _, e := range unanswered(questions) {
				e.fail(fault)
			}
			return
		}

		// All at once is fastest. One at a time shows which question a failure belongs to.
		if l.history.fails && !l.history.unflushed {
			l.askBatch(ctx, questions[:1])
		} else {
			l.askBatch(ctx, unanswered(questions))
		}
	}
}

// askBatch sends questions to the running process. If that fails, askBatch looks for the
// question that is the cause, and leaves the later ones open.
func (l *Leader) askBatch(ctx context.Context, batch []*exchange) {
	isNewProcess := l.current.answers == 0
	f := l.converse(ctx, batch, l.patience(l.history.hangs))
	open := unanswered(batch)
	if f == nil || len(open) == 0 {
		return
	}
	l.history.fails = true
	l.history.exited = l.history.exited || f.isExit()

	mayBeEarlyExit := f.isExit() && !isNewProcess && !l.history.isKnownCrash(f.Detail)
	mayBeGarbage := f.Cause == group.OutOfMemory && !isNewProcess
	mayBeBusyMachine := f.isHang && l.program.wallTime && !l.history.hangs
	switch {
	case len(batch) > 1 && l.history.unflushed:
		// Answers may be lost in the program's buffer, so any question can be the cause.
		l.history.hangs = l.history.hangs || f.isHang
		l.ask(ctx, open[:(len(open)+1)/2])
	case len(batch) > 1, mayBeEarlyExit, mayBeGarbage, mayBeBusyMachine:
		l.confirm(ctx, open[0], f)
	default:
		l.blame(open[0], f)
	}
}

// confirm asks the likely cause of a failure again, alone and in a new process.
func (l *Leader) confirm(ctx context.Context, e *exchange, first *failure) {
	if l.start(ctx) != nil {
		return
	}

	wait := l.patience(first.isHang || l.history.hangs) // a hang has had its full time
	if l.program.wallTime {
		wait = l.longPatience()
	}

	second := l.converse(ctx, []*exchange{e}, wait)
	switch {
	case second != nil && second.Kind == group.TimedOut && first.isHang:
		l.blame(e, first) // which had the time to show itself
	case second != nil:
		l.blame(e, second)
	case first.Cause == group.OutOfMemory && l.history.refills < maxRefills:
		// Whether the garbage of earlier requests is collected in time is a matter of chance.
		l.history.refills++
	case e.done && first.isExit():
		l.history.exits = append(l.history.exits, first.Detail)
		l.allowance -= crashCost
	}
}

// blame records that a question makes the program fail.
func (l *Leader) blame(e *exchange, f *failure) {
	e.fail(f.Fault)
	l.allowance -= f.cost
	l.history.addFailure(f)
}

// start starts a process, unless one is running. If no more questions can be asked, it
// returns the fault that they get.
func (l *Leader) start(ctx context.Context) *group.Fault {
	switch {
	case l.notStarted != "":
		return &group.Fault{Kind: group.Exited, Detail: l.notStarted}
	case ctx.Err() != nil:
		return faultf(group.NotAsked, "the grader was stopped before your program answered this")
	case l.history.ownTime >= l.limits.Run:
		return faultf(group.NotAsked,
			"the time for all requests together (%v) was over before your program answered this", l.limits.Run)
	case l.allowance <= 0:
		return faultf(group.NotAsked, "the grader stopped asking, because your program failed on an earlier request")
	case l.current != nil:
		return nil
	}

	process, err := l.program.start(l.processLimits())
	switch {
	case isBadFile(err):
		l.cannotStart(err.Error())
		return &group.Fault{Kind: group.Exited, Detail: l.notStarted}
	case err != nil:
		l.err = fmt.Errorf("starting a process: %w", err)
		return faultf(group.NotAsked, "the grader could not start your program")
	}

	l.current = newConversation(l, process)
	return nil
}

// isBadFile reports whether a process could not be started because the submission's file
// is not a program.
func isBadFile(err error) bool {
	var bad *exec.Error
	return errors.As(err, &bad) || errors.Is(err, fs.ErrPermission) ||
		errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOEXEC)
}

var errCannotExecute = errors.New("this machine does not start the program; " +
	"if its folder for temporary files allows no programs, set TMPDIR to another one")

// cannotStart records why the program does not start. That is the student's fault only if
// the student has written the script that starts it.
func (l *Leader) cannotStart(reason string) {
	l.notStarted = "your program does not start: " + l.program.readable(reason)
	if l.err == nil && l.program.Language != submission.Other {
		l.err = errCannotExecute
	}
}

// converse asks the running process, and ends it if it cannot be asked again. It returns
// what conversation.ask does.
func (l *Leader) converse(ctx context.Context, batch []*exchange, wait patience) *failure {
	c := l.current
	f := c.ask(ctx, batch, wait)
	if len(c.open) > 0 || c.inputEnded {
		l.Close()
	}

	if f != nil && f.Kind == group.Exited && !l.history.answers && !l.checkStarted(c.process) {
		return nil
	}
	if c.afterEnd != nil && !l.history.unflushed {
		l.checkFlushing(ctx, c)
	}
	return f
}

// checkStarted reports whether a process that has ended got as far as the student's code.
// If not, it records why.
func (l *Leader) checkStarted(p *process) bool {
	const cannotExecute, notFound = 126, 127 // the exit statuses of a shell

	stderr := p.stderr.String()
	if reason := sandbox.NotStarted(stderr); reason != "" {
		l.cannotStart(reason)
		return false
	}

	if code := p.cmd.ProcessState.ExitCode(); code == cannotExecute || code == notFound {
		if err := l.program.missingRuntime(stderr); err != nil {
			l.err = err
			l.cannotStart(err.Error())
			return false
		}
	}
	return true
}

// checkFlushing finds out why a program answered only after the end of its input: because
// it does not flush its output, because it was slow, or because the grader was. It asks the
// same question in a new process, with more time.
func (l *Leader) checkFlushing(ctx context.Context, c *conversation) {
	if l.start(ctx) != nil {
		return
	}

	again := l.current
	again.ask(ctx, []*exchange{{question: c.afterEnd.question}}, l.longPatience())
	l.Close()

	switch {
	case again.afterEnd != nil:
		l.history.unflushed = true
	case again.lastWait > l.limits.Request && !l.program.wallTime:
		l.blame(c.overdue, c.timeout())
	}
}

// exchange is a question and, once there is one, its answer.
type exchange struct {
	question group.Question
	answer   group.Answer
	done     bool // there is an answer, or a fault
}

func (e *exchange) finish(a group.Answer) {
	e.answer = a
	e.done = true
}

func (e *exchange) fail(f *group.Fault) { e.finish(group.Answer{Fault: f}) }

// unanswered returns the exchanges that have no answer yet.
func unanswered(exchanges []*exchange) []*exchange {
	var open []*exchange
	for _, e := range exchanges {
		if !e.done {
			open = append(open, e)
		}
	}
	return open
}
