package reference_test

import (
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"

	"github.com/google/go-cmp/cmp"
)

// spelled returns an assignment of topic "t" to A, B and C. Each letter is the owner of one
// partition, and a dash is none.
func spelled(owners string) group.Assignment {
	a := group.Assignment{"A": {}, "B": {}, "C": {}}
	for p, id := range owners {
		if owned, ok := a[string(id)]; ok {
			owned["t"] = append(owned["t"], int32(p))
		}
	}
	return a
}

func TestBrokenInvariant(t *testing.T) {
	for _, c := range []struct {
		op        group.Op
		rounds    string // what the members had, and then each answer
		invariant reference.Invariant
		sentence  string
		offending []int32
	}{
		{
			op:        group.Sticky,
			rounds:    "AAB AB-",
			invariant: reference.Valid,
			sentence:  "has no owner",
			offending: []int32{2},
		},
		{
			op:        group.Sticky,
			rounds:    "AAB ACBA",
			invariant: reference.Valid,
			sentence:  "does not exist",
			offending: []int32{3},
		},
		{
			op:        group.Sticky,
			rounds:    "AAB AAB",
			invariant: reference.Balanced,
			sentence:  `"A" has 2 partitions and "C" has 0`,
			offending: []int32{0, 1},
		},
		{
			op:        group.Sticky,
			rounds:    "AABBB CACBB",
			invariant: reference.Unmoved,
			sentence:  "you move 2 partitions, and 1 is enough",
			offending: []int32{0},
		},
		{
			op:        group.Cooperative,
			rounds:    "AAB- A-B-",
			invariant: reference.Unclaimed,
			sentence:  "nobody had partition 3",
			offending: []int32{3},
		},
		{
			op:        group.Cooperative,
			rounds:    "AAB ACB",
			invariant: reference.Free,
			sentence:  `while "A" still reads it`,
			offending: []int32{1},
		},
		{
			op:        group.Cooperative,
			rounds:    "ABC -BC",
			invariant: reference.Unmoved,
			sentence:  "none has to move",
			offending: []int32{0},
		},
		{
			op:        group.Cooperative,
			rounds:    "AABBBB -ABBBB CA--BB",
			invariant: reference.Unmoved,
			sentence:  "3 partitions in 2 rounds, and 2 are enough",
			offending: []int32{0},
		},
		{
			op:        group.Cooperative,
			rounds:    "AAAAAA -AAAAA B-AAAA BC--AA",
			invariant: reference.Completed,
			sentence:  "after 3 rounds",
			offending: []int32{2, 3},
		},
		{op: group.Cooperative, rounds: "AAA -AA B-A BCA"},
	} {
		rounds := strings.Fields(c.rounds)
		req := group.Request{Op: c.op, Topics: []group.Topic{{Name: "t", Partitions: int32(len(rounds[0]))}}}
		for _, id := range []string{"A", "B", "C"} {
			req.Members = append(req.Members, group.Member{
				ID:     id,
				Topics: []string{"t"},
				Owned:  spelled(rounds[0])[id],
			})
		}

		a := group.Answer{Assignment: spelled(rounds[1])}
		for _, owners := range rounds[2:] {
			next, ok := reference.NextRound(req, a)
			if !ok {
				t.Fatalf("%s: there is no round for %s", c.rounds, owners)
			}
			a = group.Answer{Assignment: spelled(owners), LastRound: &next}
		}

		invariant, sentence := reference.BrokenInvariant(req, a)
		if invariant != c.invariant || !strings.Contains(sentence, c.sentence) {
			t.Errorf("%s: got invariant %d, %q, want %d, %q", c.rounds, invariant, sentence, c.invariant, c.sentence)
		}
		if diff := cmp.Diff(c.offending, reference.Offending(req, a)["t"]); diff != "" {
			t.Errorf("%s: offending partitions:\n%s", c.rounds, diff)
		}
	}
}

// TestInvariantsByBruteForce judges every valid assignment of small groups twice: with BrokenInvariant,
// and by comparing it with all others, in the words of the exercise.
func TestInvariantsByBruteForce(t *testing.T) {
	const maxPartitions = 6 // 729 assignments for three members

	judged := 0
	for _, req := range generate.Sample(group.Sticky) {
		partitions := wantedPartitions(req)
		if len(partitions) > maxPartitions || len(req.Members) > 3 {
			continue
		}

		var all []candidate
		for _, owners := range allOwners(req, partitions) {
			all = append(all, measure(req, partitions, owners))
		}
		best := slices.MinFunc(all, compareCandidates)
		staysCount := req.SubscribeAlike() || best.stays == len(partitions)

		for _, c := range all {
			want := c.balanced && (!staysCount || c.stays == best.stays)
			invariant, sentence := reference.BrokenInvariant(req, group.Answer{Assignment: c.assignment})
			if (invariant == reference.NoInvariant) != want {
				t.Fatalf("%+v\n%v: right is %v, but got %q", req, c.assignment, want, sentence)
			}
		}
		judged += len(all)
	}

	if judged < 10_000 {
		t.Errorf("only %d assignments were judged", judged)
	}
}

// candidate is a valid assignment, with what the invariants look at.
type candidate struct {
	assignment group.Assignment
	balanced   bool
	squares    int // the sum of the squared shares
	stays      int // partitions that are with their newest claimant
}

// compareCandidates puts the better balance first, and then the fewer moves.
func compareCandidates(a, b candidate) int {
	if a.squares != b.squares {
		return a.squares - b.squares
	}
	return b.stays - a.stays
}

func subscribers(req group.Request, topic string) []string {
	var ids []string
	for _, m := range req.Members {
		if slices.Contains(m.Topics, topic) {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

func wantedPartitions(req group.Request) []group.Partition {
	var wanted []group.Partition
	for _, t := range req.Topics {
		for p := range t.Partitions {
			if subscribers(req, t.Name) != nil {
				wanted = append(wanted, group.Partition{Topic: t.Name, Number: p})
			}
		}
	}
	return wanted
}

// allOwners returns every way to choose a subscriber for each partition.
func allOwners(req group.Request, partitions []group.Partition) [][]string {
	if len(partitions) == 0 {
		return [][]string{nil}
	}

	var all [][]string
	for _, rest := range allOwners(req, partitions[1:]) {
		for _, id := range subscribers(req, partitions[0].Topic) {
			all = append(all, append([]string{id}, rest...))
		}
	}
	return all
}

func measure(req group.Request, partitions []group.Partition, owners []string) candidate {
	shares := map[string]int{}
	for _, id := range owners {
		shares[id]++
	}

	c := candidate{assignment: group.Assignment{}, balanced: true}
	for _, m := range req.Members {
		c.assignment[m.ID] = map[string][]int32{}
		c.squares += shares[m.ID] * shares[m.ID]
	}

	claims := req.Claims()
	for i, p := range partitions {
		owner := owners[i]
		c.assignment[owner][p.Topic] = append(c.assignment[owner][p.Topic], p.Number)
		if claims[p] != nil && claims[p][0].ID == owner {
			c.stays++
		}
		for _, other := range subscribers(req, p.Topic) {
			c.balanced = c.balanced && shares[owner] <= shares[other]+1
		}
	}
	return c
}

func BenchmarkBrokenInvariant(b *testing.B) {
	all := generate.Sample(group.Sticky)
	answers := gradertest.SendAll(b, reference.Leader{}, all...)
	for b.Loop() {
		for i, req := range all {
			reference.BrokenInvariant(req, answers[i])
		}
	}
}
