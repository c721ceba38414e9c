package reference_test

import (
	"slices"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
)

// TestStickyRules checks that the reference keeps the rules, in each round.
func TestStickyRules(t *testing.T) {
	for _, op := range []group.Op{group.Sticky, group.Cooperative} {
		all := slices.Concat(questions.Small(op), questions.Sample(op), questions.Draw(op, 1, 2000))
		answers, _ := reference.InRounds{Leader: reference.Leader{}}.Ask(t.Context(), all)
		for i, q := range all {
			if problems := reference.Judge(q, answers[i]); problems != nil {
				t.Fatalf("%+v\n%v\n%s", q, answers[i].Assignment, problems)
			}
		}
	}
}
