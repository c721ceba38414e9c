package live

import (
	"maps"
	"slices"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The ways in which a group can decide who owns which partition. The first four
// are partition assignors of the classic protocol, by the names that Kafka uses.
const (
	Range             = "range"      // a Program makes the assignment
	RoundRobin        = "roundrobin" // likewise
	Sticky            = "sticky"
	CooperativeSticky = "cooperative-sticky"
	Consumer          = "consumer" // the consumer protocol (KIP-848): the coordinator decides, and no member leads
)

// Assignors has all of them.
var Assignors = []string{Range, RoundRobin, Sticky, CooperativeSticky, Consumer}

// isEager reports whether all members give back all partitions at each rebalance.
func isEager(assignor string) bool {
	return slices.Contains([]string{Range, RoundRobin, Sticky}, assignor)
}

// balancer returns the options that make the member use its assignor.
func (m *Member) balancer() []kgo.Opt {
	var b kgo.GroupBalancer = programBalancer{m}
	switch m.Assignor {
	case Consumer: // for franz-go, this balancer stands for the brokers' assignor uniform, their default
		return []kgo.Opt{kgo.Balancers(kgo.CooperativeStickyBalancer()), kgo.ServerSideBalancer()}
	case Sticky:
		b = &stickyBalancer{GroupBalancer: kgo.StickyBalancer()}
	case CooperativeSticky:
		b = kgo.CooperativeStickyBalancer()
	}
	return []kgo.Opt{kgo.Balancers(reportingBalancer{b, m})}
}

// reportingBalancer reports when the member is to make an assignment.
type reportingBalancer struct {
	kgo.GroupBalancer
	member *Member
}

func (b reportingBalancer) MemberBalancer(members []kmsg.JoinGroupResponseMember) (kgo.GroupMemberBalancer, map[string]struct{}, error) {
	b.member.report(Event{Kind: Leads})
	return b.GroupBalancer.MemberBalancer(members)
}

// stickyBalancer remembers what the member had, as Kafka's StickyAssignor does.
// franz-go forgets it when an eager rebalance begins, so partitions would not stick.
type stickyBalancer struct {
	kgo.GroupBalancer
	last map[string][]int32
}

func (b *stickyBalancer) JoinGroupMetadata(topics []string, owned map[string][]int32, generation int32) []byte {
	if len(owned) == 0 {
		owned = b.last
	}
	return b.GroupBalancer.JoinGroupMetadata(topics, owned, generation)
}

func (b *stickyBalancer) ParseSyncAssignment(assignment []byte) (map[string][]int32, error) {
	owned, err := b.GroupBalancer.ParseSyncAssignment(assignment)
	b.last = maps.Clone(owned)
	return owned, err
}
