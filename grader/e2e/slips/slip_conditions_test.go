//go:build slips

package grading

import (
	"context"
	"slices"
	"strings"

	"muster/grader/internal/explain/condition"
	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// conditionsOf diagnoses the program again, and returns all conditions that were
// found. Those in the report are among them.
func conditionsOf(ctx context.Context, program *student.Program, s Settings, places []report.Place) []condition.Condition {
	a := newAttempt("", program, testCourse(), s)
	defer a.Close()
	a.ask(ctx)
	d, _ := a.diagnose(ctx, "")
	if op, ok := unnamed(d); ok && len(places) > 0 {
		d = d.WithoutNames(op)
	}
	x := explanation{report.New(""), d, func(group.Question) string { return "" }}
	var all []condition.Condition
	for _, f := range d.Findings {
		all = append(all, x.whenItFails(f)...)
	}
	for _, op := range []group.Op{group.Decode, group.Assign, group.Lead} {
		found, _ := x.unexplained(op)
		all = append(all, found...)
	}
	return all
}

// conditions returns what is said about wrong answers without naming a mistake.
// found is what conditionsOf returns.
func (j judgement) conditions(found []condition.Condition) []statement {
	var said []string
	for _, c := range j.report.Conditions {
		said = append(said, c.Says)
	}
	for _, m := range j.report.Mistakes { // a crash has its condition in the detail
		for _, c := range found {
			if strings.HasPrefix(m.Detail, c.Says) {
				said = append(said, c.Says)
			}
		}
	}
	var out []statement
	for _, says := range said {
		s := statement{witness: "condition", title: says, wrong: "the second time, the grader says something else"}
		if i := slices.IndexFunc(found, func(c condition.Condition) bool { return c.Says == says }); i >= 0 {
			s.wrong = j.falseCondition(found[i])
		}
		out = append(out, s)
	}
	return out
}

// falseCondition returns why a condition is not true of the program, or "".
func (j judgement) falseCondition(c condition.Condition) string {
	for _, e := range j.withoutNamed(c.Smallest) {
		if c.Contradicts(e) {
			return "not here: " + show(e)
		}
	}
	return ""
}

// withoutNamed returns the answers to the op of a wrong answer, without those that
// are wrong because of a mistake that has a name.
func (j judgement) withoutNamed(like *evidence.Case) evidence.Cases {
	named := bestFit(j.idsOf(mistake.Decoder), j.about(mistake.Decoder)).model
	assignor := bestFit(j.idsOf(mistake.Assignor), j.about(mistake.Assignor)).model
	for i, m := range assignor.mistakes {
		named = named.and(m, assignor.variants[i])
	}
	return slices.DeleteFunc(slices.Clone(j.answers), func(e *evidence.Case) bool {
		return e.Question.Op != like.Question.Op || e.Got.Fault != nil && like.Got.Fault == nil || e.Wrong() && named.explains(e)
	})
}
