package grading

import (
	"context"
	"crypto/sha256"
	"fmt"
	"maps"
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
	record := &submission.SubmitRecord{
		Muster: version, Course: c.PublicSum(), Runtime: r.Runtime,
		Files: r.Graded.Checksum, HasStarted: r.Build.OK && r.HasRun(), Requests: passedRequests(c, r),
	}
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			if rule.IsFull() && !rule.Hidden {
				record.Passed = append(record.Passed, submission.RuleName{Level: level.ID, Name: rule.Name})
			}
		}
	}
	return record
}

// passedRequests returns the value for SubmitRecord.Requests. It leaves out a request that is also in a test
// which has got no answer, since the program may have crashed on it.
func passedRequests(c *course.Course, r *report.Report) []string {
	status := map[*course.Test]string{}
	for _, result := range r.Tests {
		status[result.Test] = result.Status
	}

	passed, unanswered := map[string]bool{}, map[string]bool{}
	for rule, test := range c.Tests() {
		if test.Published == nil || !rule.Asks() {
			continue
		}
		switch status[test] {
		case report.Passed:
			passed[checksumOf(test)] = true
		case report.Unanswered:
			unanswered[checksumOf(test)] = true
		}
	}

	maps.DeleteFunc(passed, func(request string, _ bool) bool { return unanswered[request] })
	return slices.Sorted(maps.Keys(passed))
}

// checksumOf identifies the published request of a test by what the program reads.
func checksumOf(test *course.Test) string {
	return fmt.Sprintf("%.6x", sha256.Sum256(student.EncodeRequest(1, test.Published.Request)))
}

// record returns the record of the program, or nil. It counts only for a final score on the whole course.
func (a *attempt) record() *submission.SubmitRecord {
	if a.submission == nil || a.Mode != Final || a.course.NotRun > 0 {
		return nil
	}
	return a.submission.Record
}

// startedAtHome reports whether the program was built and has started in submit. No course has a part in that.
func (a *attempt) startedAtHome() bool { return a.record() != nil && a.record().HasStarted }

// passedAtHome returns the rules with points that the program has passed in submit. A rule that has been
// renamed since is recognised by its published requests.
func (a *attempt) passedAtHome() []*course.Rule {
	var rules []*course.Rule
	for _, level := range a.course.Levels {
		for _, rule := range level.Rules {
			if rule.Asks() && (a.isNamedAtHome(level, rule) || a.isCoveredAtHome(rule)) {
				rules = append(rules, rule)
			}
		}
	}
	return rules
}

func (a *attempt) isNamedAtHome(level *course.Level, rule *course.Rule) bool {
	return slices.Contains(a.record().Passed, submission.RuleName{Level: level.ID, Name: rule.Name})
}

// isCoveredAtHome reports whether the course has changed, and the record has all published requests of a rule.
func (a *attempt) isCoveredAtHome(rule *course.Rule) bool {
	isRandom := func(test *course.Test) bool { return test.Published == nil }
	isMissing := func(test *course.Test) bool { return !slices.Contains(a.record().Requests, checksumOf(test)) }

	published := slices.DeleteFunc(slices.Clone(rule.Tests), isRandom)
	return !a.hasCourseOfHome() && len(published) > 0 && !slices.ContainsFunc(published, isMissing)
}

func (a *attempt) hasCourseOfHome() bool { return a.submission.Record.Course == a.course.PublicSum() }

// pointsOf returns what some rules are worth.
func pointsOf(rules []*course.Rule) int {
	points := 0
	for _, rule := range rules {
		points += rule.Points
	}
	return points
}

// crashOnlyHere returns the first test in which the program crashes on the published request, although it has
// answered that request at home. It returns nil if there is none. Any other request depends on the seed.
// An error that IsDenied counts too, since Go and JavaScript answer so where Python and Java crash.
func (a *attempt) crashOnlyHere(levels []*levelResult) *testResult {
	if a.record() == nil {
		return nil
	}

	for rule := range visible(levels) {
		for _, test := range rule.tests {
			if !test.failed() || !rule.Asks() {
				continue
			}
			last := test.lastAnswer()
			if last.published && (last.HasFault(group.Exited) || last.IsDenied) &&
				a.answeredAtHome(rule.Rule, test.Test) {
				return test
			}
		}
	}
	return nil
}

// answeredAtHome reports whether the published request of a test has passed in submit. A record without
// requests can tell that only for its own course.
func (a *attempt) answeredAtHome(rule *course.Rule, test *course.Test) bool {
	if a.record().HasRequests() {
		return slices.Contains(a.record().Requests, checksumOf(test))
	}
	return a.hasCourseOfHome() && slices.Contains(a.passedAtHome(), rule)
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

	did := "run"
	if points := pointsOf(a.passedAtHome()); points > 0 && a.hasCourseOfHome() {
		did = "earned " + text.Count(points, "point")
	}

	const format = "%s the program has %s, says its record. %s it %s. So it is not graded."
	why := fmt.Sprintf(format, atHome, did, here, how)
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

// handoutNote returns two sentences if submit has run with another course, or else "". The checksums do not
// say which course is the older one.
func (a *attempt) handoutNote() string {
	if a.submission.Record == nil || a.hasCourseOfHome() {
		return ""
	}
	const format = "In submit, the course was %s, and here it is %s. " +
		"Their public rules differ, so the scores may differ too."
	return fmt.Sprintf(format, a.submission.Record.Course, a.course.PublicSum())
}
