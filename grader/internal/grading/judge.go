package grading

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// errBeyondMark is part of an error that came after the mark was complete.
var errBeyondMark = errors.New("the mark stands, but a level without points could not be checked")

// judge asks a program the course's questions, and judges its answers. Each level has a
// process and limits of its own, so none can cost another its points. Levels that do not
// count are asked only when the mark is complete.
//
// The error is a *student.Broken if the program does not start.
func judge(ctx context.Context, p program, c *course.Course) ([]*levelVerdict, error) {
	levels := notTried(c)
	for _, counting := range []bool{true, false} {
		var asking errgroup.Group
		for _, level := range levels {
			if slices.ContainsFunc(level.checks(), (*checkVerdict).counts) == counting {
				asking.Go(func() error { return cli.Try(func() error { return level.ask(ctx, p) }) })
			}
		}

		err := asking.Wait()
		if err != nil && !counting {
			return levels, fmt.Errorf("%w: %w", errBeyondMark, err)
		}
		if err != nil || score(levels).Verdict != report.Pass {
			return levels, err
		}
	}
	return levels, nil
}

// ask asks the rules of a level, one after the other.
func (l *levelVerdict) ask(ctx context.Context, p program) error {
	l.session = p.start(nil)
	defer l.session.Close()

	// A program that ignores the strategy answers by range, which is sometimes right by luck.
	if l.Teaches.IsStrategy() && !Implements(ctx, l.session, l.Teaches) {
		for _, check := range l.checks() {
			const unknown = "your program does not know this strategy yet: it answers with an error, or by range"
			check.reasons = []string{unknown}
		}
		_, l.run = l.session.Ask(ctx, nil)
		return startError(l.run)
	}

	for _, rule := range l.rules {
		if rule.Hidden {
			continue
		}
		l.run = rule.ask(ctx, l.session)
		if err := startError(l.run); err != nil {
			return err
		}
	}

	// A program could repeat a hidden question in a later answer, so it gets them apart.
	secret := p.start(l.session)
	defer secret.Close()
	for _, rule := range l.rules {
		if rule.Hidden && rule.ask(ctx, secret).Err != nil {
			return errors.New("the program could not be started for the hidden scenarios")
		}
	}

	l.begun = isWritten(l.checks())
	return nil
}

func startError(run group.Run) error {
	if run.Err == nil && run.NotStarted != "" {
		return &student.Broken{Reason: run.NotStarted}
	}
	return run.Err
}

// isWritten reports whether there is code behind the answers. There is none if they have
// no result, and some are the error that the functions of a starter return.
func isWritten(checks []*checkVerdict) bool {
	written := true
	for _, check := range checks {
		for _, a := range check.answers {
			if a.Subscription != nil || a.Assignment != nil {
				return true
			}
			written = written && !isPlaceholder(a.Answer)
		}
	}
	return written
}

// isPlaceholder reports whether an answer is the error of a function that is not written.
// The exercise makes these words a part of the contract.
func isPlaceholder(a group.Answer) bool {
	return strings.Contains(a.Refusal, "not written yet") || strings.Contains(a.Refusal, "not implemented")
}

// Implements reports whether a program has code for an op, right or wrong. It has none if it
// always answers with an error, or if it answers for a strategy just as it does without it.
func Implements(ctx context.Context, program group.Leader, op group.Op) bool {
	const seed, groups = 1, 30 // enough that range and every other strategy differ on many
	asked := questions.Draw(op, seed, groups)
	answers, _ := program.Ask(ctx, asked)

	var byRange []group.Answer
	if op.IsStrategy() {
		for i := range asked {
			asked[i].Op = group.Assign
		}
		byRange, _ = program.Ask(ctx, asked)
	}

	for i, a := range answers {
		isOwn := !op.IsStrategy() || !group.Same(a, byRange[i])
		if isOwn && a.Refusal == "" && !a.HasFault(group.NotAsked) {
			return true
		}
	}
	return false
}
