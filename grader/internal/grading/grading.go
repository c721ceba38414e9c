// Package grading turns one submission into a Report:
//
//	upload -> submission -> program -> results of the rules -> score ----> Report
//	                                              \----------> problems --/
//
// Package student finds the submission and builds the program. If the upload has several programs,
// choose.go tries them first. Then run.go runs the rules,
// confirm.go repeats the failures that the machine could have caused, and luck.go the passes of a flaky
// program. score.go adds up the points, unless record.go finds that the program fails only on this machine.
// help.go passes the wrong answers to package explain, which finds the problems.
//
// A wrong submission is not an error. An error means that the grader failed or that the course is
// invalid.
package grading

import (
	"context"
	"errors"
	"fmt"

	"muster/grader/internal/course"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/panics"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// A Mode says whether a submission is graded for practice or for a final score. Both modes have the
// same tests and limits, and differ only in what follows a failure.
type Mode int

const (
	// Practice is for a student who is waiting for the result. Failures of the program are not
	// repeated to confirm them, a timeout or another exceeded limit ends its level, and once a rule has
	// failed, the grader stops waiting for its slow answers.
	Practice Mode = iota

	// Final is for a score that somebody relies on. Every rule runs. A failed build, a crash or a
	// timeout counts only if it happens again. A function that is not written yet is reported as a
	// problem to fix.
	Final
)

// Settings say how submissions are graded.
type Settings struct {
	Mode    Mode
	Limits  student.Limits
	Tracing explain.Tracing

	// SourceOnly makes Grade refuse a submission that has a run script.
	SourceOnly bool

	// TriesAll makes Practice try the programs inside a starter folder too, as Final always does.
	TriesAll bool

	// Progress is called at the start of each phase, with a text such as "building starter". It may
	// be nil.
	Progress func(doing string)
}

// ErrInterrupted is returned if the context ended before there was a result.
var ErrInterrupted = errors.New("interrupted, so there is no result")

// LoadCourse is course.Load with the catalogue of known mistakes.
func LoadCourse(from course.Sources) (*course.Course, error) {
	return course.Load(from, mistake.IDs())
}

// OwnCourseSum returns the checksum of the course that a learner would get, or "not found".
func OwnCourseSum() (string, error) {
	c, err := LoadCourse(course.Sources{MayBeBuiltIn: true})
	switch {
	case errors.Is(err, course.ErrNotFound):
		return "not found", nil
	case err != nil:
		return "", err
	case c.IsBuiltIn:
		return c.Sum + " (built in)", nil
	}
	return c.Sum, nil
}

// A Loader returns the course. Loading takes about as long as compiling, so Grade does both at once.
// Grade calls it several times, also concurrently, and each call must return the same course.
type Loader = func() (*course.Course, error)

// Loaded returns the Loader of a course that is already loaded.
func Loaded(c *course.Course) Loader { return func() (*course.Course, error) { return c, nil } }

// Grade grades the best program of the upload at path. If something fails that does not affect the
// score, such as explaining the wrong answers, Grade returns both the Report and the error.
func Grade(ctx context.Context, path string, load Loader, s Settings) (*report.Report, error) {
	return GradeBest(ctx, []string{path}, load, s)
}

// GradeBest is like Grade for an upload that consists of one or more paths, such as a student's starter
// folders. The Report names the path in which the best program lies.
func GradeBest(ctx context.Context, paths []string, load Loader, s Settings) (*report.Report, error) {
	a := &attempt{Settings: s, path: paths[0]}

	preparing, stop := context.WithCancel(ctx)
	defer stop()
	go a.prepareCourse(preparing, load)

	a.progress("building")
	built, buildErr := a.findAndBuild(ctx, paths, load)
	if buildErr == nil {
		defer built.Close()
	}

	var err error
	if a.course, err = load(); err != nil {
		// If a scenario lacks its wrong answer, the instructor may have brought this program to supply it.
		if invalid, ok := errors.AsType[*scenario.InvalidFiles](err); ok && buildErr == nil {
			program := built.Leader(s.Limits)
			defer program.Close()
			return nil, invalid.WithAnswersOf(ctx, program)
		}
		return nil, err
	}

	var r *report.Report
	if buildErr != nil {
		r, err = a.reportError(ctx, buildErr)
	} else {
		r, err = a.grade(ctx)
	}
	return a.withoutDoubtfulZero(r), err
}

// prepareCourse loads the course and makes the requests of the rules that run first, until ctx ends. Any error
// or panic comes again when these are needed.
func (a *attempt) prepareCourse(ctx context.Context, load Loader) {
	a.Limits.Sandbox.Level() // This waits for the sandbox's trials, which the build needs before the course.

	_ = panics.Try(func() error {
		c, err := load()
		if err != nil {
			return err
		}
		for rule := range visible(newResults(c)) {
			for _, test := range rule.Tests {
				if rule.Counts && ctx.Err() == nil {
					test.Requests()
				}
			}
		}
		return nil
	})
}

func (a *attempt) findAndBuild(ctx context.Context, paths []string, load Loader) (*student.Program, error) {
	if err := a.findProgram(ctx, paths, load); err != nil {
		return nil, err
	}
	if len(paths) > 1 {
		a.path = a.submission.Top()
	}
	return a.buildTarget(ctx)
}

// buildTarget builds the attempt's submission, and makes it the program under test. The caller must
// close the program.
func (a *attempt) buildTarget(ctx context.Context) (*student.Program, error) {
	if err := a.submission.Err; err != nil {
		return nil, err
	}
	if err := a.submission.RefuseScripts(); err != nil && a.SourceOnly {
		return nil, err
	}
	built, err := a.build(ctx, a.submission)
	if err != nil {
		return nil, err
	}

	a.target = newTarget(built, a.Limits)
	a.newControl = func() (control, error) { return student.NewControl(ctx, &built.Submission, a.Limits) }
	return built, nil
}

// AddTrace adds an execution trace to the first problem of a report that Grade has returned. It does
// nothing if that problem already has a trace or cannot have one. AddTrace builds the program
// again, so that the caller can show the verdict first and wait for the trace afterwards.
func AddTrace(ctx context.Context, r *report.Report, limits student.Limits) error {
	if !r.Traceable || len(r.Problems) == 0 || !r.Problems[0].CanBeTraced() || r.Problems[0].Trace != nil {
		return nil
	}

	built, err := student.BuildSubmission(ctx, *r.Graded, limits)
	if err != nil {
		return err
	}
	defer built.Close()

	first := &r.Problems[0]
	first.Trace = trace.Run(ctx, built, limits, first.Case.Origin)
	return ctx.Err()
}

// GradeLeader grades an in-process leader, such as the reference with a deliberate mistake. It uses
// Practice mode. The leader must be safe for concurrent use.
func GradeLeader(ctx context.Context, name string, l group.Leader, c *course.Course) (*report.Report, error) {
	return newInProcess(name, l, c).grade(ctx)
}

func newInProcess(name string, l group.Leader, c *course.Course) *attempt {
	limits := student.DefaultLimits()
	target := explain.Target{Start: inProcess{l}.start, Limits: limits}
	return &attempt{Settings: Settings{Limits: limits}, path: name, course: c, target: target}
}

// An attempt is the grading of one submission. It holds what the phases share.
type attempt struct {
	Settings
	path   string
	course *course.Course

	// target is the program under test. It is zero until the program is built.
	target explain.Target

	newControl func() (control, error)

	// submission is the program of the upload that is graded. Both are nil until a program is found.
	upload     *submission.Upload
	submission *submission.Submission

	// trials and trialResults come from the Choice. Both are nil unless the upload has several programs.
	trials       report.Trials
	trialResults []*levelResult
}

// grade runs the levels that count and, if they pass, the optional levels. Hidden rules run last,
// after everything that the student will see has been collected. Otherwise a program could remember
// a hidden request, and print it in an answer that is shown.
func (a *attempt) grade(ctx context.Context) (*report.Report, error) {
	a.progress("testing")
	results, err := a.visibleResults(ctx)
	if err != nil {
		return a.reportError(ctx, err)
	}
	if test := a.crashOnlyHere(results); test != nil {
		return a.reportCrash(ctx, test), nil
	}
	counted, optional := splitLevels(results)

	var optionalErr error
	if passesVisibleRules(counted) {
		optionalErr = a.runOptional(ctx, optional, visibleRules)
		a.markIgnored(results)
	}
	h, helpErr := a.explain(ctx, results)

	if err := a.runCounted(ctx, counted, hiddenRules); err != nil {
		return a.reportError(ctx, err)
	}
	if score(results).Verdict == report.Pass {
		optionalErr = errors.Join(optionalErr, a.runOptional(ctx, optional, hiddenRules))
	} else if passesVisibleRules(counted) {
		// Drop the problems: they are about optional levels, and would distract from the hidden rule
		// that still costs points.
		h.problems = nil
	}

	if ctx.Err() != nil {
		return nil, ErrInterrupted
	}
	return a.report(results, h), errors.Join(optionalErr, helpErr)
}

// visibleResults returns results for all levels, in which the visible rules of those that count have run.
func (a *attempt) visibleResults(ctx context.Context) ([]*levelResult, error) {
	if a.trialResults != nil {
		return a.trialResults, nil
	}

	results := newResults(a.course)
	counted, _ := splitLevels(results)
	return results, a.runCounted(ctx, counted, visibleRules)
}

// runCounted runs the levels that make up the score. For a final score it also confirms the
// failures that the machine could have caused, and the passes that luck could have.
func (a *attempt) runCounted(ctx context.Context, levels []*levelResult, rules ruleSet) error {
	if err := a.runLevels(ctx, levels, rules); err != nil || a.Mode != Final {
		return err
	}
	if err := a.confirmRules(ctx, levels, rules); err != nil {
		return err
	}
	return a.ruleOutLuck(ctx, levels, rules)
}

// runOptional runs levels that do not count.
func (a *attempt) runOptional(ctx context.Context, levels []*levelResult, rules ruleSet) error {
	if err := a.runLevels(ctx, levels, rules); err != nil {
		return fmt.Errorf("the score stands, but a level without points could not be tested: %w", err)
	}
	return nil
}

// passesVisibleRules reports whether every visible rule that counts has passed.
func passesVisibleRules(levels []*levelResult) bool {
	for rule := range visible(levels) {
		if rule.Counts && !rule.passed() {
			return false
		}
	}
	return true
}

func (a *attempt) progress(doing string) {
	if a.Progress != nil {
		a.Progress(doing + " " + a.path)
	}
}
