package reference_test

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// assign returns the reference's answer to a group.Assign request.
func assign(topics []group.Topic, members []group.Member) group.Assignment {
	return reference.Leader{}.Answer(group.Request{
		Op:      group.Assign,
		Topics:  topics,
		Members: members,
	}).Assignment
}

// lead returns its answer to the same request as group.Lead.
func lead(topics []group.Topic, members []group.Member) group.Assignment {
	members = slices.Clone(members)
	for i, m := range members {
		members[i].Topics = nil
		members[i].Metadata = wire.AppendHead(nil, group.Subscription{Topics: m.Topics})
	}
	return reference.Leader{}.Answer(group.Request{
		Op:      group.Lead,
		Topics:  topics,
		Members: members,
	}).Assignment
}

// TestCases asks each case as Assign and as Lead, and with topics and members
// in reverse order, which makes no difference.
func TestCases(t *testing.T) {
	for _, c := range slices.Concat(lessonCases, clientBugCases, orderCases) {
		t.Run(c.name, func(t *testing.T) {
			topics, members, want := c.parse(t)
			for range 2 {
				answers := map[string]group.Assignment{
					"assign": assign(topics, members),
					"lead":   lead(topics, members),
				}
				for op, got := range answers {
					if !cmp.Equal(got, want) {
						t.Errorf("%s: got %v, want %v", op, got, want)
					}
				}
				slices.Reverse(topics)
				slices.Reverse(members)
			}
		})
	}
}

// TestFormula checks the formula of the lesson: with q = n div m and
// r = n mod m, the range of member i starts at q*i + min(i, r) and has q
// partitions, or q+1 if i < r.
func TestFormula(t *testing.T) {
	for n := range 61 {
		for m := 1; m <= 25; m++ {
			members := make([]group.Member, m)
			for i := range members {
				members[i] = group.Member{ID: fmt.Sprintf("m-%02d", i), Topics: []string{"t"}}
			}

			assignment := assign([]group.Topic{{Name: "t", Partitions: int32(n)}}, members)
			q := n / m
			r := n % m
			for i := range members {
				start := q*i + min(i, r)
				length := q
				if i < r {
					length++
				}

				var want []int32
				for p := start; p < start+length; p++ {
					want = append(want, int32(p))
				}

				if got := assignment[members[i].ID]["t"]; !slices.Equal(got, want) {
					t.Fatalf("%d partitions, %d members: member %d gets %v, want %v", n, m, i, got, want)
				}
			}
		}
	}
}

// TestLeadRefusesInvalidBytes checks that one member with invalid bytes is
// enough for a refusal.
func TestLeadRefusesInvalidBytes(t *testing.T) {
	valid := wire.AppendHead(nil, group.Subscription{Topics: []string{"t"}})
	for n := range len(valid) {
		req := group.Request{
			Op:      group.Lead,
			Topics:  []group.Topic{{Name: "t", Partitions: 1}},
			Members: []group.Member{{ID: "a", Metadata: valid}, {ID: "b", Metadata: valid[:n]}},
		}
		if a := (reference.Leader{}).Answer(req); a.Refusal == "" || a.Assignment != nil {
			t.Errorf("the first %d bytes: got %+v, want a refusal", n, a)
		}
	}
}

// groupCase is a group and its assignment in short form. A topic is
// "name:partitions". A member is "id [topics it subscribes to] what it gets",
// with "id@instance" for a static member and "t=0-2" for partitions 0 to 2 of
// topic t.
type groupCase struct {
	name, topics string
	members      []string
}

func (c groupCase) parse(t *testing.T) (topics []group.Topic, members []group.Member, want group.Assignment) {
	t.Helper()
	for text := range strings.FieldsSeq(c.topics) {
		name, partitions, _ := strings.Cut(text, ":")
		topics = append(topics, group.Topic{Name: name, Partitions: int32(number(t, partitions))})
	}

	want = group.Assignment{}
	for _, text := range c.members {
		name, rest, _ := strings.Cut(text, " [")
		subscribed, owned, ok := strings.Cut(rest, "]")
		if !ok {
			t.Fatalf("%q is not a member", text)
		}

		id, instance, static := strings.Cut(name, "@")
		m := group.Member{ID: id, Topics: strings.Fields(subscribed)}
		if static {
			m.InstanceID = &instance
		}

		members = append(members, m)
		want[id] = map[string][]int32{}
		for text := range strings.FieldsSeq(owned) {
			topic, partitions, _ := strings.Cut(text, "=")
			first, last, isRange := strings.Cut(partitions, "-")
			if !isRange {
				last = first
			}
			for p := number(t, first); p <= number(t, last); p++ {
				want[id][topic] = append(want[id][topic], int32(p))
			}
		}
	}
	return topics, members, want
}

func number(t *testing.T, text string) int {
	t.Helper()
	n, err := strconv.Atoi(text)
	if err != nil {
		t.Fatal(err)
	}
	return n
}
