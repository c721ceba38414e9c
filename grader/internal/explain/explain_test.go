package explain

import (
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// asDrawn returns the group that a reader takes from a picture. It has only the
// subscriptions and generations from the request, since those are words.
func asDrawn(x *Drawing) group.Request {
	sent := x.Origin.Request
	req := group.Request{Op: sent.Op}
	for _, strip := range x.Strips {
		topic := group.Topic{Name: strip.Topic}
		for _, cell := range strip.Cells {
			if cell.Exists {
				topic.Partitions++
			}
		}
		req.Topics = append(req.Topics, topic)
	}

	for i, m := range x.Members {
		member := sent.Members[i]
		member.ID = m.ID
		member.Owned = map[string][]int32{}
		for _, strip := range x.Strips {
			for _, cell := range strip.Cells {
				if cell.Earlier != nil && slices.Contains(cell.Earlier[0], m.Mark) {
					member.Owned[strip.Topic] = append(member.Owned[strip.Topic], cell.Partition)
				}
			}
		}
		req.Members = append(req.Members, member)
	}
	return req
}

func TestProgramFailsOnTheCaseAsItIsDrawn(t *testing.T) {
	for _, test := range []struct {
		op    group.Op
		knobs reference.Knobs
	}{
		{op: group.Assign, knobs: reference.Knobs{ArrivalOrder: true}},
		{op: group.Lead, knobs: reference.Knobs{TopicsOf: reference.FirstArrived}},
		{op: group.RoundRobin, knobs: reference.Knobs{TopicsAsListed: true}},
		{op: group.Sticky, knobs: reference.Knobs{ForgetsOwned: true}},
		{op: group.Cooperative, knobs: reference.Knobs{MovesAtOnce: true}},
	} {
		program := reference.Leader{Knobs: test.knobs}
		wrong := counterexample.Send(t.Context(), program, generate.Draw(test.op, 3, 40)).Wrong()
		if len(wrong) == 0 {
			t.Errorf("%s: no answer is wrong", test.op)
		}

		for _, c := range wrong {
			x := NewDrawing(counterexample.Shrink(t.Context(), program, c, (*counterexample.Case).Wrong))
			if req := asDrawn(x); reference.Judge(req, program.Answer(req)) == nil {
				t.Errorf("the program is right about the picture of %s", x.Request)
			}
			if !slices.ContainsFunc(x.Strips, Strip.hasWrongCell) {
				t.Errorf("nothing is marked in the picture of %s", x.Request)
			}
		}
	}
}

func TestWorkedAnswer(t *testing.T) {
	req := group.Request{
		Op:     group.Assign,
		Topics: []group.Topic{{Name: "b", Partitions: 1}, {Name: "a", Partitions: 3}},
		Members: []group.Member{
			{ID: "c2", Topics: []string{"a"}},
			{ID: "c10", Topics: []string{"a", "a"}},
			{ID: "c3", Topics: []string{"x"}},
		},
	}
	want := []string{
		"Sort the members by id, as text, one character at a time: c10, c2, c3.",
		"Nobody subscribes to topic b, so skip it.",
		"Topic a has 3 partitions and 2 subscribers: c10, c2. Each gets 3 / 2 = 1.",
		"That leaves 1. The first members get one more each: c10.",
		"Hand them out in this order, from partition 0: c10 gets 0 1; c2 gets 2.",
		"Nobody gets anything of a topic that is not in the list: x.",
		"A member without partitions is still in the answer, with an empty entry: c3.",
	}
	if diff := cmp.Diff(want, WorkedAnswer(req)); diff != "" {
		t.Error(diff)
	}
}

func TestEveryRequestCanBeWorkedOut(t *testing.T) {
	for _, op := range group.Ops {
		for _, req := range generate.Draw(op, 1, 100) {
			if steps := WorkedAnswer(req); len(steps) == 0 || strings.Contains(strings.Join(steps, ""), "%!") {
				t.Fatalf("%+v: %q", req, steps)
			}
		}
	}
}

// Without quotes, a reader could not tell these topics apart.
func TestNameWithASpaceAtItsEndHasQuotes(t *testing.T) {
	member := group.Member{ID: "c1", Topics: []string{"a", "a "}}
	req := group.Request{Op: group.Assign, Members: []group.Member{member}}

	drawing := NewDrawing(counterexample.New(req, group.Answer{Assignment: group.Assignment{}}))
	if got := drawing.Members[0].About; got != `subscribes to topics a, "a "` {
		t.Errorf("c1 %s", got)
	}
}
