package grading

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// confirm decides who is at fault for a failure that the machine could have caused: a failed build,
// a crash or a timeout. The failure is the student's only if it happens in every repetition, and if
// the control, a program that is known to work, succeeds before and after each repetition. The
// control detects a machine that is broken now, such as one with a full disk. The repetitions
// detect a machine that was broken for a moment, such as one that killed a process to free memory.
//
// repeat runs the failed step again, and keeps the new result for the caller. exceedsLimit is true
// if the program failed by exceeding a limit, such as the timeout. confirm returns nil as soon as a
// repetition succeeds, or when the failure is confirmed. If confirm returns an error, the caller
// must not give a score.
func confirm(exceedsLimit bool, control func() error, repeat func() (failed bool, err error)) error {
	// A machine that occasionally kills a process could easily do so twice, so the step is repeated
	// three times after a crash. After a limit is exceeded, it is repeated only
	// once: the machine is unlikely to cause that twice, and each repetition is slow.
	repetitions := 3
	if exceedsLimit {
		repetitions = 1
	}

	for range repetitions {
		if err := control(); err != nil {
			return err
		}
		if failed, err := repeat(); err != nil || !failed {
			return err
		}
	}
	return control()
}

// build builds a submission and starts the program once. For a final score, it confirms a failed
// build or start (a *student.Broken) before returning that error. In practice, it runs the control once,
// and only if the message names no line of the student's. In both modes, an error about a missing runtime
// is returned as it is, and any other error is passed to assignBlame.
func (a *attempt) build(ctx context.Context, source *submission.Submission) (*student.Program, error) {
	program, buildErr := student.BuildAndStart(ctx, *source, a.Limits)
	broken, isBroken := errors.AsType[*student.Broken](buildErr)
	switch {
	case buildErr == nil, errors.Is(buildErr, student.ErrNoRuntime):
		return program, buildErr
	case !isBroken:
		return nil, a.assignBlame(ctx, source, buildErr)
	case a.Mode == Practice && namesOwnFile(broken, source):
		return nil, buildErr
	case a.Mode == Practice:
		return nil, cmp.Or(a.buildControl(ctx, source)(), buildErr)
	}

	err := confirm(broken.TimedOut, a.buildControl(ctx, source), func() (bool, error) {
		program, buildErr = student.BuildAndStart(ctx, *source, a.Limits)
		return errors.As(buildErr, &broken), nil
	})
	if err != nil {
		return nil, err
	}
	return program, buildErr
}

// namesOwnFile reports whether a message of a failed build or start is about a file of the student's.
func namesOwnFile(broken *student.Broken, source *submission.Submission) bool {
	isOwn := func(e student.BuildError) bool { return !source.IsPlumbing(e.Place.File) }
	return slices.ContainsFunc(broken.Errors, isOwn)
}

// assignBlame decides who is at fault for cause, an error that has kept the grader from building at
// all. If the error recurs while the control works, the upload is at fault (for example, it may
// contain a folder named assign.py), and the result is a *submission.NoProgram. Otherwise
// assignBlame returns cause.
func (a *attempt) assignBlame(ctx context.Context, source *submission.Submission, cause error) error {
	recurs := false
	err := confirm(false, a.buildControl(ctx, source), func() (bool, error) {
		program, err := student.BuildAndStart(ctx, *source, a.Limits)
		if err == nil {
			program.Close()
		}
		_, isBroken := errors.AsType[*student.Broken](err)
		recurs = err != nil && !isBroken
		return recurs, nil
	})
	if err != nil || !recurs {
		return cause
	}

	return submission.CannotBuild(source, cause)
}

// buildControl returns a control function for confirm. Each call builds the starter anew and sends
// it one request.
func (a *attempt) buildControl(ctx context.Context, source *submission.Submission) func() error {
	return func() error {
		c, err := student.NewControl(ctx, source, a.Limits)
		if err != nil {
			return err
		}
		defer c.Close()
		return c.Run(ctx, group.Request{Op: group.Decode})
	}
}

// control is a program that is known to work: a *student.Control, or a fake in tests.
type control interface {
	Run(context.Context, group.Request) error
	Close()
}

// confirmRules reruns each rule in the given set that counts and has failed, if the machine could
// have caused the failure; see confirm. It runs one rule at a time, which puts less load on the
// machine than the first run did.
func (a *attempt) confirmRules(ctx context.Context, levels []*levelResult, rules ruleSet) error {
	var c control
	for _, level := range levels {
		for i, rule := range level.rules {
			doubtful := rule.doubtful()
			if doubtful == nil || !rule.Counts || !rules.has(rule.Rule) {
				continue
			}

			if c == nil {
				var err error
				if c, err = a.newControl(); err != nil {
					return err
				}
				defer c.Close()
			}

			runControl := func() error { return c.Run(ctx, doubtful.request) }
			err := confirm(doubtful.ExceedsLimit(), runControl, func() (failed bool, err error) {
				leader := a.target.Start(a.Limits)
				defer leader.Close()

				level.rules[i], err = runRule(ctx, rule.Rule, leader, a.Limits.Rule, Final)
				if err != nil || level.rules[i].doubtful() == nil {
					return false, err
				}
				return true, student.CheckUlimit(level.rules[i].doubtful().Answer)
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}
