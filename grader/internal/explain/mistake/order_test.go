package mistake

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// byNumberAfter returns a program that sorts by the number after a prefix, which is 0 for any other id.
func byNumberAfter(prefix string) gradertest.LeaderFunc {
	number := func(m group.Member) int {
		n, _ := strconv.Atoi(strings.TrimPrefix(m.ID, prefix))
		return n
	}
	return func(req group.Request) group.Answer {
		req.Members = slices.Clone(req.Members)
		slices.SortStableFunc(req.Members, func(a, b group.Member) int { return number(a) - number(b) })
		return mutant(reference.Knobs{ArrivalOrder: true})(req)
	}
}

func TestNumericSortOfOneStyleIsNotTheOrderOfArrival(t *testing.T) {
	for prefix, want := range map[string]string{
		"consumer-": numericOrder,
		"c":         numericOrder,
		"m-":        numericOrder,
		"worker-":   "", // Only the course has this style, which is enough to refute a name.
	} {
		program := byNumberAfter(prefix)
		cases := casesOf(t, program, []group.Request{
			asOp(group.Assign, sharing(2, prefix+"2", prefix+"10")),
			asOp(group.Assign, sharing(3, "carol", "alice", "bob")),
			asOp(group.Assign, sharing(3, "alice", "bob")),
		})
		cases[0].IsPublished = true

		if got := ids(Diagnose(t.Context(), program, group.Assign, cases)); strings.Join(got, " ") != want {
			t.Errorf("%s: named %q", prefix, got)
		}
	}
}

func TestIDsFromAMapAreToBeSorted(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		return mutant(reference.Knobs{ArrivalOrder: true})(shuffledSometimes(random, req))
	})

	found := Diagnose(t.Context(), program, group.Assign, sample(t, program, group.Assign))[0]
	if !strings.Contains(found.Hint, "sort") {
		t.Errorf("%s has the hint %q", found.ID, found.Hint)
	}
}

func TestOrderIsNotNamedWithoutTimeToChallengeIt(t *testing.T) {
	unsorted := mutant(reference.Knobs{ArrivalOrder: true})
	cases := sample(t, unsorted, group.Assign)

	// Only the challenge has the member host-9-consumer-1 before host-10-consumer-1 and a third.
	isChallenge := func(req group.Request) bool {
		return len(req.Members) == 3 && req.Members[0].ID == "host-9-consumer-1"
	}
	if got := ids(Diagnose(t.Context(), outOfTime{unsorted, isChallenge}, group.Assign, cases)); got != nil {
		t.Errorf("named %q", got)
	}
}
