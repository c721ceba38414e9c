package mistake

import (
	"context"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Stated returns a finding for each mistake of which the program gives any stated wrong answer. All
// of the scenarios must have a WrongAnswer. The Case of a finding is the first scenario that matches,
// as it is written.
func Stated(ctx context.Context, program group.Leader, scenarios []*course.Test) []Finding {
	var findings []Finding
	isFound := map[string]bool{}
	for _, test := range scenarios {
		if isFound[test.Subject] {
			continue
		}
		if c := reproduce(ctx, program, test); c != nil {
			m, _ := ByID(test.Subject) // A mistake of the course's own has no other field than its ID.
			m.ID = test.Subject
			shows := func(c *counterexample.Case) bool { return c.Test == test }
			findings = append(findings, Finding{Mistake: m, Shows: shows, Case: c})
			isFound[m.ID] = true
		}
	}
	return findings
}

// reproduce returns the test's case if the program gives the stated wrong answer, and nil otherwise.
// It repeats the request, since a program that answers at random could give that answer by chance.
func reproduce(ctx context.Context, program group.Leader, test *course.Test) *counterexample.Case {
	var sent counterexample.Cases
	for range beyondChance {
		sent = counterexample.Send(ctx, program, []group.Request{test.Published.Request})
		if len(sent) == 0 || !sent[0].Wrong() || !test.WrongAnswer.Matches(sent[0].Got) {
			return nil
		}
	}
	sent[0].Test, sent[0].IsPublished = test, true
	return sent[0]
}

// GivesWrongAnswer reports whether a variant of the mistake gives the wrong answer that a test states.
// The test then cannot tell this mistake from the one that it is about.
func (m Mistake) GivesWrongAnswer(ctx context.Context, test *course.Test) bool {
	return slices.ContainsFunc(m.Variants, func(knobs reference.Knobs) bool {
		mutant := reference.InRounds{Leader: reference.Leader{Knobs: knobs}}
		return slices.Contains(m.Ops, test.Op) && reproduce(ctx, mutant, test) != nil
	})
}
