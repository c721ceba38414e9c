package mistake

import (
	"context"
	"maps"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Stated returns a finding for each mistake whose wrong answer the program gives in every scenario
// that states one. All of the scenarios must have a WrongAnswer. The Case of a finding is the first
// scenario of its mistake, as it is written.
func Stated(ctx context.Context, program group.Leader, scenarios []*course.Test) []Finding {
	bySubject := map[string][]*course.Test{}
	for _, test := range scenarios {
		bySubject[test.Subject] = append(bySubject[test.Subject], test)
	}

	var findings []Finding
	for _, id := range slices.Sorted(maps.Keys(bySubject)) {
		cases := reproduce(ctx, program, bySubject[id])
		if cases == nil {
			continue
		}

		m, _ := ByID(id) // A mistake of the course's own has no other field than its ID.
		m.ID = id
		shows := func(c *counterexample.Case) bool { return slices.Contains(bySubject[id], c.Test) }
		findings = append(findings, Finding{Mistake: m, Shows: shows, Case: cases[0]})
	}
	return findings
}

// reproduce returns a case for each test if the program gives the stated wrong answer in all of
// them, and nil otherwise. It repeats the requests, since a program that answers at random could
// give a wrong answer by chance.
func reproduce(ctx context.Context, program group.Leader, tests []*course.Test) counterexample.Cases {
	var cases counterexample.Cases
	for range beyondChance {
		cases = nil
		for _, test := range tests {
			sent := counterexample.Send(ctx, program, []group.Request{test.Published.Request})
			if len(sent) == 0 || !sent[0].Wrong() || !test.WrongAnswer.Matches(sent[0].Got) {
				return nil
			}
			sent[0].Test, sent[0].IsPublished = test, true
			cases = append(cases, sent[0])
		}
	}
	return cases
}

// GivesWrongAnswers reports whether one variant of the mistake gives the stated wrong answer in all
// of the tests for its ops. These tests then cannot tell it from the mistake that they are about.
func (m Mistake) GivesWrongAnswers(ctx context.Context, tests []*course.Test) bool {
	cannotShow := func(t *course.Test) bool { return !slices.Contains(m.Ops, t.Op) }
	tests = slices.DeleteFunc(slices.Clone(tests), cannotShow)

	for _, knobs := range m.Variants {
		mutant := reference.InRounds{Leader: reference.Leader{Knobs: knobs}}
		if len(tests) > 0 && reproduce(ctx, mutant, tests) != nil {
			return true
		}
	}
	return false
}
