package reference

import (
	"fmt"
	"maps"
	"slices"

	"muster/grader/internal/kafka/group"
)

// AcrossTopics specifies how the assignment of one topic depends on the other topics.
type AcrossTopics int

// The values of AcrossTopics.
const (
	// Independent divides each topic on its own, as Kafka does.
	Independent AcrossTopics = iota

	// Pooled divides the partitions of all topics as one list, among all members.
	Pooled

	// PooledWanted is like Pooled, but leaves out members that subscribe to none of the topics.
	PooledWanted

	// PooledAlike is like Pooled, but pools only topics that have the same subscribers.
	PooledAlike

	// Rotated gives a topic's first range to the member at which the previous topic stopped.
	Rotated

	// Shifted hands out a topic's extra partitions starting with the member at which the previous
	// topic stopped.
	Shifted

	// Dealt hands out the partitions one by one, as round-robin does.
	Dealt

	// LeastLoaded gives a topic's first range to the member with the fewest partitions so far.
	LeastLoaded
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

// wantedTopics returns the topics for which membersFor finds at least one member. Normally these
// are the topics that have a subscriber.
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
		alike := map[string][]group.Topic{} // alike groups the topics by their lists of subscribers.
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

// assignTogether joins the partitions of all the topics into one list, and divides that list among
// the members.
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
