package grading

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"

	"muster/grader/internal/course"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// A Choice is the best program of an upload, and the reasons why.
type Choice struct {
	Best *submission.Submission

	// Trials has an entry for each program, in the order in which they are tried. It is nil if the upload
	// has only one.
	Trials report.Trials

	// results has the best program's results on the visible rules that count. They stand, so that the score
	// agrees with the choice. results is nil if that program has not run, or if the user has selected only
	// some of the tests.
	results []*levelResult
}

// Choose runs the visible rules on each program of an upload, until one passes them. The best program is
// that one, or else the one with the most points. In a tie, the first stays, unless Submission.WinsTie says
// otherwise. If there is only one program, Choose neither runs it nor waits for the course.
//
// The trials always use the whole course and the Final mode, so that a student at home, and an
// instructor who looks at one scenario, get the same program as the class does. No trial sends a hidden
// request, which one program could otherwise leave for the next to print.
//
// A program that the machine cannot run might be the best. So that is an error, unless another passes.
func Choose(ctx context.Context, u *submission.Upload, load Loader, s Settings) (*Choice, error) {
	if len(u.Programs) == 1 && u.Untried == nil {
		return &Choice{Best: u.Programs[0]}, nil
	}

	c, err := load()
	if err != nil {
		return nil, err
	}
	choice, err := tryPrograms(ctx, u, c.Whole(), s)
	if isSelection := c != c.Whole(); err == nil && isSelection {
		choice.results = nil
	}
	return choice, err
}

// tryPrograms is Choose for an upload with several programs.
func tryPrograms(ctx context.Context, u *submission.Upload, c *course.Course, s Settings) (*Choice, error) {
	s.Mode = Final
	choice := &Choice{}
	best, highest, hasPassed := 0, rank{}, false
	var machineErr error

	for i, program := range u.Programs {
		trial := newTrial(program)
		if hasPassed {
			trial.Outcome = report.NotNeeded
			choice.Trials = append(choice.Trials, trial)
			continue
		}

		a := &attempt{Settings: s, path: trial.Folder, course: c, submission: program}
		results, reached, err := a.try(ctx, &trial)
		if ctx.Err() != nil {
			return nil, ErrInterrupted
		}
		if err != nil {
			machineErr = cmp.Or(machineErr, fmt.Errorf("trying the program in %s: %w", trial.Folder, err))
		}

		choice.Trials = append(choice.Trials, trial)
		hasPassed = trial.Outcome == report.Pass
		if i == 0 || hasPassed || reached.isAbove(highest) || reached == highest && program.WinsTie(choice.Best) {
			best, highest = i, reached
			choice.Best, choice.results = program, results
		}
	}
	if machineErr != nil && !hasPassed {
		return nil, machineErr
	}

	choice.Trials[best].IsBest = true
	for _, dir := range u.Untried {
		trial := report.Trial{Folder: submission.ShownPath(dir), Outcome: report.OverLimit}
		choice.Trials = append(choice.Trials, trial)
	}
	return choice, nil
}

// newTrial returns the trial of a program, without an outcome.
func newTrial(program *submission.Submission) report.Trial {
	folder := path.Join(program.Dir, program.MainPackage) // Two programs in packages may share a Dir.
	trial := report.Trial{Folder: submission.ShownPath(folder), Language: program.Language.String()}
	if program.IsAsWritten {
		trial.AsWritten = program.Language.MainFile()
	}
	return trial
}

// Chosen returns the program that Choose has taken when it gave these trials, or nil if the upload has no such program.
func Chosen(u *submission.Upload, trials report.Trials) *submission.Submission {
	if trials == nil {
		return u.Programs[0]
	}

	best := trials.BestFirst()[0]
	for _, program := range u.Programs {
		t := newTrial(program)
		if t.Folder == best.Folder && t.Language == best.Language && t.AsWritten == best.AsWritten {
			return program
		}
	}
	return nil
}

// A rank says how good a program of an upload is.
type rank struct {
	points int

	// isClaimed is true if the program fails only on this machine, and points are those that it has earned at
	// home. If it is the best, the upload is not graded, where an older program would give a lower score.
	isClaimed bool
}

// isAbove reports whether r is better than other. In a tie, points that are earned here go before a claim, but
// a claim goes before a 0.
func (r rank) isAbove(other rank) bool {
	if r.points != other.points {
		return r.points > other.points
	}
	return r.isClaimed != other.isClaimed && r.isClaimed == (r.points == 0)
}

// try builds the attempt's program, runs the visible rules that count, and fills in the trial. The
// results are nil if the program does not run. An error is the fault of the machine or the grader.
func (a *attempt) try(ctx context.Context, trial *report.Trial) (results []*levelResult, r rank, err error) {
	a.progress("trying")

	built, err := a.buildTarget(ctx)
	if err == nil {
		defer built.Close()
		results, err = a.visibleResults(ctx)
	}

	missing, isMissing := errors.AsType[*submission.NoProgram](err)
	_, isBroken := errors.AsType[*student.Broken](err)
	switch {
	case isBroken && a.startedAtHome(), err == nil && a.crashOnlyHere(results) != nil:
		trial.Outcome, trial.Reason = report.NotGraded, "it fails here, but did not in submit"
		return results, rank{points: pointsOf(a.passedAtHome()), isClaimed: true}, nil
	case isBroken:
		trial.Outcome = report.Broken
		return nil, rank{}, nil
	case isMissing:
		trial.Outcome, trial.Reason = report.NotGraded, missing.Reason
		return nil, rank{}, nil
	case err != nil:
		trial.Outcome, trial.Reason = report.NotGraded, "this machine could not run it"
		return nil, rank{}, err
	}

	trial.Outcome, trial.Points = report.Fail, score(results).Points
	if passesVisibleRules(results) {
		trial.Outcome = report.Pass
	}
	return results, rank{points: trial.Points}, nil
}

// findProgram opens the upload, and sets the program to grade.
func (a *attempt) findProgram(ctx context.Context, paths []string, load Loader) (err error) {
	if a.upload, err = submission.Open(paths...); err != nil {
		return err
	}

	// A student who practises in a starter folder wants to hear about the last edit, even if a backup in
	// that folder earns more.
	if a.Mode == Practice && !a.TriesAll {
		a.upload.DropInnerPrograms()
	}

	choice, err := Choose(ctx, a.upload, load, a.Settings)
	if err != nil {
		return err
	}
	a.submission, a.trials, a.trialResults = choice.Best, choice.Trials, choice.results
	return nil
}
