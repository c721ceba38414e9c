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
	"muster/grader/internal/text"
)

// start starts a process, unless one is running. If there can be none, it
// returns the fault that all open questions get.
func (l *Leader) start(ctx context.Context) *group.Fault {
	if l.history.unflushed {
		l.Close() // the program answers only at the end of its input, so each Ask needs a new one
	}
	switch {
	case l.notStarted != "":
		return &group.Fault{Kind: group.Exited, Detail: l.notStarted}
	case ctx.Err() != nil:
		return faultf(group.NotAsked, "the grader was stopped before your program answered this")
	case l.history.ownTime >= l.limits.Run:
		return faultf(group.NotAsked, "the time for all requests together (%v) was over before your program answered this", l.limits.Run)
	case l.current != nil:
		return nil
	case l.starts >= l.limits.Starts:
		return faultf(group.NotAsked, "your program had to be started %d times, so the grader stopped asking it", l.starts)
	}
	process, err := l.program.start(l.limits)
	switch {
	case err == nil:
		l.starts++
		l.current = &conversation{process: process, program: l.program, limits: l.limits, history: &l.history}
		return nil
	case isBadFile(err):
		l.cannotStart(err.Error())
		return &group.Fault{Kind: group.Exited, Detail: l.notStarted}
	}
	l.err = fmt.Errorf("starting a process: %w", err)
	return faultf(group.NotAsked, "the grader could not start your program")
}

// isBadFile reports whether a process could not be started because the
// submission's file is not a program.
func isBadFile(err error) bool {
	var bad *exec.Error
	return errors.As(err, &bad) || errors.Is(err, fs.ErrPermission) || errors.Is(err, fs.ErrNotExist) || errors.Is(err, syscall.ENOEXEC)
}

func (l *Leader) cannotStart(reason string) {
	l.notStarted = "your program does not start: " + text.Escape(l.program.clean.Replace(reason))
}

// converse asks the running process, and ends it if it cannot be asked again.
// alone says that this is a new process with a single question. converse returns
// what conversation.ask does.
func (l *Leader) converse(ctx context.Context, questions []*exchange, alone bool) *group.Fault {
	c := l.current
	if c.limits = l.limits; alone && l.program.wallTime {
		c.limits.Request *= confirmFactor
	}
	fault := c.ask(ctx, questions)
	if len(c.open) > 0 || c.inputEnded {
		l.Close()
	}
	if fault != nil && fault.Kind == group.Exited {
		if reason := sandbox.NotStarted(c.process.stderr.String()); reason != "" {
			l.cannotStart(reason)
			return nil
		}
		if l.err = l.checkRuntime(c.process); l.err != nil {
			l.cannotStart(l.err.Error())
			return nil
		}
	}
	if c.afterEnd != nil && !l.history.unflushed {
		l.checkFlushing(ctx, c)
	}
	return fault
}

// checkRuntime returns an error if the process ended because the machine lacks
// what the program needs; see missingRuntime.
func (l *Leader) checkRuntime(p *process) error {
	const cannotExecute, notFound = 126, 127 // the exit statuses of a shell
	code := p.cmd.ProcessState.ExitCode()
	if len(l.history.answered) > 0 || code != cannotExecute && code != notFound {
		return nil
	}
	return l.program.missingRuntime(p.stderr.String())
}

// checkFlushing finds out why a program answered only after the end of its
// input: because it does not flush its output, or because it was slow. It asks
// the same question in a new process, with more time.
func (l *Leader) checkFlushing(ctx context.Context, c *conversation) {
	if l.start(ctx) != nil {
		return
	}
	again := l.current
	again.limits.Request *= 2
	if l.program.wallTime {
		again.limits.Request = confirmFactor * l.limits.Request
	}
	again.ask(ctx, []*exchange{{question: c.afterEnd.question}})
	l.Close()
	switch {
	case again.afterEnd != nil:
		l.history.unflushed = true
	case again.answers > 0 && !l.program.wallTime:
		fault := lateFault(l.limits)
		l.history.addFailure(c.overdue.question.Op, fault)
		c.overdue.fail(fault)
	}
}

// Close ends the process, if one is running.
func (l *Leader) Close() {
	if l.current != nil {
		l.current.process.end()
		l.history.printed = l.history.printed || l.current.process.stderr.String() != ""
		l.current = nil
	}
}

// Restart ends the process, so that the next question goes to a new one.
func (l *Leader) Restart() { l.Close() }
