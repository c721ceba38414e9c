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

// OwnCourseSum returns the checksum of the course that is used unless a flag names another.
func OwnCourseSum() (string, error) {
	c, err := LoadCourse(course.Sources{})
	if err != nil {
		return "", err
	}
	return c.Sum, nil
}

// Loader waits for a course that may still be loading. That takes about as long as a
// compiler does, so the two run side by side.
type Loader = func() (*course.Course, error)

// Loaded returns the Loader of a course that is there already.
func Loaded(c *course.Course) Loader { return func() (*course.Course, error) { return c, nil } }

// Grade builds the submission at path and grades it. If something fails after the mark is
// known, such as the explanation, Grade returns both a Report with the mark, and the error.
func Grade(ctx context.Context, path string, load Loader, s Settings) (*report.Report, error) {
	a := &attempt{Settings: s, path: path}

	a.progress("building")
	built, buildErr := student.Build(ctx, path, s.Limits)
	if buildErr == nil {
		defer built.Close()
	}

	var err error
	if a.course, err = load(); err != nil {
		return nil, err
	}
	if buildErr != nil {
		return a.withoutAnswers(ctx, buildErr)
	}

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
	if err != nil && !errors.Is(err, errBeyondMark) {
		return a.withoutAnswers(ctx, err)
	}

	mark := score(verdicts)
	help, helpErr := a.explain(ctx, verdicts, mark)
	if ctx.Err() != nil {
		return nil, ErrInterrupted
	}
	return a.report(verdicts, mark, help), errors.Join(err, helpErr)
}

func (a *attempt) progress(doing string) {
	if a.Progress != nil {
		a.Progress(doing + " " + a.path)
	}
}
