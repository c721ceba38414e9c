package grading

import (
	"context"
	"fmt"
	"regexp"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// This file compares a final grading with the submission.HomeRun that submit has put into the zip. A program
// that worked there can fail here for a reason that the student could not see, such as an older Python or a
// stricter sandbox. The control does not notice that, since the starter still works. So if the same program
// no longer builds, or crashes on the very request that it has answered at home, it is not graded. The
// HomeRun is only the student's word, and never gives points.

// NewHomeRun returns what submit records of a report. version is Muster's.
func NewHomeRun(version string, c *course.Course, r *report.Report) *submission.HomeRun {
	home := &submission.HomeRun{Muster: version, Course: c.PublicSum(), Runtime: r.Runtime}
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			if rule.IsFull() && !rule.Hidden {
				home.Passed = append(home.Passed, submission.RuleName{Level: level.ID, Name: rule.Name})
			}
		}
	}
	return home
}

// passedAtHome reports whether the program has passed a rule that asks something of it, in submit and with
// the same course. That matters only for a final score.
func (a *attempt) passedAtHome(level *course.Level, rule *course.Rule) bool {
	home := a.submission.Home
	return a.Mode == Final && a.course.NotRun == 0 && rule.Asks() &&
		slices.Contains(home.Passed, submission.RuleName{Level: level.ID, Name: rule.Name})
}

// pointsAtHome returns the points of the rules that have passedAtHome.
func (a *attempt) pointsAtHome() int {
	if a.submission == nil || a.submission.Home == nil || a.submission.Home.Course != a.course.PublicSum() {
		return 0
	}

	points := 0
	for _, level := range a.course.Levels {
		for _, rule := range level.Rules {
			if a.passedAtHome(level, rule) {
				points += rule.Points
			}
		}
	}
	return points
}

func (a *attempt) hasPassedAtHome() bool { return a.pointsAtHome() > 0 }

// systemError matches an error in which a program passes on that the system has refused it a file. Go and
// JavaScript answer with such an error where Python and Java crash.
var systemError = regexp.MustCompile(
	`(?i)permission denied|operation not permitted|read-only file system|no such file or directory`)

// crashAfterHomeRun returns the first test in which the program crashes on the published request, although
// the test's rule has passedAtHome. It returns nil if there is none. Any other request depends on the seed.
func (a *attempt) crashAfterHomeRun(levels []*levelResult) *testResult {
	if !a.hasPassedAtHome() {
		return nil
	}

	for rule, level := range visible(levels) {
		for _, test := range rule.tests {
			if !test.failed() || !a.passedAtHome(level.Level, rule.Rule) {
				continue
			}
			last := test.lastAnswer()
			if last.published && (last.HasFault(group.Exited) || systemError.MatchString(last.Refusal)) {
				return test
			}
		}
	}
	return nil
}

// crashesOnlyHere returns the report on a program that crashes in the test that crashAfterHomeRun has found.
func (a *attempt) crashesOnlyHere(ctx context.Context, test *testResult) *report.Report {
	r := a.failsOnlyHere(ctx, `crashes in the test "`+text.EscapeLine(test.Name)+`"`)
	r.Build = report.Build{OK: true, Output: test.reportTest().MessageIn(r.Folder), Own: true}
	return r
}

// failsOnlyHere returns the report on a program that has worked at home. how says what it does here. The
// caller must add the error, in Report.Build.
func (a *attempt) failsOnlyHere(ctx context.Context, how string) *report.Report {
	atHome, here := "In submit,", "Here"
	if runtime := a.submission.Home.Runtime; runtime != "" {
		atHome = fmt.Sprintf("In submit, with %s,", runtime)
		here = fmt.Sprintf("Here, with %s,", student.Runtime(ctx, a.submission.Language, a.Limits))
	}

	const format = "%s the program has earned %s. %s it %s. So it has no score until your instructor has looked."
	why := fmt.Sprintf(format, atHome, text.Count(a.pointsAtHome(), "point"), here, how)
	r := a.notGraded(&submission.NoProgram{Sentence: why})
	r.Home.FailsHere = true
	return r
}

// describeHome returns the value for Report.Home, and a sentence if the handout was out of date.
func (a *attempt) describeHome() (home *report.Home, note string) {
	run := a.submission.Home
	if run == nil {
		return nil, ""
	}

	home = &report.Home{Muster: run.Muster, Course: run.Course, Runtime: run.Runtime}
	if sum := a.course.PublicSum(); run.Course != sum {
		const format = "Your handout was out of date: submit ran with course %s, and the course is now %s."
		note = fmt.Sprintf(format, run.Course, sum)
	}
	return home, note
}
