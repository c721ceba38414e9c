package mistake

import (
	"slices"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

// usedByNull is a program whose process is changed by its first null user data.
type usedByNull struct {
	gradertest.LeaderFunc
	isUsed bool
}

func (u *usedByNull) Close() { u.isUsed = false }

func TestHugeAllocation(t *testing.T) {
	outOfMemory := func(quote string, overLimit bool) group.Answer {
		fault := group.Fault{Kind: group.Exited, Cause: group.OutOfMemory, Quote: quote, OverLimit: overLimit}
		return group.Answer{Fault: &fault}
	}
	denied, filled := outOfMemory("MemoryError", false), outOfMemory("", true)
	refusal := group.Answer{Refusal: "EOF"}

	for name, c := range map[string]struct {
		first, later group.Answer // These are the answers of one process to null user data.
		spoilsAll    bool         // If spoilsAll is set, all other requests get the later answer too.
		want         string
	}{
		"never fits":       {first: denied, want: "unsigned-lengths"},
		"fits once":        {first: refusal, later: denied, want: "unsigned-lengths"},
		"is cleared":       {first: refusal, later: filled, want: "unsigned-lengths"},
		"only refuses":     {first: refusal, later: refusal, want: "null-user-data-refused"},
		"loops":            {first: filled, want: Crash},
		"loops in Java":    {first: outOfMemory("OutOfMemoryError: Java heap space", false), want: Crash},
		"keeps a position": {first: refusal, later: denied, spoilsAll: true, want: OldValues},
	} {
		program := &usedByNull{}
		program.LeaderFunc = func(req group.Request) group.Answer {
			answer := correct(req)
			isNull := answer.Subscription != nil && answer.Subscription.UserData == nil
			if program.isUsed && (isNull || c.spoilsAll) {
				answer = c.later
			} else if isNull {
				answer, program.isUsed = c.first, true
			}

			if answer.IsLost() {
				program.Close()
			}
			return answer
		}

		cases := sample(t, program, group.Decode)
		program.Close()
		if got := ids(Diagnose(t.Context(), program, group.Decode, cases)); !slices.Equal(got, []string{c.want}) {
			t.Errorf("%s: named %q, want %s", name, got, c.want)
		}
	}
}
