// Package report holds the result of grading a submission, as one value, and its writers,
// one file for each. A writer shows a Report; it decides nothing and changes nothing.
// Whoever puts text from a submission into a Report escapes it first, with package text.
package report

import (
	"fmt"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// Schema is the version of a Report's JSON. It is raised when a field is renamed or removed, and
// not when one is added.
const Schema = 2

// The verdicts on a submission.
const (
	Pass      = "pass"       // every test that counts passed, so it has all points
	Fail      = "fail"       // some did not
	Broken    = "broken"     // the program could not be built or started: 0 points
	NotGraded = "not-graded" // no program was found, or the grader failed: no score, not even 0
)

// Report is the result of grading one submission.
type Report struct {
	Schema     int    `json:"schema"`
	Submission string `json:"submission"`       // the path as given
	Source     string `json:"source,omitempty"` // what was graded, if not simply that folder
	Course     string `json:"course"`           // see course.Course.Sum
	Work       *Work  `json:"work,omitempty"`   // nil if no program was found
	Build      Build  `json:"build"`
	Scorecard

	// Folder is the program's folder, as a path from the working directory, or "" if there is no
	// program. All places in the student's code are relative to it.
	Folder string `json:"folder,omitempty"`

	// IsPractice says that the student is waiting, and that nobody takes a score from the report.
	// Otherwise it is a final result.
	IsPractice bool `json:"-"`

	// Exercise is the text that a page quotes. It may be nil.
	Exercise course.Exercise `json:"-"`

	// Runtime is what has run the program, such as "Python 3.11.7", or "" if that is not known.
	Runtime string `json:"-"`

	// Follow makes an open page follow the saves of a student. It may be nil.
	Follow *Follow `json:"-"`

	// PageCommand is the command that writes the page again with a trace, or "".
	PageCommand string `json:"-"`

	// InClass says that the report is the instructor's. The student may have seen another score.
	InClass bool `json:"-"`

	// InGradebook is a sentence with the score as the student's platform shows it, or "".
	InGradebook string `json:"-"`

	NotRun   int               `json:"notRun"` // tests left out by --scenario or --tag
	Tests    []TestResult      `json:"tests"`
	Examples []TestResult      `json:"examples,omitempty"` // the student's own; they do not count
	Problems []explain.Problem `json:"problems"`           // in the order in which to fix them
	Notes    []string          `json:"notes"`
	Sandbox  []string          `json:"sandbox"` // what confined the program

	// RandomRequests is how many requests the random tests have sent. The seed is not in a report,
	// because students may get the file.
	RandomRequests int `json:"randomRequests"`

	Next   string `json:"next"`             // what to do next, in a sentence or two
	Lesson string `json:"lesson,omitempty"` // what to read for it

	Traceable   bool `json:"traceable,omitempty"`   // the trace command knows its language
	UsesStarter bool `json:"usesStarter,omitempty"` // so the student does not know the contract
}

// Work describes a program for the instructor. None of it changes the score.
type Work struct {
	Language    string   `json:"language"`
	Bytes       int      `json:"bytes"`              // of the student's own code, without the starter's
	Fingerprint string   `json:"fingerprint"`        // of that code, or ""; see submission.Files.Fingerprint
	Binaries    []string `json:"binaries,omitempty"` // its files that are not text
	Ignored     []string `json:"ignored,omitempty"`  // archives beside it that may hold other work
}

// Build is the result of building the program.
type Build struct {
	OK     bool   `json:"ok"`
	Output string `json:"output"` // of the compiler, or why the program does not start
	Own    bool   `json:"own"`    // the submission's own build script or program printed the output

	// Errors has those parts of Output that are about a line of the submission.
	Errors []student.BuildError `json:"errors,omitempty"`
}

// Scorecard is what an instructor signs. It depends only on the program's answers.
type Scorecard struct {
	Verdict string  `json:"verdict"`
	Score           // of the tests that count
	Levels  []Level `json:"levels"`
}

// Score is how many tests of a rule, a level or a course passed, and what that is worth.
type Score struct {
	Passed int `json:"passed"`
	Total  int `json:"total"`
	Points int `json:"points"`
	Of     int `json:"of"`
}

// IsFull reports whether every test passed.
func (s Score) IsFull() bool { return s.Passed == s.Total }

// Percent returns the share of the points, or of the tests if they are worth nothing.
func (s Score) Percent() int {
	if s.Of > 0 {
		return 100 * s.Points / s.Of
	}
	return 100 * s.Passed / max(1, s.Total)
}

// The states of a level.
const (
	Untouched = "untouched" // nothing is written for it, or its turn has not come
	Begun     = "begun"
	Done      = "done" // every test passed that is no bonus
)

// Level is how far a program is in a level of the course.
type Level struct {
	ID    string `json:"id"`
	Title string `json:"title"`
	State string `json:"state"`
	Score
	Rules []Rule `json:"rules"`

	// StoppedAt is the name of the rule whose timeout has ended the level, or "". That happens only
	// in practice, which writes no JSON.
	StoppedAt string `json:"-"`
}

// IsShown reports whether people see the level: it is worth points, or it is begun.
func (l Level) IsShown() bool { return l.Of > 0 || l.State != Untouched }

// Rule is how far a program is in a rule: a line of the rubric.
type Rule struct {
	Name string `json:"name"`
	File string `json:"file"`
	Score
	Bonus bool `json:"bonus"` // its level can be done without it

	// Hidden says that students do not have the rule. Name then has only its number, and File is empty.
	Hidden bool `json:"hidden,omitempty"`

	// Description says what the rule demands. It is empty for a hidden rule, and may be for others.
	Description string `json:"-"`

	// Skipped says that the rule was not run, because a timeout had ended its level.
	Skipped bool `json:"-"`
}

// The states of a test.
const (
	Passed     = "passed"
	Failed     = "failed"
	Unanswered = "unanswered" // the program crashed, hung or printed too much
	NotRun     = "not run"    // the test's rule or level had ended before its turn
)

// TestResult is the result of one test.
type TestResult struct {
	Kind    course.Kind `json:"kind"`
	Name    string      `json:"name"`
	Rule    string      `json:"rule"`
	Level   string      `json:"level"`
	Place   text.Place  `json:"place,omitzero"` // in the course; zero for a hidden rule
	Tags    []string    `json:"tags"`
	Status  string      `json:"status"`
	Message string      `json:"message"` // what is wrong, one difference a line
	Bonus   bool        `json:"bonus"`   // it does not count

	// FailsAt is the line of the student's code that has crashed or has raised an error, if that is
	// known. Its file is relative to the program's folder.
	FailsAt text.Place `json:"failsAt,omitzero"`

	// Source and Case are there if the test failed in a run of only some tests: the
	// steps of the scenario, and the request with both answers.
	Source string           `json:"source,omitempty"`
	Case   *explain.Drawing `json:"case,omitempty"`
}

// MessageIn returns the Message, and below it a line with FailsAt. folder is the program's folder.
func (t TestResult) MessageIn(folder string) string {
	if !t.FailsAt.IsKnown() {
		return t.Message
	}
	return fmt.Sprintf("%s\nat %v", t.Message, t.FailsAt.In(folder))
}

// New returns a report without a score. Its lists are empty and not nil, so that they are
// never null in JSON.
func New(submission string) *Report {
	return &Report{
		Schema:     Schema,
		Submission: submission,
		Scorecard:  Scorecard{Verdict: NotGraded, Levels: []Level{}},
		Tests:      []TestResult{},
		Problems:   []explain.Problem{},
		Notes:      []string{},
		Sandbox:    []string{},
	}
}

// AfterError returns the report of a submission that is not graded through no fault of the student's.
func AfterError(submission string) *Report {
	r := New(submission)
	r.Next = "The grader ended with an error, which your instructor can see. This does not mean 0 points."
	return r
}

// HasRun reports whether the program was asked anything.
func (r *Report) HasRun() bool { return r.Verdict == Pass || r.Verdict == Fail }

// ToFix returns the things to fix, in order. A part that is not written is one of them in a final
// result, where it has cost points. In practice it is only the next step.
func (r *Report) ToFix() []explain.Problem {
	if r.IsPractice || len(r.Problems) == 0 {
		return r.InWrittenCode()
	}
	return r.Problems
}

// InWrittenCode returns the problems other than parts that are not written, or nil.
func (r *Report) InWrittenCode() []explain.Problem {
	var problems []explain.Problem
	for _, p := range r.Problems {
		if p.Task == "" {
			problems = append(problems, p)
		}
	}
	return problems
}

// needsOnlyMoreCode reports whether there are problems, and each is a part that is not written.
func (r *Report) needsOnlyMoreCode() bool { return len(r.Problems) > 0 && r.InWrittenCode() == nil }

// MistakeIDs returns the ids of the problems that have one, each once and in order. It is never nil.
func (r *Report) MistakeIDs() []string {
	ids := []string{}
	for _, p := range r.Problems {
		if p.ID != "" && !slices.Contains(ids, p.ID) {
			ids = append(ids, p.ID)
		}
	}
	return ids
}

// Failures returns the tests that count and did not pass.
func (r *Report) Failures() []TestResult {
	var failures []TestResult
	for _, c := range r.Tests {
		if c.Status != Passed && !c.Bonus {
			failures = append(failures, c)
		}
	}
	return failures
}

// ruleView is a rule with its tests.
type ruleView struct {
	Rule
	Label string // with the number of its level, since each level has random tests
	State string // see stateOf
	Tests []TestResult
}

// rules returns the rules of which the report has tests.
func (r *Report) rules() []ruleView {
	var views []ruleView
	for i, level := range r.Levels {
		for j, rule := range level.Rules {
			view := ruleView{Rule: rule, Label: fmt.Sprintf("%d.%d %s", i+1, j+1, rule.Name)}
			view.State = r.stateOf(level, rule)
			for _, c := range r.Tests {
				if c.Level == level.ID && c.Rule == rule.Name {
					view.Tests = append(view.Tests, c)
				}
			}
			if view.Tests != nil {
				views = append(views, view)
			}
		}
	}
	return views
}

// WithResult returns the tests that passed, or the others.
func (v ruleView) WithResult(passed bool) []TestResult {
	var tests []TestResult
	for _, c := range v.Tests {
		if (c.Status == Passed) == passed {
			tests = append(tests, c)
		}
	}
	return tests
}

// ruleState is a rule of the level that the student is working on.
type ruleState struct {
	Rule
	State string // see stateOf
	isNow bool
}

// RuleStates returns the rules of the level of the first problem.
func (r *Report) RuleStates() []ruleState {
	var rules []ruleState
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			if r.isCurrent(level) && !rule.Bonus {
				rules = append(rules, ruleState{Rule: rule, State: r.stateOf(level, rule), isNow: r.isNow(level, rule)})
			}
		}
	}
	return rules
}

// stateOf returns "pass", "now", "later" or "fail". In a final result, each rule that has cost points
// fails. Otherwise the rules after that of the first problem are for later: they may well fail only
// because of it.
func (r *Report) stateOf(level Level, rule Rule) string {
	switch {
	case rule.IsFull():
		return "pass"
	case !r.IsPractice && rule.Of > 0:
		return "fail"
	case r.isNow(level, rule):
		return "now"
	case len(r.Problems) > 0 || level.State == Untouched || rule.Bonus:
		return "later"
	}
	return "fail"
}

// isNow reports whether a rule is the one to work on: that of the first problem.
func (r *Report) isNow(level Level, rule Rule) bool {
	return r.isCurrent(level) && rule.Name == r.Problems[0].Rule && !rule.IsFull()
}

func (r *Report) isCurrent(l Level) bool { return len(r.Problems) > 0 && r.Problems[0].Level == l.ID }
