package generate

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"

	"github.com/google/go-cmp/cmp"
)

func TestSample(t *testing.T) {
	for _, op := range group.Ops {
		sample := Sample(op)
		t.Logf("%s: %d requests", op, len(sample))
		if len(sample) < 500 || len(sample) > 1000 {
			t.Errorf("%s: got %d requests, want 500 to 1000", op, len(sample))
		}

		again := Sample(op)
		seen := map[string]bool{}
		for i, req := range sample {
			text := fmt.Sprint(req)
			if req.Op != op || !Fair(req) || seen[text] || text != fmt.Sprint(again[i]) {
				t.Fatalf("%s: not fair, there twice, or not always there: %+v", op, req)
			}
			seen[text] = true
		}
	}
}

func TestSampleHasMiddleSizes(t *testing.T) {
	for _, op := range group.Ops[1:] {
		seen := map[string]bool{}
		for _, req := range Sample(op) {
			if (reference.Leader{}).Answer(req).Assignment == nil {
				continue
			}
			seen[fmt.Sprint("members", len(req.Members))] = true
			seen[fmt.Sprint("topics", len(req.Topics))] = true
			for _, topic := range req.Topics {
				seen[fmt.Sprint("partitions", topic.Partitions)] = true
			}
		}

		for what, limit := range map[string]int{"members": 40, "topics": 20, "partitions": 70} {
			for n := 1; n <= limit; n++ {
				if !seen[fmt.Sprint(what, n)] {
					t.Errorf("%s: no group with %d %s", op, n, what)
				}
			}
		}
	}
}

// A program that lets the older of two claims win is caught in both strategies.
func TestSampleHasCompetingClaims(t *testing.T) {
	for _, op := range []group.Op{group.Sticky, group.Cooperative} {
		caught := 0
		for _, req := range Sample(op) {
			reversed := req
			reversed.Members = slices.Clone(req.Members)
			for i, m := range req.Members {
				reversed.Members[i].Generation = -m.Generation
			}
			if reference.Judge(req, reference.Leader{}.Answer(reversed)) != nil {
				caught++
			}
		}

		if caught < 10 {
			t.Errorf("%s: caught by %d requests, want 10", op, caught)
		}
	}
}

func TestFair(t *testing.T) {
	had := func(generation int32, partitions ...int32) group.Member {
		owned := map[string][]int32{"a": partitions}
		return group.Member{
			ID:         fmt.Sprint(generation),
			Topics:     []string{"a"},
			Owned:      owned,
			Generation: generation,
		}
	}
	wants := func(topics ...string) group.Member { return group.Member{ID: "m", Topics: topics} }

	for name, c := range map[string]struct {
		members             []group.Member
		sticky, cooperative bool
	}{
		"no members":          {},
		"no subscription":     {members: []group.Member{wants()}},
		"a topic twice":       {members: []group.Member{wants("a", "a")}},
		"no such partition":   {members: []group.Member{had(1, 2)}},
		"equal claims":        {members: []group.Member{had(1, 0), had(1, 0)}},
		"outdated and mixed":  {members: []group.Member{had(1, 0), had(2, 0), wants("b")}},
		"outdated and moving": {members: []group.Member{had(1, 0), had(2, 0, 1)}, sticky: true},
		"outdated":            {members: []group.Member{had(1, 0), had(2, 0)}, sticky: true, cooperative: true},
	} {
		fair := map[group.Op]bool{group.Assign: true, group.Sticky: c.sticky, group.Cooperative: c.cooperative}
		for op, want := range fair {
			req := group.Request{Op: op, Topics: []group.Topic{{Name: "a", Partitions: 2}}, Members: c.members}
			if Fair(req) != want {
				t.Errorf("%s, %s: want %v", name, op, want)
			}
		}
	}
}

func TestRename(t *testing.T) {
	leader := reference.InRounds{Leader: reference.Leader{}}
	for _, op := range group.Ops {
		for seed, req := range Sample(op) {
			renamed, restore := Rename(req, uint64(seed))
			answers := gradertest.SendAll(t, leader, req, renamed)
			want := answers[0]
			got := restore(answers[1])
			if !Fair(renamed) || !group.Same(want, got) || !cmp.Equal(want.LastRound, got.LastRound) {
				t.Fatalf("%+v\nas %+v\n%s", req, renamed, cmp.Diff(want, got))
			}

			hasNames := len(want.Assignment) > 0 ||
				want.Subscription != nil && strings.Join(want.Subscription.Topics, "") != ""
			if hasNames && group.Same(want, restore(want)) {
				t.Fatalf("the remembered answer is accepted: %+v", req)
			}
		}
	}
}

func FuzzRenameInvalidBytes(f *testing.F) {
	for seed, req := range Draw(group.Decode, 1, 300) {
		f.Add(req.Metadata, uint64(seed))
	}

	f.Fuzz(func(t *testing.T, b []byte, seed uint64) {
		_, err := wire.ReadHead(b)
		want, invalid := errors.AsType[*wire.Error](err)
		if !invalid {
			return
		}

		req, _ := Rename(group.Request{Op: group.Decode, Metadata: b}, seed)
		_, err = wire.ReadHead(req.Metadata)
		got, invalid := errors.AsType[*wire.Error](err)
		if !invalid || got.Field != want.Field || isNegative(got) != isNegative(want) {
			t.Errorf("% x: got %v, want %v", b, got, want)
		}

		canDiffer := len(b) > 0 && len(b) < 100 // a long name gets no prefix
		if Specified(b) != Specified(req.Metadata) || canDiffer && bytes.Equal(b, req.Metadata) {
			t.Errorf("% x became % x", b, req.Metadata)
		}
	})
}

func BenchmarkSample(b *testing.B) {
	for _, op := range group.Ops {
		b.Run(string(op), func(b *testing.B) {
			for b.Loop() {
				Sample(op)
			}
		})
	}
}

func isNegative(e *wire.Error) bool { return strings.HasSuffix(e.Reason, "negative") }
