package live

import (
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
	"muster/grader/lab/internal/wait"
)

// The assignors, by Kafka's names.
const (
	Range             = "range"
	RoundRobin        = "roundrobin"
	Sticky            = "sticky"
	CooperativeSticky = "cooperative-sticky"

	// Consumer selects the protocol of KIP-848, in which the coordinator assigns the partitions and
	// no member leads.
	Consumer = "consumer"
)

// Assignors are the partition assignors of the classic protocol.
var Assignors = []string{Range, RoundRobin, Sticky, CooperativeSticky}

// Ops maps each of the Assignors to the kind of request that the group's leader must answer.
var Ops = map[string]group.Op{
	Range:             group.Lead,
	RoundRobin:        group.RoundRobin,
	Sticky:            group.Sticky,
	CooperativeSticky: group.Cooperative,
}

// balancer is a kgo.GroupBalancer that delegates the assignment to the member's Decider.
type balancer struct {
	member   *Member
	assignor string
}

func (b balancer) ProtocolName() string { return b.assignor }
func (b balancer) IsCooperative() bool  { return b.assignor == CooperativeSticky }

// JoinGroupMetadata returns the member's subscription.
func (b balancer) JoinGroupMetadata(_ []string, owned map[string][]int32, generation int32) []byte {
	m := b.member
	m.mu.Lock()
	defer m.mu.Unlock()

	switch b.assignor {
	case CooperativeSticky:
		return kgo.CooperativeStickyBalancer().JoinGroupMetadata(m.topics, owned, generation)
	case Sticky:
		// Sticky is eager, so the member has already revoked everything. Like Kafka's
		// StickyAssignor, it reports its previous assignment.
		return kgo.StickyBalancer().JoinGroupMetadata(m.topics, m.assignment.Owned, m.assignment.Generation)
	}

	const latestVersion = 3
	subscription := kmsg.NewConsumerMemberMetadata()
	subscription.Version = latestVersion
	subscription.Topics = m.topics
	return subscription.AppendTo(nil)
}

// ParseSyncAssignment decodes the member's assignment. It also accepts an empty message, which a
// member receives if the leader has left it out of the assignment.
func (balancer) ParseSyncAssignment(assignment []byte) (map[string][]int32, error) {
	if len(assignment) == 0 {
		return map[string][]int32{}, nil
	}
	return kgo.ParseConsumerSyncAssignment(assignment)
}

// topicSet is the set of topics whose partition counts franz-go must look up.
type topicSet = map[string]struct{}

// MemberBalancer is called by franz-go when this member leads a rebalance. It decodes the
// subscriptions of all members, and returns the topics that they subscribe to.
func (b balancer) MemberBalancer(joined []kmsg.JoinGroupResponseMember) (kgo.GroupMemberBalancer, topicSet, error) {
	r := rebalance{balancer: b}
	topics := topicSet{}
	for _, j := range joined {
		m := b.readMember(j)
		r.members = append(r.members, m)
		for _, topic := range m.Topics {
			topics[topic] = struct{}{}
		}
	}
	return r, topics, nil
}

// readMember converts a member of a JoinGroup response, decoding as much of its subscription as is
// valid. Kafka gives a new member the generation -1. The exercise does not use that value, so it
// becomes 0.
func (b balancer) readMember(j kmsg.JoinGroupResponseMember) group.Member {
	head, _ := wire.ReadHead(j.ProtocolMetadata)
	m := group.Member{ID: j.MemberID, InstanceID: j.InstanceID, Topics: head.Topics}

	switch b.assignor {
	case Range:
		m.Metadata = slices.Clone(j.ProtocolMetadata)
	case Sticky:
		var before kmsg.StickyMemberMetadata
		_ = before.ReadFrom(head.UserData)
		m.Generation = max(0, before.Generation)
		m.Owned = Partitions{}
		for _, t := range before.CurrentAssignment {
			m.Owned[t.Topic] = t.Partitions
		}
	case CooperativeSticky:
		var whole kmsg.ConsumerMemberMetadata
		_ = whole.ReadFrom(j.ProtocolMetadata)
		m.Generation = max(0, whole.Generation)
		m.Owned = Partitions{}
		for _, t := range whole.OwnedPartitions {
			m.Owned[t.Topic] = t.Partitions
		}
	}
	return m
}

// rebalance is a kgo.GroupMemberBalancerOrError.
type rebalance struct {
	balancer
	members []group.Member
}

// Balance only satisfies the interface. franz-go calls BalanceOrError instead.
func (rebalance) Balance(map[string]int32) kgo.IntoSyncAssignment { return nil }

func (r rebalance) BalanceOrError(partitions map[string]int32) (kgo.IntoSyncAssignment, error) {
	req := group.Request{Op: Ops[r.assignor], Members: r.members}
	for _, name := range slices.Sorted(maps.Keys(partitions)) {
		req.Topics = append(req.Topics, group.Topic{Name: name, Partitions: partitions[name]})
	}

	m := r.member
	<-m.started
	d := m.config.Decider.decide(m.alive, r.assignor, req)
	_, d.generation = m.client.GroupMetadata()

	says := "leads the group with " + r.assignor
	if d.NoAssignment {
		says += ". Your program gives no assignment, so nobody gets a partition"
		go r.awaitRepair(d)
	}
	m.report(Event{Kind: Leads, Text: says, Answer: d})

	// The coordinator ignores ids that are not in the group, and franz-go refuses to send a very long one.
	plan := new(kgo.ConsumerBalancer).NewPlan()
	shares := plan.AsMemberIDMap()
	for _, member := range r.members {
		if share, ok := d.Sent[member.ID]; ok {
			shares[member.ID] = Partitions{}
			for topic, numbers := range share {
				shares[member.ID][topic] = slices.Clone(numbers) // franz-go sorts them in place.
			}
		}
	}
	return plan, nil
}

// awaitRepair starts a rebalance once the program that has given no assignment is built again. It returns
// without one if the group has moved on by then.
//
// Until then the group is stable, and nobody reads. A client whose assignor fails would instead join again
// and again. The coordinator would drop that silent leader, the others would read for a moment, and the
// leader would come back. Such a group never settles, and its brief successes would hide the crash.
func (b balancer) awaitRepair(failed *Decision) {
	m := b.member
	_ = wait.Until(m.alive, func() bool {
		if _, generation := m.client.GroupMetadata(); generation != failed.generation {
			return true
		}

		status := m.config.Decider.Program.Status(b.assignor)
		isRebuilt := !status.Building && status.Built != failed.Built
		if isRebuilt {
			m.client.ForceRebalance()
		}
		return isRebuilt
	})
}
