package live

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// fakeLeader is the reference as a StudentLeader.
type fakeLeader struct {
	reference.Leader
	notWritten bool
}

func (p fakeLeader) Status(string) Status { return Status{Leads: !p.notWritten} }

func TestVerdicts(t *testing.T) {
	const random = "-0f8fad5b-d9cb-469f-a165-70867728950e"
	req := group.Request{
		Op:     group.Cooperative,
		Topics: []group.Topic{{Name: "t", Partitions: 2}},
		Members: []group.Member{
			{ID: "old" + random, Topics: []string{"t"}, Owned: Partitions{"t": {0, 1}}},
			{ID: "new" + random, Topics: []string{"t"}},
		},
	}
	hasty := reference.Leader{Knobs: reference.Knobs{MovesAtOnce: true}}

	tests := map[Verdict]fakeLeader{
		Correct:  {},
		Wrong:    {Leader: hasty},
		NotAsked: {Leader: hasty, notWritten: true},
	}
	for want, p := range tests {
		d := (&Decider{Program: p}).decide(t.Context(), CooperativeSticky, req)
		differs := want == Wrong

		if d.Verdict != want || strings.Contains(fmt.Sprint(d.Problems), `"old"`) != differs {
			t.Errorf("got %s, %q; want %s", d.Verdict, d.Problems, want)
		}
		if movedAtOnce := len(d.Sent["new"+random]["t"]) > 0; movedAtOnce != differs {
			t.Errorf("%s: the group gets %v", want, d.Sent)
		}
	}
}

// lessonLeader ignores that members are static.
type lessonLeader struct{ fakeLeader }

func (p lessonLeader) Send(_ context.Context, req group.Request) (group.Answer, error) {
	req.Members = slices.Clone(req.Members)
	req.Members[1].InstanceID = nil
	return p.Answer(req), nil
}

func TestOptionalStaticMembers(t *testing.T) {
	req := group.Request{
		Op:     group.RoundRobin,
		Topics: []group.Topic{{Name: "t", Partitions: 12}},
		Members: []group.Member{
			{ID: "a", Topics: []string{"t"}},
			{ID: "z", Topics: []string{"t"}, InstanceID: new("z")},
			{ID: "b", Topics: []string{"t"}},
		},
	}

	for want, knobs := range map[Verdict]reference.Knobs{IgnoresStatic: {}, Wrong: {ArrivalOrder: true}} {
		var p lessonLeader
		p.Knobs = knobs
		if d := (&Decider{Program: p}).decide(t.Context(), RoundRobin, req); d.Verdict != want {
			t.Errorf("got %s, want %s", d.Verdict, want)
		}
	}
}
