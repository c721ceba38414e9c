package reference

import (
	"fmt"
	"maps"
	"slices"

	"muster/grader/internal/kafka/group"
)

// AcrossTopics specifies how topics depend on each other.
type AcrossTopics int

// The values of AcrossTopics.
const (
	Independent  AcrossTopics = iota // Kafka: they do not
	Pooled                           // the partitions of all topics are divided together, among all members
	PooledWanted                     // the same, but among the members that subscribe to any
	PooledAlike                      // the same, but only for topics with the same subscribers
	Rotated                          // the first range goes to the member where the topic before stopped
	Shifted                          // the first longer range is where the topic before stopped
	Dealt                            // partitions are dealt like cards, as in round-robin
	LeastLoaded                      // the first range goes to the member that owns the fewest partitions by then
)

// partitionsOf returns the partitions of all the topics, in order.
func partitionsOf(topics []group.Topic) []group.Partition {
	var out []group.Partition
	for _, t := range topics {
		for p := range t.Partitions {
			out = append(out, group.Partition{Topic: t.Name, Number: p})
		}
	}
	return out
}

// wantedTopics returns the topics that are divided among any members.
func (a *assigner) wantedTopics() []group.Topic {
	var wanted []group.Topic
	for _, t := range a.topics {
		if len(a.membersFor(t.Name)) > 0 {
			wanted = append(wanted, t)
		}
	}
	return wanted
}

// assignPooled divides the partitions of several topics as if they were one
// topic.
func (a *assigner) assignPooled() {
	topics := a.wantedTopics()
	members := a.allMembers()
	switch a.AcrossTopics {
	case PooledAlike:
		alike := map[string][]group.Topic{} // by their subscribers
		for _, t := range topics {
			subscribers := fmt.Sprint(a.membersFor(t.Name))
			alike[subscribers] = append(alike[subscribers], t)
		}
		for _, subscribers := range slices.Sorted(maps.Keys(alike)) {
			a.assignTogether(alike[subscribers], a.membersFor(alike[subscribers][0].Name))
		}
		return
	case PooledWanted:
		members = slices.DeleteFunc(members, func(i int) bool { return !subscribesToAny(a.members[i], topics) })
	}
	a.assignTogether(topics, members)
}

func subscribesToAny(m group.Member, topics []group.Topic) bool {
	return slices.ContainsFunc(topics, func(t group.Topic) bool { return slices.Contains(m.Topics, t.Name) })
}

// assignTogether divides the partitions of topics, laid end to end, among
// members.
func (a *assigner) assignTogether(topics []group.Topic, members []int) {
	if len(members) == 0 {
		return
	}
	pool := partitionsOf(topics)
	for i, positions := range a.ranges(len(pool), len(members), 0) {
		for _, p := range positions {
			if int(p) < len(pool) {
				a.give(members[i], pool[p].Topic, []int32{pool[p].Number})
			}
		}
	}
}
