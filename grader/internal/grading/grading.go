// Package grading turns one submission into a Report:
//
//	directory -> program -> Leader -> answers -> verdicts -> explanation -> Report
//
// Package student does the first two steps. Here the program is asked the
// questions of the course, each answer becomes the verdict of a check, and
// package mistake explains the wrong ones.
//
// What is wrong with a submission is in its Report. An error is somebody
// else's: the grader's own trouble, or a *scenario.FaultyFiles for the instructor.
package grading

import (
	"context"
	"errors"
	"strings"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// Settings say how submissions are graded.
type Settings struct {
	Limits   student.Limits
	Only     Selection         // the checks to run; the zero Selection is all of them
	Seed     uint64            // of the questions that are drawn at random; 0 derives it from the submission
	Budget   time.Duration     // for questions beyond the checks and the drawn ones
	NoPlaces bool              // do not look for the line of a Go program where a mistake is
	Progress func(step string) // is called with what is being done; may be nil
}

// ErrInterrupted is returned if the context ended before there was a result.
// What was not asked is nobody's mistake.
var ErrInterrupted = errors.New("interrupted, so there is no result")

// Grade builds the submission in dir and grades it. If the error is not nil
// there may still be a Report, of what had been found by then.
func Grade(ctx context.Context, dir string, course Course, s Settings) (*report.Report, error) {
	s.report("building " + dir)
	program, err := student.Build(ctx, dir, s.Limits)
	var broken *student.Broken
	switch {
	case ctx.Err() != nil:
		if program != nil {
			program.Close()
		}
		return nil, ErrInterrupted
	case errors.As(err, &broken):
		return brokenReport(dir, course, s, broken)
	case err != nil:
		return nil, err
	}
	defer program.Close()
	return gradeProgram(ctx, dir, program, course, s)
}

// gradeProgram grades a program that was built from dir, as Grade does.
func gradeProgram(ctx context.Context, dir string, program *student.Program, course Course, s Settings) (*report.Report, error) {
	all := len(course.Suite.Scenarios) + len(course.Fixtures)
	course, err := s.Only.from(course)
	if err != nil {
		return nil, err
	}
	a := newAttempt(dir, program, course, s)
	defer a.Close()
	run := a.ask(ctx)
	switch {
	case run.Err != nil:
		return nil, run.Err // what was not asked is nobody's mistake
	case run.NotStarted != "":
		r, err := brokenReport(dir, course, s, &student.Broken{Reason: run.NotStarted})
		r.Build.OK = true
		return r, err
	}
	r := s.newReport(dir, course, a.answers)
	r.Build.OK, r.StartCommand = true, startCommand(dir)
	r.NotRun = all - len(course.Suite.Scenarios) - len(course.Fixtures)
	right := len(r.Failures()) == 0
	if s.Only.All() {
		run, right, err = a.findMistakes(ctx, r)
		r.Examples = askExamples(ctx, dir, program, s.Limits)
	} else {
		a.addDetails(ctx, r)
	}
	r.Notes = append(r.Notes, run.Notes...)
	if right {
		r.Verdict = report.Pass
	}
	r.Next = r.Advice()
	if ctx.Err() != nil {
		return nil, ErrInterrupted
	}
	return r, errors.Join(run.Err, err)
}

func (s Settings) report(step string) {
	if s.Progress != nil {
		s.Progress(step)
	}
}

// newReport returns a report with what became of the checks.
func (s Settings) newReport(dir string, course Course, answers []group.Answer) *report.Report {
	r := report.New(dir)
	r.Sandbox = s.Limits.Sandbox.Words()
	r.Checks = verdicts(course, answers)
	r.Levels = progress(dir, course, r.Checks, answers)
	if s.Only.All() {
		r.DropUntouched()
	}
	r.Count()
	return r
}

// brokenReport returns the report of a submission that cannot be built or
// started: all its checks are unanswered.
func brokenReport(dir string, course Course, s Settings, broken *student.Broken) (*report.Report, error) {
	course, err := s.Only.from(course)
	if err != nil {
		return nil, err
	}
	answers := make([]group.Answer, len(course.Questions()))
	for i := range answers {
		answers[i].Fault = &group.Fault{Kind: group.NotAsked, Detail: "the program could not be built or started"}
	}
	r := s.newReport(dir, course, answers)
	r.Verdict = report.Broken
	r.Build.Output, r.Build.Own = broken.Output, broken.Own
	if broken.Output == "" {
		r.Build.Output = broken.Reason
	}
	r.Next = strings.ToUpper(broken.Reason[:1]) + broken.Reason[1:] + "."
	return r, nil
}
