package report

import (
	"fmt"
	"slices"
)

// Disclosure is how much of a report to show. Where everybody can read a report,
// they could copy the answers from it.
type Disclosure string

// The levels of disclosure. Each shows less than the one before.
const (
	Full     Disclosure = "full"     // everything
	Mistakes Disclosure = "mistakes" // the checks and the mistakes by name, but no questions, answers or output of the program
	Counts   Disclosure = "counts"   // only how many checks of each rule passed, and how many mistakes there are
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
// anything yet. The output of the submission's own build script is not, because
// the script could print what an earlier run was asked.
func (r *Report) Disclosed(d Disclosure) *Report {
	if d == Full {
		return r
	}
	out := New(r.Submission)
	out.Levels = r.Levels
	out.Verdict, out.Passed, out.Total, out.Build.OK = r.Verdict, r.Passed, r.Total, r.Build.OK
	note := "Only numbers are shown here. Your instructor can see the full report."
	if d == Mistakes {
		for _, c := range r.Checks {
			c.Message, c.Source, c.Case = "", "", nil
			out.Checks = append(out.Checks, c)
		}
		for _, m := range r.Mistakes {
			m.Detail, m.Explains, m.Of, m.Case = "", 0, 0, nil
			out.Mistakes = append(out.Mistakes, m)
		}
		for _, c := range r.Conditions {
			c.Explains, c.Of, c.Case = 0, 0, nil
			out.Conditions = append(out.Conditions, c)
		}
		out.Searched = r.Searched
		out.Searched.Seed = 0
		note = "Questions, answers and your program's output are not shown here. Your instructor can see the full report."
	} else {
		out.Checks = withoutNames(r.rules())
		for _, m := range r.problems() {
			if r.level(m.Level).Of > 0 {
				out.Withheld++
			}
		}
	}
	out.Next = out.Advice()
	switch {
	case r.Verdict == Broken && !r.Build.OK && !r.Build.Own:
		out.Build.Output, out.Next = r.Build.Output, r.Next
	case r.Verdict != Pass:
		out.Notes = []string{note}
	}
	return out
}

// withoutNames returns numbered checks for each rule. Those that passed come
// first, so that the order does not show which failed.
func withoutNames(rules []rule) []Check {
	out := []Check{}
	for _, rule := range rules {
		for i, c := range slices.Concat(rule.Kept, rule.Missed) {
			if c.Status != Passed {
				c.Status = Failed
			}
			out = append(out, Check{Kind: c.Kind, Name: fmt.Sprintf("check %d", i+1), Rule: c.Rule, Level: c.Level, Tags: []string{}, Status: c.Status, Bonus: c.Bonus})
		}
	}
	return out
}
