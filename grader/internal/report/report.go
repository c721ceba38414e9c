// Package report defines Report, the result of grading a submission, and has a writer for each output
// format. A writer only displays a Report, and never changes it. Code that puts text from a
// submission into a Report must first escape the text with package text.
package report

import (
	"fmt"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// Schema is the version of a Report's JSON. It is raised when a field is renamed or removed, and
// not when one is added.
const Schema = 4

// The verdicts on a submission.
const (
	Pass      = "pass"       // Every test that counts passed, so the submission has all points.
	Fail      = "fail"       // At least one test that counts did not pass.
	Broken    = "broken"     // The program could not be built or started, and gets 0 points.
	NotGraded = "not-graded" // No program was found, or the grader failed. There is no score, not even 0.

	// SetByHand takes the place of NotGraded in the outputs of a class, once a person has decided the score.
	SetByHand = "set"
)

// Report is the result of grading one submission.
type Report struct {
	Schema int `json:"schema"`

	// Version is Muster's version.
	Version string `json:"version,omitempty"`

	// Seed is the seed of the random tests. It may be secret, so only the grade command's JSON has it.
	Seed *uint64 `json:"seed,omitempty"`

	// Submission is the path of the submission, as the user gave it.
	Submission string `json:"submission"`

	// Source says what was graded and what was not, if that is not simply the folder Submission.
	Source string `json:"source,omitempty"`

	// Course is the checksum of the course, from course.Course.Sum.
	Course string `json:"course"`

	// IsBuiltInCourse is true if the course is the one in the grader, and not a folder.
	IsBuiltInCourse bool `json:"builtInCourse,omitempty"`

	// Work describes the submitted program. It is nil if no program was found.
	Work *Work `json:"work,omitempty"`

	// Home describes the student's own run of submit. It is nil if the upload has no record of one.
	Home *Home `json:"home,omitempty"`

	Build Build `json:"build"`
	Scorecard

	// Folder is the program's folder, as a path from the working directory, or "" if there is no
	// program. All places in the student's code are relative to it.
	Folder string `json:"folder,omitempty"`

	// Graded is the source of the program in Folder. It is nil in a report that was read from a file.
	Graded *submission.Submission `json:"-"`

	// Beside lists the folders with work that lie beside a student's starter folders, and were not run.
	Beside []string `json:"-"`

	// OtherStarters lists the student's other starter folders with work, which were not run.
	OtherStarters []string `json:"-"`

	// Machine is a sentence about the grading machine that may explain why the program does not run, or
	// "". It can contain that machine's paths, so it is only for whoever runs the grader: it is shown in
	// the terminal and to the instructor, and never in a student's page or note.
	Machine string `json:"machine,omitempty"`

	// IsPractice is true if the report is only feedback for a practising student, and its score is
	// not recorded. Otherwise the report is a final result.
	IsPractice bool `json:"-"`

	// Exercise is the text of the exercise, which the HTML page quotes. It may be nil.
	Exercise course.Exercise `json:"-"`

	// Runtime names the runtime that ran the program, such as "Python 3.11.7", or is "" if unknown.
	Runtime string `json:"-"`

	// Follow, if not nil, makes the HTML page reload itself when a newer report is saved.
	Follow *Follow `json:"-"`

	// Invocation lets the HTML page suggest commands. It is nil unless the page is for the student who
	// has started the grader.
	Invocation *text.Invocation `json:"-"`

	// ShowsHidden is true if the instructor has asked to see the hidden rules. Such a report is saved
	// only in files that the instructor names.
	ShowsHidden bool `json:"-"`

	// InClass is true if the report comes from the instructor's run over a class. The student's own
	// runs may have shown a different score.
	InClass bool `json:"-"`

	// InGradebook is a sentence with the score as the student's platform shows it, or "".
	InGradebook string `json:"-"`

	// GradebookDiffers is true if InGradebook has another score or scale than Points and Of.
	GradebookDiffers bool `json:"-"`

	// Adjustments has sentences on how the instructor has adjusted the score, or is nil.
	Adjustments []string `json:"-"`

	// NotRun counts the tests that --scenario or --tag has left out.
	NotRun int `json:"notRun"`

	Tests []TestResult `json:"tests"`

	// Examples has the results of the student's own examples, which do not affect the score.
	Examples []TestResult `json:"examples,omitempty"`

	// Problems are in the order in which the student should fix them. A report that is NotGraded has
	// problems if its program has run, and its 0 is withheld.
	Problems []explain.Problem `json:"problems"`

	// Redefinitions has the functions that are defined more than once, if they may be why the student is
	// stuck. The one that is closest to the student's next step comes first.
	Redefinitions []submission.Redefinition `json:"redefinitions,omitempty"`

	Notes   []string `json:"notes"`
	Sandbox []string `json:"sandbox"` // Sandbox lists the measures that confined the program.

	// RandomRequests is how many requests the random tests sent.
	RandomRequests int `json:"randomRequests"`

	Next   string `json:"next"`             // Next says what to do next, in a sentence or two.
	Lesson string `json:"lesson,omitempty"` // Lesson links to the text to read for that step.

	// Optional is a task beyond the score, such as "write AssignSticky in strategies.go", or "". Only a
	// finished program in practice mode has one, and Lesson then belongs to it.
	Optional string `json:"-"`

	// Traceable is true if the grader can record a trace in the program's language.
	Traceable bool `json:"traceable,omitempty"`

	// UsesStarter is true if a starter's code reads the requests and writes the answers. The student
	// then does not need to know their JSON form.
	UsesStarter bool `json:"usesStarter,omitempty"`
}

// Work describes a program for the instructor. None of it changes the score.
type Work struct {
	Language string `json:"language"`

	// Bytes is the size of the student's own code, without the starter's.
	Bytes int `json:"bytes"`

	// IsShort is true if that code is too short for an equal Fingerprint to suggest a copy.
	IsShort bool `json:"short,omitempty"`

	// Fingerprint is a checksum for finding copies, or "". See submission.Files.Fingerprint.
	Fingerprint string `json:"fingerprint"`

	// IsSolution is true if the decoder and the range assignor are those of the course's own solution.
	IsSolution bool `json:"solution,omitempty"`

	// Binaries lists the program's files that are not text.
	Binaries []string `json:"binaries,omitempty"`

	// Ignored lists the files that may hold work which the score does not include.
	Ignored []string `json:"ignored,omitempty"`

	// Missing names the file of the decoder or of the range assignor, if the program has only the other.
	// HandedIn is then the path of that other file.
	Missing  string `json:"missing,omitempty"`
	HandedIn string `json:"handedIn,omitempty"`

	// Programs lists all programs of the upload, if it has several.
	Programs Trials `json:"programs,omitempty"`
}

// Home is what an upload says about the run of submit that has made it. It is the student's word.
type Home struct {
	Muster  string `json:"muster"`  // Muster is the version of the student's grader.
	Course  string `json:"course"`  // Course is the checksum of the handout's course.
	Runtime string `json:"runtime"` // Runtime is like Report.Runtime.

	// FailsHere is true if the report is NotGraded because the program has worked there, but not here.
	// Build.Output then has the error.
	FailsHere bool `json:"failsHere,omitempty"`
}

// Build is the result of building the program.
type Build struct {
	OK bool `json:"ok"`

	// Output is the compiler's output, or the reason why the program does not start.
	Output string `json:"output"`

	// Own is true if the submission's own build script or program printed Output.
	Own bool `json:"own"`

	// Limit is the sentence of Output that states a limit which the program has met at its start, or "".
	Limit string `json:"limit,omitempty"`

	// Errors has those parts of Output that are about a line of the submission.
	Errors []student.BuildError `json:"errors,omitempty"`
}

// A Scorecard is the part of a report that determines the grade. It depends only on the program's
// answers.
type Scorecard struct {
	Verdict string  `json:"verdict"`
	Score           // Score covers only the tests that count.
	Levels  []Level `json:"levels"`
}

// A Score counts the tests passed and the points earned in a rule, a level or a whole course.
type Score struct {
	Passed int `json:"passed"`
	Total  int `json:"total"`
	Points int `json:"points"`
	Of     int `json:"of"`
}

// IsFull reports whether every test passed.
func (s Score) IsFull() bool { return s.Passed == s.Total }

// Percent returns the percentage of points earned, rounded down. If no points can be earned, it
// returns the percentage of tests passed.
func (s Score) Percent() int {
	if s.Of > 0 {
		return 100 * s.Points / s.Of
	}
	return 100 * s.Passed / max(1, s.Total)
}

// The states of a level.
const (
	Untouched = "untouched" // The level has no code yet, or the student has not reached it.
	Begun     = "begun"
	Done      = "done" // All tests passed.
)

// A Level is a program's result in one level of the course.
type Level struct {
	// Number is the level's position in the whole course, from 1, even if only some tests were run.
	Number int `json:"number"`

	ID    string `json:"id"`
	Title string `json:"title"`
	State string `json:"state"`
	Score
	Rules []Rule `json:"rules"`

	// StoppedAt is the name of the rule in which a timeout or another limit ended the level, or "". That
	// happens only in practice mode, which writes no JSON.
	StoppedAt string `json:"-"`
}

// IsShown reports whether reports display the level: it must be worth points, or have been begun.
func (l Level) IsShown() bool { return l.Of > 0 || l.State != Untouched }

// A Rule is a program's result in one rule of the course. It is a line of the rubric.
type Rule struct {
	// Number is the rule's position in its whole level, from 1.
	Number int `json:"number"`

	Name string `json:"name"`
	File string `json:"file"`
	Score

	// StoppedBy is Crash or Timeout if one of these has ended the rule. NotRun counts the tests that
	// were never reached. A hidden rule has neither.
	StoppedBy string `json:"stoppedBy,omitempty"`
	NotRun    int    `json:"notRun,omitempty"`

	// Limit is set if that crash or timeout is of a kind that ends a level; see Level.StoppedAt.
	Limit Limit `json:"-"`

	// Hidden is true if the rule is kept secret from students. Name then contains only the rule's
	// number, and File is empty.
	Hidden bool `json:"hidden,omitempty"`

	// Description says what the rule requires. It is optional, and always empty for a hidden rule.
	Description string `json:"-"`

	// Skipped says that the rule was not run, because its level had ended; see Level.StoppedAt.
	Skipped bool `json:"-"`
}

// These faults end a rule.
const (
	Crash   = "crash"
	Timeout = "timeout"
)

// A Limit is a kind of limit that a program has reached.
type Limit int

// These limits, apart from NoLimit, end a level in practice.
const (
	NoLimit Limit = iota
	TimeLimit
	MemoryLimit
	FileOrThreadLimit
)

// IsCutShort reports whether the rule has stopped at a fault, or has tests that were not run.
func (r Rule) IsCutShort() bool { return r.StoppedBy != "" || r.NotRun > 0 }

// TestsInWords says how many of the rule's tests pass. It does not count a test that never ran as one
// that fails.
func (r Rule) TestsInWords() string {
	if !r.IsCutShort() {
		return fmt.Sprintf("%d of %d tests passed", r.Passed, r.Total)
	}

	counts := fmt.Sprintf("%d passed, %d failed, %d not run", r.Passed, r.Total-r.Passed-r.NotRun, r.NotRun)
	if r.StoppedBy != "" {
		return "stopped at a " + r.StoppedBy + ": " + counts
	}
	return counts
}

// The states of a test.
const (
	Passed     = "passed"
	Failed     = "failed"
	Unanswered = "unanswered" // The program crashed, hung or printed too much.
	NotRun     = "not run"    // The test's rule or level was stopped before the test was reached.
)

// TestResult is the result of one test.
type TestResult struct {
	// Test is the course's test. It is nil for a hidden rule, and in a stored report.
	Test *course.Test `json:"-"`

	Kind  course.Kind `json:"kind"`
	Name  string      `json:"name"`
	Rule  string      `json:"rule"`
	Level string      `json:"level"`

	// Place is where the course defines the test. It is zero for a hidden rule.
	Place text.Place `json:"place,omitzero"`

	Tags    []string `json:"tags"`
	Status  string   `json:"status"`
	Message string   `json:"message"` // Message says what is wrong, with one difference on each line.

	// Optional is true if the test does not count.
	Optional bool `json:"optional"`

	// FailsAt is the line of the student's code that has crashed or has raised an error, if that is
	// known. Its file is relative to the program's folder.
	FailsAt text.Place `json:"failsAt,omitzero"`

	// Source has the steps of the scenario, and Case has the request with both answers. They are set
	// only if the user has selected some of the tests: for each that fails, or for the only one.
	Source string           `json:"source,omitempty"`
	Case   *explain.Drawing `json:"case,omitempty"`

	// Trace shows what the program does for Case. Only the first such test can have one.
	Trace *trace.Trace `json:"-"`
}

// MessageIn returns Message, followed by a line that gives FailsAt if it is known. folder is the
// program's folder, and is prepended to the file name.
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

// AfterError returns the report for a submission that could not be graded because the grader failed.
func AfterError(submission string) *Report {
	r := New(submission)
	r.Next = "The grader ended with an error, which your instructor can see. This does not mean 0 points."
	return r
}

// AfterSet returns the report for a submission that was not graded, and whose score a person has decided.
// It leaves out what the student would have had to do to get a score. Its headline also holds if the gradebook
// does not take that score, as for a student who is excused.
func AfterSet(notGraded *Report) *Report {
	r := New(notGraded.Submission)
	r.Work, r.Folder = notGraded.Work, notGraded.Folder
	r.Verdict, r.Next = SetByHand, "Your instructor has decided your result."
	return r
}

// HasRun reports whether the program was built and tested, and the report has the results.
func (r *Report) HasRun() bool { return r.Verdict == Pass || r.Verdict == Fail }

// FailsHiddenRule reports whether the program has run, and fails a hidden rule of a level that is shown.
func (r *Report) FailsHiddenRule() bool {
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			if r.HasRun() && level.IsShown() && rule.Hidden && !rule.IsFull() {
				return true
			}
		}
	}
	return false
}

// IsFinished reports whether the program passes the whole course, and has no problem in an optional
// level that the student has begun.
func (r *Report) IsFinished() bool { return r.Verdict == Pass && r.NotRun == 0 && len(r.Problems) == 0 }

// ToFix returns the problems to fix, in order. A final result includes the parts that are not written
// yet, since they cost points. Practice mode omits them, since they are just the student's next step.
func (r *Report) ToFix() []explain.Problem {
	if r.IsPractice || len(r.Problems) == 0 {
		return r.InWrittenCode()
	}
	return r.Problems
}

// InWrittenCode returns the problems in code that the student has written, omitting the parts that
// are not written yet. It returns nil if there are none.
func (r *Report) InWrittenCode() []explain.Problem {
	var problems []explain.Problem
	for _, p := range r.Problems {
		if p.Task == "" {
			problems = append(problems, p)
		}
	}
	return problems
}

// needsOnlyMoreCode reports whether there are problems and all of them are unwritten parts.
func (r *Report) needsOnlyMoreCode() bool { return len(r.Problems) > 0 && r.InWrittenCode() == nil }

// MistakeIDs returns the distinct, non-empty ids of the problems, in order. The result is never nil.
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
		if c.Status != Passed && !c.Optional {
			failures = append(failures, c)
		}
	}
	return failures
}

// ruleView is a rule with its tests.
type ruleView struct {
	Rule
	Label string // Label is the numbered name, such as "2.1 Name", since names can repeat across levels.
	State string // State is the result of stateOf.
	Tests []TestResult

	// isWritten is true if the program has code for the rule's level. Without such code, the rule
	// fails regardless of its requests.
	isWritten bool
}

// rules returns a view of each rule that has at least one test in the report.
func (r *Report) rules() []ruleView {
	var views []ruleView
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			view := ruleView{Rule: rule, Label: fmt.Sprintf("%d.%d %s", level.Number, rule.Number, rule.Name)}
			view.State = r.stateOf(level, rule)
			view.isWritten = level.State != Untouched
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

// isOptional reports whether the rule does not count. Its tests all agree on that.
func (v ruleView) isOptional() bool { return v.Tests[0].Optional }

// WithResult returns the tests that passed if passed is true, and all other tests otherwise.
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
	State string // State is the result of stateOf.
	isNow bool
}

// RuleStates returns the rules of the current level, which is the level of the first problem.
func (r *Report) RuleStates() []ruleState {
	var rules []ruleState
	for _, level := range r.Levels {
		for _, rule := range level.Rules {
			if r.isCurrent(level) {
				rules = append(rules, ruleState{Rule: rule, State: r.stateOf(level, rule), isNow: r.isNow(level, rule)})
			}
		}
	}
	return rules
}

// stateOf returns "pass", "now", "later" or "fail". In a final result, each rule that has cost points
// is "fail". Otherwise the rule of the first problem is "now", and the other failing rules are
// "later", since they may fail only because of that problem.
func (r *Report) stateOf(level Level, rule Rule) string {
	switch {
	case rule.IsFull():
		return "pass"
	case !r.IsPractice && rule.Of > 0:
		return "fail"
	case r.isNow(level, rule):
		return "now"
	case len(r.Problems) > 0 || level.State == Untouched:
		return "later"
	}
	return "fail"
}

// isNow reports whether a rule is the one to work on, which is the rule of the first problem.
func (r *Report) isNow(level Level, rule Rule) bool {
	return r.isCurrent(level) && rule.Name == r.Problems[0].Rule && !rule.IsFull()
}

func (r *Report) isCurrent(l Level) bool { return len(r.Problems) > 0 && r.Problems[0].Level == l.ID }
