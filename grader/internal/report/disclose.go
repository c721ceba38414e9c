package report

import (
	"fmt"
	"slices"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// Disclosure is how much of a report to show. Where everybody can read a report,
// they could copy the answers from it.
type Disclosure string

// The levels of disclosure. Each shows less than the one before.
const (
	Full     Disclosure = "full"     // everything
	Mistakes Disclosure = "mistakes" // names of tests and mistakes, but no requests, answers or output
	Counts   Disclosure = "counts"   // only how many tests of each rule passed
)

// Set sets d to the level with this name. It returns an error if there is none.
func (d *Disclosure) Set(name string) error {
	if !slices.Contains([]Disclosure{Full, Mistakes, Counts}, Disclosure(name)) {
		return fmt.Errorf("must be %s, %s or %s", Full, Mistakes, Counts)
	}
	*d = Disclosure(name)
	return nil
}

// Disclosed returns a report with only what d allows to show of r. It starts
// empty, so that a field that is added to Report stays private until it is added
// here. It also leaves out how many answers a mistake explains: a program could use
// that number to pass on what it was asked.
//
// The compiler's output is shown at every level: the program had not been asked
// anything yet. The output of the submission's own code is not, because
// that could print what an earlier run was asked.
func (r *Report) Disclosed(d Disclosure) *Report {
	if d == Full {
		return r
	}

	out := New(r.Submission)
	out.Source = r.Source
	out.Course = r.Course
	out.Folder = r.Folder
	out.Exercise = r.Exercise
	out.IsPractice = r.IsPractice
	out.Scorecard = r.Scorecard
	out.NotRun = r.NotRun
	out.Build.OK = r.Build.OK
	out.Next = r.Next

	note := "Inputs, answers and your program's output are not shown here."
	if d == Mistakes {
		out.Tests = withoutMessages(r.Tests)
		out.Problems = withoutCases(r.Problems)
	} else {
		out.Tests = withoutNames(r.rules())
		note = "Only numbers are shown here."
	}
	if r.Verdict != Pass {
		out.Notes = []string{note + " Your instructor can see the full report."}
	}

	switch {
	case r.HasRun() && d == Counts:
		out.Next = fmt.Sprintf("%d of %d tests passed.", r.Passed, r.Total)
	case r.HasRun():
	case r.Build.Own:
		out.Next = "Your program does not build or does not start."
	default:
		out.Build = r.Build
	}
	return out
}

func withoutMessages(tests []TestResult) []TestResult {
	tests = slices.Clone(tests)
	for i := range tests {
		tests[i].Message = ""
		tests[i].FailsAt = text.Place{}
		tests[i].Source = ""
		tests[i].Case = nil
	}
	return tests
}

// withoutCases keeps only the words that the grader has chosen.
func withoutCases(problems []explain.Problem) []explain.Problem {
	kept := []explain.Problem{}
	for _, p := range problems {
		kept = append(kept, explain.Problem{
			Level:  p.Level,
			Rule:   p.Rule,
			ID:     p.ID,
			Task:   p.Task,
			Title:  p.Title,
			What:   p.What,
			Hint:   p.Hint,
			Lesson: p.Lesson,

			Symptom:  p.Symptom,
			Distinct: p.Distinct,
		})
	}
	return kept
}

func withoutNames(rules []ruleView) []TestResult {
	tests := []TestResult{}
	for _, rule := range rules {
		tests = append(tests, anonymous(rule.Tests)...)
	}
	return tests
}

// anonymous returns numbered tests in place of those of one rule. Those that passed come
// first, so that the order does not show which failed.
func anonymous(tests []TestResult) []TestResult {
	rule := ruleView{Tests: tests}

	var numbered []TestResult
	for i, c := range slices.Concat(rule.WithResult(true), rule.WithResult(false)) {
		if c.Status != Passed {
			c.Status = Failed
		}
		numbered = append(numbered, TestResult{
			Kind:   c.Kind,
			Name:   fmt.Sprint("test ", i+1),
			Rule:   c.Rule,
			Level:  c.Level,
			Tags:   []string{},
			Status: c.Status,
			Bonus:  c.Bonus,
		})
	}
	return numbered
}
