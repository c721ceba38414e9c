//go:build slow

package reference_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// TestRandomGroupsAgreeWithFranz compares the reference with franz-go's range
// balancer. The groups avoid what franz-go does differently from Kafka: it counts
// a member twice that lists a topic twice, and it sorts by bytes, not by UTF-16
// units. Ids are unique, as they are in Kafka.
func TestRandomGroupsAgreeWithFranz(t *testing.T) {
	const seed, groups = 20260715, 6_000
	r := rand.New(rand.NewPCG(seed, 0))
	for i := range groups {
		topics, members := randomGroup(r)
		want := franzAssignment(t, kgo.RangeBalancer(), topics, members)
		bare := make([]group.Member, len(members))
		for i, m := range members {
			bare[i] = group.Member{ID: m.ID, InstanceID: m.InstanceID, Metadata: m.Metadata}
		}

		led := reference.Leader{}.Answer(group.Request{
			Op:      group.Lead,
			Topics:  topics,
			Members: bare,
		}).Assignment

		for op, got := range map[string]group.Assignment{"assign": assign(topics, members), "lead": led} {
			if !reflect.DeepEqual(got, want) {
				t.Fatalf("group %d of seed %d, %s: topics %v, members %+v\ngot      %v\nfranz-go %v",
					i, seed, op, topics, members, got, want)
			}
		}
	}
}

// TestStrategiesOfFranz checks that franz-go's answers are correct, in each round. It
// answers most sticky requests differently from Kafka.
func TestStrategiesOfFranz(t *testing.T) {
	for op, balancer := range map[group.Op]kgo.GroupBalancer{
		group.RoundRobin:  kgo.RoundRobinBalancer(),
		group.Sticky:      kgo.StickyBalancer(),
		group.Cooperative: kgo.CooperativeStickyBalancer(),
	} {
		different := 0
		for _, req := range generate.Draw(op, 9, 1_500) {
			if req.Members[0].Generation > 0 {
				continue // with outdated claims, franz-go sometimes moves more than Kafka
			}

			for more := true; more; {
				a := sendToFranz(t, balancer, req)
				if problems := reference.Judge(req, a); problems != nil {
					t.Fatalf("%+v\n%v: %s", req, a.Assignment, problems)
				}
				if !group.Same(reference.Leader{}.Answer(req), a) {
					different++
				}
				req, more = reference.NextRound(req, a)
			}
		}

		if (different > 0) != op.HasManyAnswers() {
			t.Errorf("%s: %d answers differ from the reference", op, different)
		}
	}
}

// sendToFranz hands a group to a balancer as franz-go's client does: sorted, and as bytes.
func sendToFranz(t *testing.T, balancer kgo.GroupBalancer, req group.Request) group.Answer {
	members := slices.Clone(req.Members)
	slices.SortFunc(members, func(a, b group.Member) int { return strings.Compare(a.ID, b.ID) })
	for i, m := range members {
		members[i].Metadata = balancer.JoinGroupMetadata(m.Topics, m.Owned, 1)
	}
	return group.Answer{Assignment: franzAssignment(t, balancer, req.Topics, members)}
}

// franzAssignment returns the assignment that franz-go makes as the leader of a
// group.
func franzAssignment(t *testing.T, b kgo.GroupBalancer, topics []group.Topic, members []group.Member) group.Assignment {
	t.Helper()
	joined := make([]kmsg.JoinGroupResponseMember, len(members))
	for i, m := range members {
		joined[i] = kmsg.JoinGroupResponseMember{
			MemberID:         m.ID,
			InstanceID:       m.InstanceID,
			ProtocolMetadata: m.Metadata,
		}
	}

	balancer, _, err := b.MemberBalancer(joined)
	if err != nil {
		t.Fatal(err)
	}

	counts := map[string]int32{}
	for _, topic := range topics {
		counts[topic.Name] = topic.Partitions
	}

	plan, err := balancer.(kgo.GroupMemberBalancerOrError).BalanceOrError(counts)
	if err != nil {
		t.Fatal(err)
	}

	out := group.Assignment{}
	for _, a := range plan.IntoSyncAssignment() {
		if out[a.MemberID], err = kgo.ParseConsumerSyncAssignment(a.MemberAssignment); err != nil {
			t.Fatal(err)
		}
	}
	return out
}

// randomGroup returns a group of up to 6 members, or sometimes of up to 60. It
// may have static members, topics without metadata or partitions, and members
// without subscriptions.
func randomGroup(r *rand.Rand) ([]group.Topic, []group.Member) {
	maxMembers := 6
	if r.IntN(100) == 0 {
		maxMembers = 60
	}

	names := []string{"a", "b", "é", "Z-1", "topic_10", "topic_9"}
	var topics []group.Topic
	for _, i := range r.Perm(len(names))[:r.IntN(len(names)+1)] {
		topics = append(topics, group.Topic{Name: names[i], Partitions: int32(r.IntN(3 * maxMembers))})
	}

	var members []group.Member
	used := map[string]bool{}
	for range r.IntN(maxMembers + 1) {
		m := group.Member{ID: randomID(r, used), Topics: []string{}}
		if r.IntN(4) == 0 {
			m.InstanceID = new(randomID(r, used))
		}
		for _, i := range r.Perm(len(names))[:r.IntN(len(names)+1)] {
			m.Topics = append(m.Topics, names[i])
		}
		m.Metadata = metadata(r, m.Topics)
		members = append(members, m)
	}
	return topics, members
}

// randomID returns an id that is not in used, and adds it there. Ids have common
// prefixes, numbers of different lengths, and characters of up to 3 bytes.
func randomID(r *rand.Rand, used map[string]bool) string {
	prefixes := []string{"", "consumer-", "Consumer-", "m", "é", "\uff5e", "\ue000x", "\ud7ff"}
	for {
		id := fmt.Sprint(prefixes[r.IntN(len(prefixes))], r.IntN(120))
		if !used[id] {
			used[id] = true
			return id
		}
	}
}

// metadata returns the subscription that franz-go would send, in any version.
func metadata(r *rand.Rand, topics []string) []byte {
	m := kmsg.NewConsumerMemberMetadata()
	m.Version = int16(r.IntN(4))
	m.Topics = topics
	if r.IntN(2) == 0 {
		m.UserData = make([]byte, r.IntN(20))
	}
	return m.AppendTo(nil)
}
