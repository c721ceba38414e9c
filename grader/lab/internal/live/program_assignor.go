package live

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// Program makes the assignments of a group by asking a group.Leader. All members
// of the group share it, and each of them can become the leader. To the brokers
// it is the partition assignor "range" or "roundrobin".
type Program struct {
	Leader group.Leader // nil stands for Kafka

	mu      sync.Mutex
	arrived []string // member ids in the order of their first join
}

// byArrival returns the members in the order in which they first joined.
// Members that are new at the same time are in the order of their ids, because
// the coordinator's list has no order of its own and franz-go sorts it.
func (p *Program) byArrival(members []kmsg.JoinGroupResponseMember) []group.Member {
	var out []group.Member
	for _, m := range members {
		if !slices.Contains(p.arrived, m.MemberID) {
			p.arrived = append(p.arrived, m.MemberID)
		}
		out = append(out, group.Member{ID: m.MemberID, InstanceID: m.InstanceID, Metadata: slices.Clone(m.ProtocolMetadata)})
	}
	slices.SortFunc(out, func(x, y group.Member) int {
		return cmp.Compare(slices.Index(p.arrived, x.ID), slices.Index(p.arrived, y.ID))
	})
	return out
}

// errNoAssignment is what franz-go gets if the answer is no assignment. It asks
// again and again until its client is closed.
var errNoAssignment = errors.New("the leader returned no assignment")

// programBalancer connects a member's franz-go client to its Program.
type programBalancer struct{ member *Member }

func (b programBalancer) ProtocolName() string { return b.member.Assignor }
func (programBalancer) IsCooperative() bool    { return false }

// JoinGroupMetadata returns the same bytes for every generation. If they
// changed, the coordinator would start a rebalance when a static member comes
// back.
func (b programBalancer) JoinGroupMetadata([]string, map[string][]int32, int32) []byte {
	m := kmsg.NewConsumerMemberMetadata()
	m.Version, m.Topics = 3, slices.Concat(b.member.Topics, b.member.MissingTopics)
	return m.AppendTo(nil)
}

// ParseSyncAssignment accepts no bytes at all. This is what a member gets if
// the leader's answer does not name it.
func (programBalancer) ParseSyncAssignment(bytes []byte) (map[string][]int32, error) {
	if len(bytes) == 0 {
		return map[string][]int32{}, nil
	}
	return kgo.ParseConsumerSyncAssignment(bytes)
}

// MemberBalancer returns the topics that the members subscribe to, so that franz-go
// looks up how many partitions they have. It ignores invalid subscriptions, because it
// is the leader that must refuse them.
func (b programBalancer) MemberBalancer(members []kmsg.JoinGroupResponseMember) (kgo.GroupMemberBalancer, map[string]struct{}, error) {
	topics := map[string]struct{}{}
	for _, m := range members {
		s, _ := wire.ReadHead(m.ProtocolMetadata)
		for _, t := range s.Topics {
			topics[t] = struct{}{}
		}
	}
	return rebalance{b.member, members}, topics, nil
}

// rebalance is a rebalance in which the member is the leader.
type rebalance struct {
	member  *Member
	members []kmsg.JoinGroupResponseMember
}

// Balance is part of kgo.GroupMemberBalancer, but franz-go calls BalanceOrError
// instead.
func (rebalance) Balance(map[string]int32) kgo.IntoSyncAssignment { return nil }

func (r rebalance) BalanceOrError(partitions map[string]int32) (kgo.IntoSyncAssignment, error) {
	p := r.member.Program
	p.mu.Lock()
	defer p.mu.Unlock()
	q := group.Question{Op: group.Lead, Members: p.byArrival(r.members)}
	if r.member.Assignor == RoundRobin { // for which there are no requests with bytes
		q.Op = group.RoundRobin
		for i, m := range q.Members {
			s, _ := wire.ReadHead(m.Metadata)
			q.Members[i].Topics, q.Members[i].Metadata = s.Topics, nil
		}
	}
	for _, name := range slices.Sorted(maps.Keys(partitions)) {
		q.Topics = append(q.Topics, group.Topic{Name: name, Partitions: partitions[name]})
	}
	began := time.Now()
	kafka := reference.Leader{}
	answers, run := cmp.Or[group.Leader](p.Leader, kafka).Ask(context.Background(), []group.Question{q})
	expected := kafka.Answer(q)
	a := &Answer{Took: time.Since(began).Seconds(), Expected: expected.Assignment, Got: answers[0].Assignment, Err: run.Err}
	if a.Got == nil {
		a.Problem = strings.Join(group.Diff(expected, answers[0]), "; ")
	}
	r.member.report(Event{Kind: Answered, Answer: a})
	if a.Got == nil {
		return nil, errNoAssignment
	}
	return syncAssignment(a.Got), nil
}

// syncAssignment is an assignment that franz-go can put into a SyncGroup
// request.
type syncAssignment group.Assignment

func (a syncAssignment) IntoSyncAssignment() []kmsg.SyncGroupRequestGroupAssignment {
	var out []kmsg.SyncGroupRequestGroupAssignment
	for _, id := range slices.Sorted(maps.Keys(a)) {
		m := kmsg.NewConsumerMemberAssignment()
		for _, topic := range slices.Sorted(maps.Keys(a[id])) {
			m.Topics = append(m.Topics, kmsg.ConsumerMemberAssignmentTopic{Topic: topic, Partitions: slices.Sorted(slices.Values(a[id][topic]))})
		}
		out = append(out, kmsg.SyncGroupRequestGroupAssignment{MemberID: id, MemberAssignment: m.AppendTo(nil)})
	}
	return out
}
