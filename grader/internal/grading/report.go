package grading

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// report puts the results of the steps together.
func (a *attempt) report(verdicts []*levelVerdict, mark report.Mark, h help) *report.Report {
	r := report.New(a.path)
	r.Course = a.course.Sum
	r.NotRun = a.course.NotRun
	r.Mark = mark
	r.Problems = append(r.Problems, h.problems...)
	r.Examples = h.examples
	r.Searched = searched(verdicts)

	for i, level := range verdicts {
		for _, check := range level.reportChecks(h) {
			// What does not count stays out of sight until the mark is complete.
			if !check.Bonus || r.NotRun > 0 || mark.Verdict == report.Pass && mark.Levels[i].IsShown() {
				r.Checks = append(r.Checks, check)
			}
		}
		if len(r.Notes) == 0 { // the levels share the program's habits
			r.Notes = append(r.Notes, level.run.Notes...)
		}
	}

	if a.Limits.Sandbox != nil {
		r.Sandbox = a.Limits.Sandbox.Description()
	}
	if a.program != nil {
		r.Build.OK = true
		r.Source, r.StartCommand = a.program.origin()
		r.Windows = runtime.GOOS == "windows"
		r.Traceable = a.program.isTraceable()
		r.Next, r.Lesson = a.nextStep(r)
	}
	return r
}

// withoutAnswers returns the result for a program that could not be asked, because of err.
func (a *attempt) withoutAnswers(ctx context.Context, err error) (*report.Report, error) {
	if ctx.Err() != nil {
		return nil, ErrInterrupted
	}

	if missing, ok := errors.AsType[*student.NoProgram](err); ok {
		r := report.New(a.path)
		r.Course = a.course.Sum
		r.Next = missing.Reason + "."
		if !strings.HasPrefix(r.Next, a.path) { // the name of a file stays as it is
			r.Next = text.Capitalize(r.Next)
		}
		return r, nil
	}

	broken, ok := errors.AsType[*student.Broken](err)
	if !ok {
		return nil, err
	}
	verdicts := notTried(a.course)
	r := a.report(verdicts, score(verdicts), help{})
	r.Verdict = report.Broken
	r.Build.Output = broken.Output
	r.Build.Own = broken.Own
	r.Next = text.Capitalize(broken.Reason) + "."
	return r, nil
}

func (l *levelVerdict) reportChecks(h help) []report.Check {
	var all []report.Check
	for i, rule := range l.rules {
		var checks []report.Check
		for _, verdict := range rule.checks {
			check := verdict.reportCheck()
			check.Level = l.ID
			check.Rule, _ = l.shownName(i)
			if check.Case = h.cases[verdict]; check.Case != nil {
				check.Source = verdict.Steps
			}
			checks = append(checks, check)
		}

		if rule.Hidden {
			checks = report.Anonymous(checks)
		}
		all = append(all, checks...)
	}
	return all
}

func (c *checkVerdict) reportCheck() report.Check {
	const maxReasons = 20 // an answer can be wrong in thousands of partitions
	reasons := c.reasons
	if len(reasons) > maxReasons {
		reasons = append(reasons[:maxReasons:maxReasons], "and more")
	}

	return report.Check{
		Kind:    c.Kind,
		Name:    text.EscapeLine(c.Name),
		File:    c.File,
		Line:    c.Line,
		Tags:    append([]string{}, c.Tags...),
		Status:  c.status,
		Message: strings.Join(reasons, "\n"),
		Bonus:   !c.Counts,
	}
}

func searched(verdicts []*levelVerdict) report.Searched {
	asked, skipped := 0, 0
	for _, level := range verdicts {
		for _, check := range level.checks() {
			skipped += len(check.waiting)
			for _, a := range check.answers {
				switch {
				case check.Kind != course.Generated:
				case a.wasNotAsked():
					skipped++
				default:
					asked++
				}
			}
		}
	}
	return report.Searched{Questions: asked, Complete: asked > 0 && skipped == 0}
}

// nextStep says what to do next, and what to read for it. It uses no word of the program's.
func (a *attempt) nextStep(r *report.Report) (next, lesson string) {
	failed := text.Count(r.Total-r.Passed, "check") + " failed."
	switch {
	case r.NotRun > 0 && r.Verdict == report.Pass:
		return r.ChecksRun() + ". Nothing failed.", ""
	case r.NotRun > 0:
		return r.ChecksRun() + ". " + failed, ""
	case len(r.Problems) > 0:
		return announce(r), r.Problems[0].Lesson
	case r.Verdict == report.Pass:
		return a.beyondTheMark(r.Levels)
	}

	// Without a problem, there is no wrong answer that may be shown.
	for _, check := range r.Failures() {
		if check.Status == report.NotTried {
			return failed + " Your program reached a limit before it was asked everything. Can it be faster?", ""
		}
	}
	const onlyHidden = " Only your instructor has these scenarios. Which rule of the exercise have you not tested?"
	return failed + onlyHidden, explain.Exercise
}

// announce names the first problem. It counts the problems only if their number is known.
func announce(r *report.Report) string {
	toFix := r.ToFix()
	if toFix == nil {
		if r.Passed == 0 {
			return "Welcome. First, " + r.Problems[0].Task + "."
		}
		return "Good start. Next, " + r.Problems[0].Task + "."
	}

	opening := "One thing to fix"
	if slices.ContainsFunc(toFix, func(p explain.Problem) bool { return !p.Distinct }) {
		opening = "Start here"
	} else if len(toFix) > 1 {
		opening = fmt.Sprintf("%d things to fix. Start with this one", len(toFix))
	}
	if r.Verdict == report.Pass {
		opening = "You have all points. Beyond them, " + text.Clause(opening)
	}
	return opening + ": " + text.Clause(toFix[0].Title) + "."
}

// beyondTheMark suggests the first strategy that is not written, or else the first bonus.
func (a *attempt) beyondTheMark(levels []report.Level) (next, lesson string) {
	const right = "Your program is right: it passes every check that counts."
	for i, level := range a.course.Levels {
		if levels[i].State == report.Untouched && level.Teaches != "" {
			return right + " To go on beyond the lesson, " + a.program.task(level.Teaches) + ".",
				explain.LessonLink(level.Lesson)
		}
	}

	for i, level := range a.course.Levels {
		for _, rule := range levels[i].Rules {
			if !rule.IsFull() && rule.File != "" {
				return right + " A bonus is left in " + rule.File + ".", explain.LessonLink(level.Lesson)
			}
		}
	}
	return right, ""
}
