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
	for _, strategy := range []group.Op{group.Sticky, group.Cooperative} {
		small := map[group.Op]func() []group.Question{group.Sticky: questions.SmallSticky, group.Cooperative: questions.SmallCooperative}[strategy]()
		rounds := [4]int{}
		for _, q := range slices.Concat(small, questions.RandomFor(strategy, 1, 2000)) { // make kafka asks many more
			n := 1
			for more := true; more; n++ {
				a := reference.Leader{}.Answer(q)
				if rule, says := reference.BrokenRule(q, a); rule != reference.NoRule {
					t.Fatalf("%+v\n%v\n%s", q, a.Assignment, says)
				}
				q, more = reference.NextRound(q, a)
			}
			rounds[n-1]++
		}
		t.Logf("%s: %d small groups, %v groups by rounds", strategy, len(small), rounds)
	}
}
