package grading

import (
	"context"
	"errors"
	"slices"
	"strings"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// report returns the report of a run.
func (a *attempt) report(results []*levelResult, h help) *report.Report {
	r := a.newReport()
	r.NotRun = a.course.NotRun
	r.Scorecard = score(results)
	a.describeWork(r)
	r.Problems = append(r.Problems, h.problems...)
	r.Examples = h.examples
	r.RandomRequests = countRandomRequests(results)

	for i, level := range results {
		for _, test := range level.reportTests(h) {
			// Tests that do not count are listed in two cases: the user has selected which tests to
			// run, or the program has all points and the test's level is shown.
			if !test.Optional || r.NotRun > 0 || r.Verdict == report.Pass && r.Levels[i].IsShown() {
				r.Tests = append(r.Tests, test)
			}
		}
	}
	if a.target.Start != nil {
		r.Next, r.Lesson = nextStep(r)
	}
	if r.IsFinished() && a.Mode == Practice {
		if level, task := a.levelToOffer(r, results); level != nil {
			r.Optional, r.Lesson = task, level.Lesson
		}
	}
	r.Redefinitions = a.redefinitions(r, results)
	if a.course.IsBuiltIn {
		omitCourseFiles(r)
	}
	return r
}

// omitCourseFiles removes the places of the rules and the tests, for a learner who does not have their files.
func omitCourseFiles(r *report.Report) {
	for _, level := range r.Levels {
		for i := range level.Rules {
			level.Rules[i].File = ""
		}
	}
	for i := range r.Tests {
		r.Tests[i].Place = text.Place{}
	}
}

// newReport returns a report without results, which only says what was graded and how.
func (a *attempt) newReport() *report.Report {
	r := report.New(a.path)
	r.Course, r.IsBuiltInCourse = a.course.Sum, a.course.IsBuiltIn
	r.Exercise = a.course.Exercise
	r.IsPractice = a.Mode == Practice
	if a.Limits.Sandbox != nil {
		r.Sandbox = a.Limits.Sandbox.Description()
	}
	r.Build.OK = a.target.Start != nil
	if built := a.target.Built; built != nil {
		r.Runtime = built.Runtime()
		r.Traceable = trace.CanRun(built.Language)
		r.UsesStarter = built.UsesStarter()
	}
	return r
}

// describeWork adds the facts about the submission to r, such as its language, its size and the files
// that may hold other work. r must have its verdict. describeWork does nothing if no program was found.
func (a *attempt) describeWork(r *report.Report) {
	s := a.submission
	if s == nil || s.Err != nil {
		return
	}

	var others []string
	var onVersions, onOverride, onOwnMain, onDepth string
	if !r.Build.OK {
		onOwnMain = s.OwnMainNote()
	}
	if r.Verdict != report.Pass {
		onOverride, onDepth = s.OverrideNote(), a.upload.DepthNote
		others, onVersions = a.upload.OtherVersions(s, a.course.GradedOps())
		for _, unusable := range a.upload.Unusable {
			others = append(others, unusable.Path)
		}
	}
	r.Home = a.home()
	r.Source = joinSentences(a.upload.Describe(s), a.trials.InWords(), a.handoutNote(),
		onVersions, onOverride, onOwnMain, onDepth)
	r.Graded, r.Folder = s, text.EscapeLine(s.Dir)

	own := s.OwnFiles()
	r.Work = &report.Work{Language: s.Language.String(), Bytes: own.Size(), Fingerprint: own.Fingerprint()}
	r.Work.IsShort = s.Language.IsShort(own)
	r.Work.Programs, r.Work.IsSolution = a.trials, s.IsSolution()

	missing, handedIn := s.MissingHalf()
	r.Work.Missing, r.Work.HandedIn = missing, submission.ShownPath(handedIn)
	for _, name := range s.Binaries() {
		r.Work.Binaries = append(r.Work.Binaries, text.EscapeLine(name))
	}
	others = slices.Concat(others, s.Ignored, a.upload.Unreadable)
	slices.Sort(others)
	for _, name := range slices.Compact(others) {
		r.Work.Ignored = append(r.Work.Ignored, text.EscapeLine(name))
	}
}

// joinSentences returns the sentences that are not "" as one paragraph.
func joinSentences(sentences ...string) string {
	return strings.Join(slices.DeleteFunc(sentences, func(s string) bool { return s == "" }), " ")
}

// reportError handles an error that has ended the grading early. If the student is at fault, as with
// a missing program or a failed build, reportError turns the error into a report. Any other error is
// passed on.
func (a *attempt) reportError(ctx context.Context, err error) (*report.Report, error) {
	if ctx.Err() != nil {
		return nil, ErrInterrupted
	}

	if missing, ok := errors.AsType[*submission.NoProgram](err); ok {
		return a.notGraded(missing), nil
	}

	broken, ok := errors.AsType[*student.Broken](err)
	if !ok {
		return nil, err
	}

	var r *report.Report
	if a.startedAtHome() {
		r = a.failsOnlyHere(ctx, "does not build or start")
	} else {
		r = a.report(newResults(a.course), help{})
		r.Verdict, r.Next = report.Broken, text.Capitalize(broken.Reason)+"."
	}
	r.Build.Output = broken.Output
	r.Build.Errors = broken.Errors
	r.Build.Own = broken.Own
	r.Build.Limit = broken.Limit
	r.Machine = broken.Machine
	return r, nil
}

// notGraded returns the report on an upload that the student must repair before it can have a score.
func (a *attempt) notGraded(why *submission.NoProgram) *report.Report {
	for i := range a.trials {
		a.trials[i].IsBest = false
	}

	r := report.New(a.path)
	r.Course, r.IsBuiltInCourse = a.course.Sum, a.course.IsBuiltIn
	a.describeWork(r)
	r.Source = a.trials.InWords() // Nothing was graded, but another program may have its own reason.
	if a.submission != nil {
		r.Source = joinSentences(r.Source, a.handoutNote(), a.submission.OverrideNote())
	}
	r.Next, r.Machine = why.Sentence, why.Machine
	return r
}

// withoutDoubtfulZero returns r, which may be nil, unless the upload earns nothing and has work that could
// not be read or started. Nobody can defend that 0, so the upload is then not graded. A student who
// practises on a program keeps its report, since no score is recorded.
func (a *attempt) withoutDoubtfulZero(r *report.Report) *report.Report {
	isZero := r != nil && r.Points == 0 && r.NotRun == 0 && (r.Verdict == report.Fail || r.Verdict == report.Broken)
	if !isZero || a.Mode == Practice && a.upload.IsBegun {
		return r
	}

	why, ok := errors.AsType[*submission.NoProgram](a.upload.WhyUnusable(a.SourceOnly))
	if !ok {
		return r
	}
	withheld := a.notGraded(why)
	withheld.Next += " The program in " + r.Folder + " was tried, and earns no points."

	// Only the score is withheld. What is wrong with the program still helps the student.
	if r.Verdict == report.Broken {
		withheld.Next += " It does not build or does not start."
		withheld.Build, withheld.Notes = r.Build, []string{r.Next}
	} else if r.InWrittenCode() != nil {
		withheld.Problems, withheld.Exercise = r.Problems, r.Exercise
		withheld.Traceable, withheld.UsesStarter = r.Traceable, r.UsesStarter
		withheld.Redefinitions = r.Redefinitions
	}
	return withheld
}

func (l *levelResult) reportTests(h help) []report.TestResult {
	var all []report.TestResult
	for _, rule := range l.rules {
		for _, test := range rule.reportTests(h) {
			test.Level = l.ID
			test.Rule = rule.ShownName()
			test.Optional = !rule.Counts
			all = append(all, test)
		}
	}
	return all
}

// reportTests returns the result of each test. A hidden rule gets a single result for all its tests,
// so that it leaks nothing; see ruleResult.score.
func (r *ruleResult) reportTests(h help) []report.TestResult {
	if r.Hidden {
		test := report.TestResult{Kind: course.Scenario, Name: "all tests", Tags: []string{}, Status: report.Failed}
		if r.passed() {
			test.Status = report.Passed
		} else if !r.hasRun() {
			test.Status = report.NotRun
		} else {
			test.Message = text.EscapeLine(r.Hint)
		}
		return []report.TestResult{test}
	}

	var tests []report.TestResult
	for _, test := range r.tests {
		result := test.reportTest()
		if d, ok := h.cases[test]; ok {
			result.Source, result.Case, result.Trace = test.Steps, d.Drawing, d.trace
		}
		if test.status == report.NotRun && r.cutShort {
			result.Message = "not run, because this rule had already failed, and your program was slow"
		} else if test.status == report.NotRun && r.hasRun() {
			result.Message = "not run, because your program crashed or timed out in an earlier test of this rule"
		}
		tests = append(tests, result)
	}
	return tests
}

func (t *testResult) reportTest() report.TestResult {
	return report.TestResult{
		Test:    t.Test,
		Kind:    t.Kind,
		Name:    text.EscapeLine(t.Name),
		Place:   text.Place{File: t.File, Line: t.Line},
		Tags:    append([]string{}, t.Tags...),
		Status:  t.status,
		Message: strings.Join(t.reasons, "\n"),
		FailsAt: t.failsAt,
	}
}

// countRandomRequests counts the requests that random tests have sent, in the visible rules that count
// or pass.
func countRandomRequests(results []*levelResult) int {
	n := 0
	for rule := range visible(results) {
		for _, test := range rule.tests {
			if test.Kind == course.Random && (rule.Counts || rule.passed()) {
				n += test.sent
			}
		}
	}
	return n
}

// nextStep returns a text that tells the student what to do next, and a link to the lesson to read.
// The text quotes no output of the program.
func nextStep(r *report.Report) (next, lesson string) {
	failed := text.Count(r.Total-r.Passed, "test") + " did not pass."
	switch {
	case r.NotRun > 0 && r.Verdict == report.Pass:
		return r.TestsRun() + ". Nothing failed.", ""
	case r.NotRun > 0:
		return r.TestsRun() + ". " + failed, ""
	case len(r.Problems) > 0:
		return r.Announce(), r.Problems[0].Lesson
	case r.Verdict == report.Pass && r.FailsHiddenRule():
		return "Your program earns all points, but a hidden rule without points fails.", ""
	case r.Verdict == report.Pass:
		return "Your program is correct.", ""
	}

	// There are failures but no problems to show, so the failed rules are hidden ones.
	const onlyHidden = " Only your instructor has these scenarios. "
	for _, test := range r.Failures() {
		if test.Message != "" {
			return failed + onlyHidden + "Hint: " + test.Message, explain.Exercise
		}
	}
	return failed + onlyHidden + "Which rule of the exercise have you not tested?", explain.Exercise
}
