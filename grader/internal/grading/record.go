package grading

import (
	"context"
	"fmt"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// This file compares a final grading with the record that submit has put into the zip. A program
// that worked there can fail here for a reason that the student could not see, such as an older Python or a
// stricter sandbox. The control does not notice that, since the starter still works. So if the program
// no longer builds, or crashes on the very request that it has answered at home, it is not graded. The
// record is only the student's word, and never gives points.

// NewSubmitRecord returns what submit records of a report. version is Muster's.
func NewSubmitRecord(version string, c *course.Course, r *report.Report) *submission.SubmitRecord {
	record := &submission.SubmitRecord{Muster: version, Course: c.PublicSum(), Runtime: r.Runtime}
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			if rule.IsFull() && !rule.Hidden {
				record.Passed = append(record.Passed, submission.RuleName{Level: level.ID, Name: rule.Name})
			}
		}
	}
	return record
}

// passedAtHome returns the rules with points that the program has passed in submit. It returns nil unless
// the score is final, and the whole course is the same as it was there.
func (a *attempt) passedAtHome() []*course.Rule {
	if a.submission == nil || a.submission.Record == nil || a.Mode != Final || a.course.NotRun > 0 {
		return nil
	}
	record := a.submission.Record
	if record.Course != a.course.PublicSum() {
		return nil
	}

	var rules []*course.Rule
	for _, level := range a.course.Levels {
		for _, rule := range level.Rules {
			if rule.Asks() && slices.Contains(record.Passed, submission.RuleName{Level: level.ID, Name: rule.Name}) {
				rules = append(rules, rule)
			}
		}
	}
	return rules
}

// pointsOf returns what some rules are worth.
func pointsOf(rules []*course.Rule) int {
	points := 0
	for _, rule := range rules {
		points += rule.Points
	}
	return points
}

// crashOnlyHere returns the first test in which the program crashes on the published request, although the
// test's rule has passedAtHome. It returns nil if there is none. Any other request depends on the seed.
// An error that IsDenied counts too, since Go and JavaScript answer so where Python and Java crash.
func (a *attempt) crashOnlyHere(levels []*levelResult) *testResult {
	passed := a.passedAtHome()
	for rule := range visible(levels) {
		for _, test := range rule.tests {
			if !test.failed() || !slices.Contains(passed, rule.Rule) {
				continue
			}
			if last := test.lastAnswer(); last.published && (last.HasFault(group.Exited) || last.IsDenied) {
				return test
			}
		}
	}
	return nil
}

// reportCrash returns the report on a program that crashes in the test that crashOnlyHere has found.
func (a *attempt) reportCrash(ctx context.Context, test *testResult) *report.Report {
	r := a.failsOnlyHere(ctx, `crashes in the test "`+text.EscapeLine(test.Name)+`"`)
	r.Build = report.Build{OK: true, Output: test.reportTest().MessageIn(r.Folder), Own: true}
	return r
}

// failsOnlyHere returns the report on a program that has worked at home. how says what it does here. The
// caller must add the error, in Report.Build.
func (a *attempt) failsOnlyHere(ctx context.Context, how string) *report.Report {
	atHome, here := "In submit,", fmt.Sprintf("Here, in the %v sandbox,", a.Limits.Sandbox.Level())
	if runtime := a.submission.Record.Runtime; runtime != "" {
		atHome = fmt.Sprintf("In submit, with %s,", runtime)
		here = fmt.Sprintf("%s with %s,", here, student.Runtime(ctx, a.submission.Language, a.Limits))
	}

	const format = "%s the program has earned %s, says its record. %s it %s. So it has no score yet."
	points := text.Count(pointsOf(a.passedAtHome()), "point")
	why := fmt.Sprintf(format, atHome, points, here, how)
	r := a.notGraded(&submission.NoProgram{Sentence: why})
	r.Home.FailsHere = true
	return r
}

// home returns the value for Report.Home.
func (a *attempt) home() *report.Home {
	record := a.submission.Record
	if record == nil {
		return nil
	}
	return &report.Home{Muster: record.Muster, Course: record.Course, Runtime: record.Runtime}
}

// handoutNote returns a sentence if the record shows that the student's handout was out of date, or else "".
func (a *attempt) handoutNote() string {
	record := a.submission.Record
	if record == nil || record.Course == a.course.PublicSum() {
		return ""
	}
	const format = "Your handout was out of date: submit ran with course %s, and the course is now %s. " +
		"An edit of your own features folder has the same effect."
	return fmt.Sprintf(format, record.Course, a.course.PublicSum())
}
