// Package grading turns one submission into a Report:
//
//	upload -> submission -> program -> answers -> verdicts -> score
//	                                      \-----> problems ----\--> Report
//
// Package student does the first two steps, and package explain finds the problems.
//
// What is wrong with a submission is in its Report. An error is somebody else's: the
// grader's own trouble, or a *scenario.FaultyFiles for the instructor.
package grading

import (
	"context"
	"errors"
	"time"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// Settings say how submissions are graded. Only Limits can change a mark.
type Settings struct {
	Limits student.Limits
	Budget time.Duration // for finding the line to look at; 0 finds none
	Trace  bool          // record what a Go program does for the first case

	// Progress is called with what is being done. It may be nil.
	Progress func(step string)

	// Preview is called before the line and the trace, with a report that has the final
	// mark and first problem. It may be nil.
	Preview func(*report.Report)
}

// ErrInterrupted is returned if the context ended before there was a result.
var ErrInterrupted = errors.New("interrupted, so there is no result")

// LoadCourse is course.Load with the catalogue of known mistakes.
func LoadCourse(from course.Sources) (*course.Course, error) {
	return course.Load(from, mistake.Mutants())
}

// Grade builds the submission at path and grades it. If only the explanation fails, Grade
// returns both a Report with the mark, and the error.
func Grade(ctx context.Context, path string, c *course.Course, s Settings) (*report.Report, error) {
	a := &attempt{Settings: s, path: path, course: c}

	a.progress("building")
	built, err := student.Build(ctx, path, s.Limits)
	if err != nil {
		return a.withoutAnswers(ctx, err)
	}
	defer built.Close()

	a.program = process{Program: built, limits: s.Limits}
	return a.grade(ctx)
}

// GradeLeader grades a leader that needs no build, such as the reference with a mistake.
// The leader must be safe for concurrent use.
func GradeLeader(ctx context.Context, name string, l group.Leader, c *course.Course) (*report.Report, error) {
	a := &attempt{path: name, course: c, program: inProcess{l}}
	return a.grade(ctx)
}

// attempt is what all steps of one grading need.
type attempt struct {
	Settings
	path    string
	course  *course.Course
	program program
}

func (a *attempt) grade(ctx context.Context) (*report.Report, error) {
	a.progress("asking")
	verdicts, err := judge(ctx, a.program, a.course)
	if err != nil {
		return a.withoutAnswers(ctx, err)
	}

	mark := score(verdicts)
	help, err := a.explain(ctx, verdicts)
	if ctx.Err() != nil {
		return nil, ErrInterrupted
	}
	return a.report(verdicts, mark, help), err
}

func (a *attempt) progress(doing string) {
	if a.Progress != nil {
		a.Progress(doing + " " + a.path)
	}
}
