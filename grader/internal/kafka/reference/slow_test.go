//go:build slow

package reference_test

import (
	"slices"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// TestStickyInvariants checks that the reference keeps the invariants, in each round.
func TestStickyInvariants(t *testing.T) {
	for _, op := range []group.Op{group.Sticky, group.Cooperative} {
		all := slices.Concat(generate.Small(op), generate.Sample(op), generate.Draw(op, 1, 2000))
		answers := gradertest.SendAll(t, reference.InRounds{Leader: reference.Leader{}}, all...)
		for i, req := range all {
			if problems := reference.Judge(req, answers[i]); problems != nil {
				t.Fatalf("%+v\n%v\n%s", req, answers[i].Assignment, problems)
			}
		}
	}
}
