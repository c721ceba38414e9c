package reference

import (
	"cmp"
	"slices"

	"muster/grader/internal/kafka/group"
)

// assigner assigns the partitions of one group.
type assigner struct {
	*Knobs

	// members are sorted in the order in which they get partitions.
	members []group.Member

	// subscribers maps a topic's name to its subscribers, as indexes into members.
	subscribers map[string][]int

	// topics are the topics to assign.
	topics []group.Topic

	// owned is the assignment that is being built.
	owned group.Assignment

	// carried is the index of the subscriber that would have been next after the previous topic, if
	// partitions were dealt out in turn. Only the mistakes Rotated and Shifted use it.
	carried int
}

// assign runs the steps that all strategies share. It sorts the members and finds the subscribers
// of each topic. Then it calls divide to hand out the partitions, and returns the resulting
// assignment.
func (k *Knobs) assign(topics []group.Topic, members []group.Member, divide func(*assigner)) group.Answer {
	a := &assigner{Knobs: k, members: k.sortMembers(members), owned: make(group.Assignment, len(members))}
	for _, m := range members {
		a.owned[m.ID] = map[string][]int32{} // The entry stays empty if the member gets nothing.
		if k.OneEntry {
			a.owned[m.ID] = a.owned[members[0].ID]
		}
	}

	a.subscribers = a.findSubscribers()
	a.topics = a.chooseTopics(topics, members)
	if a.crashes(topics) {
		return crashed
	}

	divide(a)
	for _, m := range a.members {
		if a.omits(m) {
			delete(a.owned, m.ID)
		}
	}
	return group.Answer{Assignment: a.owned}
}

// assignTopics makes the assignment of Kafka's RangeAssignor. It divides each
// topic on its own, into one range for each subscriber.
func (a *assigner) assignTopics() {
	switch a.AcrossTopics {
	case Pooled, PooledWanted, PooledAlike:
		a.assignPooled()
	case Dealt:
		a.assignInTurn()
	default:
		for _, t := range a.topics {
			a.assignTopic(t.Name, int(t.Partitions))
		}
	}
}

// assignTopic divides a topic among its subscribers.
func (a *assigner) assignTopic(topic string, partitions int) {
	subscribers := a.membersFor(topic)
	m := len(subscribers)
	if m == 0 {
		return
	}

	extra := 0 // extra is the index of the first range that gets an extra partition.
	switch a.AcrossTopics {
	case Rotated:
		subscribers = slices.Concat(subscribers[a.carried%m:], subscribers[:a.carried%m])
	case Shifted:
		extra = a.carried % m
	case LeastLoaded:
		byLoad := func(x, y int) int { return cmp.Compare(a.load(x), a.load(y)) }
		subscribers = slices.SortedStableFunc(slices.Values(subscribers), byLoad)
	}

	a.carried = (a.carried + partitions) % m
	owners := a.rangeOwners(subscribers)
	for i, r := range a.ranges(partitions, len(owners), extra) {
		if a.DuplicateTopic == LastRange && owners[i] != nobody {
			delete(a.owned[a.members[owners[i]].ID], topic)
		}
		a.give(owners[i], topic, r)
	}
}

// load returns how many partitions a member has been assigned so far.
func (a *assigner) load(member int) int {
	sum := 0
	for _, partitions := range a.owned[a.members[member].ID] {
		sum += len(partitions)
	}
	return sum
}

// nobody is the member index that means "no owner".
const nobody = -1

// give adds partitions of a topic to what a member owns.
func (a *assigner) give(member int, topic string, partitions []int32) {
	if member == nobody || len(partitions) == 0 {
		return
	}
	if a.OneBased {
		for i := range partitions {
			partitions[i]++
		}
	}
	if a.KeepsLastPartition {
		partitions = partitions[len(partitions)-1:]
	}

	owned := a.owned[a.members[member].ID]
	if _, hasTopic := owned[topic]; !hasTopic && len(owned) > 0 {
		switch a.KeptTopics {
		case KeepLast:
			clear(owned)
		case KeepFirst:
			return
		}
	}
	owned[topic] = append(owned[topic], partitions...)
}
