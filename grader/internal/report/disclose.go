package report

import (
	"fmt"
	"slices"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// Disclosure is how much of a report to show. A full report in a public place would let others copy
// the expected answers.
type Disclosure string

// The levels of disclosure. Each shows less than the one before.
const (
	// Full shows everything.
	Full Disclosure = "full"

	// Mistakes shows the names of tests and mistakes, but no requests, answers or output.
	Mistakes Disclosure = "mistakes"

	// Counts shows only how many tests of each rule passed.
	Counts Disclosure = "counts"
)

// Set sets d to the level with this name. It returns an error if there is none.
func (d *Disclosure) Set(name string) error {
	if !slices.Contains([]Disclosure{Full, Mistakes, Counts}, Disclosure(name)) {
		return fmt.Errorf("must be %s, %s or %s", Full, Mistakes, Counts)
	}
	*d = Disclosure(name)
	return nil
}

// Disclosed returns a copy of r with only what d allows to be shown, or r itself for Full. The copy
// starts empty, so that a new field of Report stays private until it is added here.
//
// The compiler's output is shown at every level, since the program has received no requests at build
// time. Output of the submission's own build script or program is withheld, because it could reveal
// the requests of an earlier run.
func (r *Report) Disclosed(d Disclosure) *Report {
	if d == Full {
		return r
	}

	out := New(r.Submission)
	out.Source = r.Source
	out.Course = r.Course
	out.IsBuiltInCourse = r.IsBuiltInCourse
	out.Home = r.Home
	out.Folder = r.Folder
	out.Graded = r.Graded
	out.Beside = r.Beside
	out.OtherStarters = r.OtherStarters
	out.Exercise = r.Exercise
	out.IsPractice = r.IsPractice
	out.ShowsHidden = r.ShowsHidden
	out.Scorecard = r.Scorecard
	out.NotRun = r.NotRun
	out.Build.OK = r.Build.OK
	out.Next = r.Next

	note := "Inputs, answers and your program's output are not shown here."
	if d == Mistakes {
		out.Tests = withoutMessages(r.Tests)
		out.Problems = withoutCases(r.Problems)
	} else {
		for _, rule := range r.rules() {
			out.Tests = append(out.Tests, anonymous(rule)...)
		}
		note = "Only numbers are shown here."
	}
	if r.Verdict != Pass {
		out.Notes = []string{note + " Your instructor can see the full report."}
	}

	switch {
	case r.HasRun() && d == Counts:
		out.Next = fmt.Sprintf("%d of %d tests passed.", r.Passed, r.Total)
	case r.HasRun():
	case r.Build.Own && r.Verdict == NotGraded: // Next says why, and quotes no output.
	case r.Build.Own:
		out.Next = "Your program does not build or does not start."
		if d == Mistakes {
			out.Build.Output = r.Build.Limit
		}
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
		tests[i].Trace = nil
	}
	return tests
}

// withoutCases returns copies of the problems that contain only the grader's own text. It drops the
// cases, details and traces, which contain data from the program.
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
			Limit:  p.Limit,
			Lesson: p.Lesson,

			Symptom:    p.Symptom,
			ManyCauses: p.ManyCauses,
			Distinct:   p.Distinct,
		})
	}
	return kept
}

// anonymous returns the tests of one rule with their names replaced by "test 1", "test 2" and so on.
// Passed tests come first, so that the order does not reveal which tests failed.
func anonymous(rule ruleView) []TestResult {
	var numbered []TestResult
	for i, c := range slices.Concat(rule.WithResult(true), rule.WithResult(false)) {
		if c.Status != Passed {
			c.Status = Failed
		}
		numbered = append(numbered, TestResult{
			Kind:     c.Kind,
			Name:     fmt.Sprint("test ", i+1),
			Rule:     c.Rule,
			Level:    c.Level,
			Tags:     []string{},
			Status:   c.Status,
			Optional: c.Optional,
		})
	}
	return numbered
}
