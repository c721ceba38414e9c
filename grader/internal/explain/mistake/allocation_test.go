package mistake

import (
	"slices"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

// usedOnce is a program that answers differently once a request has set isUsed, until its process ends.
type usedOnce struct {
	gradertest.LeaderFunc
	isUsed bool
}

func (u *usedOnce) Close() { u.isUsed = false }

func TestHugeAllocation(t *testing.T) {
	outOfMemory := func(fault group.Fault) group.Answer {
		fault.Kind, fault.Cause = group.Exited, group.OutOfMemory
		return group.Answer{Fault: &fault}
	}
	denied, filled := outOfMemory(group.Fault{}), outOfMemory(group.Fault{OverLimit: true})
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
		"loops in Java":    {first: outOfMemory(group.Fault{FullHeap: true}), want: Crash},
		"keeps a position": {first: refusal, later: denied, spoilsAll: true, want: OldValues},
	} {
		program := &usedOnce{}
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

// This decoder loses its place after the first topic, and so allocates for a length that is not -1.
func TestRoomForOneHugeBufferIsNoState(t *testing.T) {
	for name, first := range map[string]group.Answer{
		"an error":   {Refusal: "EOF"},
		"the buffer": {Subscription: &group.Subscription{UserData: make([]byte, 300)}},
	} {
		program := &usedOnce{}
		program.LeaderFunc = func(req group.Request) group.Answer {
			switch answer := correct(req); {
			case answer.Subscription == nil || len(answer.Subscription.Topics) < 2:
				return answer
			case program.isUsed:
				program.Close()
				return group.Answer{Fault: &group.Fault{Kind: group.Exited, Cause: group.OutOfMemory}}
			}
			program.isUsed = true
			return first
		}

		one, two := subscription(0, someData, "", "a"), subscription(0, someData, "", "a", "b")
		cases := casesOf(t, program, []group.Request{one, two, two})
		if got := ids(Diagnose(t.Context(), program, group.Decode, cases)); slices.Contains(got, OldValues) {
			t.Errorf("%s: named %q", name, got)
		}
	}
}

// This draft returns only errors. From its second request on, it reads the count at the wrong position.
func TestStateShowsInAnotherError(t *testing.T) {
	short, long := subscription(0, someData, "", "a"), subscription(0, someData, "", "orders")

	program := &usedOnce{}
	program.LeaderFunc = func(req group.Request) group.Answer {
		switch {
		case !program.isUsed:
			program.isUsed = true
			return group.Answer{Refusal: "not written yet"}
		case len(req.Metadata) == len(short.Metadata):
			return group.Answer{Refusal: "too short"}
		}
		program.Close()
		return group.Answer{Fault: &group.Fault{Kind: group.Exited, Cause: group.OutOfMemory}}
	}

	cases := casesOf(t, program, []group.Request{short, long})
	if got := ids(Diagnose(t.Context(), program, group.Decode, cases)); !slices.Equal(got, []string{OldValues}) {
		t.Errorf("named %q", got)
	}
}
