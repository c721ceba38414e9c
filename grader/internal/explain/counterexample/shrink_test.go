package counterexample

import (
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// crashingIf returns a program that is correct, except that it crashes on some requests.
func crashingIf(crashes func(group.Request) bool) gradertest.LeaderFunc {
	return func(req group.Request) group.Answer {
		if crashes(req) {
			return group.Answer{Fault: &group.Fault{Kind: group.Exited}}
		}
		return reference.Leader{}.Answer(req)
	}
}

func TestShrinkKeepsOnlyWhatTheCrashNeeds(t *testing.T) {
	program := crashingIf(func(req group.Request) bool {
		return slices.ContainsFunc(req.Topics, func(t group.Topic) bool { return t.Partitions >= 14 })
	})
	large := group.Request{
		Op:     group.Assign,
		Topics: []group.Topic{{Name: "users", Partitions: 3}, {Name: "orders", Partitions: 40}},
		Members: []group.Member{
			{ID: "zoe-7f3a", Topics: []string{"orders", "users", "gone"}},
			{ID: "max-11b0", Topics: []string{"orders"}},
		},
	}

	want := group.Request{
		Op:      group.Assign,
		Topics:  []group.Topic{{Name: "a", Partitions: 14}},
		Members: []group.Member{{ID: "c1", Topics: []string{"a"}}},
	}
	got := Shrink(t.Context(), program, New(large, program(large)), (*Case).Wrong)
	if diff := cmp.Diff(want, got.Request); diff != "" {
		t.Error(diff)
	}
}

func TestShrunkCasesAreTrueAndSmall(t *testing.T) {
	const maxMembers = 3
	program := reference.Leader{NullAsEmpty: true, ArrivalOrder: true, NeverTakesAway: true}

	for _, op := range group.Ops {
		wrong := Send(t.Context(), program, generate.Draw(op, 5, 40)).Wrong()
		if len(wrong) == 0 {
			t.Errorf("%s: there is nothing to shrink", op)
		}

		for _, c := range wrong {
			small := Shrink(t.Context(), program, c, (*Case).Wrong).First
			if reference.Judge(small, program.Answer(small)) == nil || !generate.Fair(small) {
				t.Errorf("the program does not fail on %+v", small)
			}
			if len(small.Members) > maxMembers {
				t.Errorf("not small: %+v", small)
			}
		}
	}
}
