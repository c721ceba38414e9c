package reference

import (
	"maps"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

// DuplicateTopic specifies how to count a member that lists a topic twice.
type DuplicateTopic int

// The values of DuplicateTopic.
const (
	Once       DuplicateTopic = iota // Kafka counts the member once.
	BothRanges                       // The member counts twice, and gets both ranges.
	LastRange                        // The member counts twice, but gets only its last range.
)

// SharedWith specifies which members a topic is divided among.
type SharedWith int

// The values of SharedWith.
const (
	SubscribersOnly SharedWith = iota // Kafka divides a topic among its subscribers.
	EveryTopic                        // Every topic is divided among all members.
	WantedTopics                      // Every topic that has a subscriber is divided among all members.
	CountedAll                        // There is a range per member, and the subscribers get the first ones.
	IndexedAll                        // Member i gets range i, but only if it subscribes to the topic.
)

// findSubscribers returns the subscribers of each topic, in the order of
// a.members. Unless DuplicateTopic says otherwise, a member that lists a topic twice is
// one subscriber.
func (a *assigner) findSubscribers() map[string][]int {
	subscribers := map[string][]int{}
	for i, m := range a.members {
		for _, topic := range m.Topics {
			found := subscribers[topic]
			if a.DuplicateTopic == Once && len(found) > 0 && found[len(found)-1] == i {
				continue
			}
			subscribers[topic] = append(found, i)
		}
	}
	return subscribers
}

// membersFor returns the members that a topic is divided among: its subscribers,
// unless SharedWith says otherwise.
func (a *assigner) membersFor(topic string) []int {
	subscribers := a.subscribers[topic]
	if a.SharedWith == EveryTopic || a.SharedWith == WantedTopics && len(subscribers) > 0 {
		return a.allMembers()
	}
	return subscribers
}

func (a *assigner) allMembers() []int {
	all := make([]int, len(a.members))
	for i := range all {
		all[i] = i
	}
	return all
}

// rangeOwners returns the owner of each range of a topic, which may be nobody. In Kafka, there is
// exactly one range for each subscriber.
func (a *assigner) rangeOwners(subscribers []int) []int {
	if a.SharedWith != CountedAll && a.SharedWith != IndexedAll {
		return subscribers
	}

	owners := slices.Repeat([]int{nobody}, len(a.members))
	for i, member := range subscribers {
		if a.SharedWith == IndexedAll {
			owners[member] = member
		} else if i < len(owners) {
			owners[i] = member
		}
	}
	return owners
}

// TopicsOf specifies whose subscriptions decide which topics are assigned.
type TopicsOf int

// The values of TopicsOf.
const (
	AllMembers   TopicsOf = iota // Kafka assigns the topics of all members.
	FirstArrived                 // Only the topics of the first member in the request are assigned.
	FirstSorted                  // Only the topics of the first member in sorted order are assigned.
	LastArrived                  // Only the topics of the last member in the request are assigned.
)

// chooseTopics returns the topics to assign, in order. In Kafka these are all topics with metadata,
// sorted by name. The order matters only for round-robin.
func (a *assigner) chooseTopics(topics []group.Topic, members []group.Member) []group.Topic {
	out := slices.Clone(topics)
	if a.UnknownTopics {
		for _, name := range slices.Sorted(maps.Keys(a.subscribers)) {
			if !slices.ContainsFunc(topics, func(t group.Topic) bool { return t.Name == name }) {
				out = append(out, group.Topic{Name: name, Partitions: 1})
			}
		}
	}
	if !a.TopicsAsListed {
		out = sortedByName(out)
	}
	if a.TopicsOf == AllMembers || len(members) == 0 {
		return out
	}

	chosen := members[0]
	switch a.TopicsOf {
	case FirstSorted:
		chosen = a.members[0]
	case LastArrived:
		chosen = members[len(members)-1]
	}
	return slices.DeleteFunc(out, func(t group.Topic) bool { return !slices.Contains(chosen.Topics, t.Name) })
}

func sortedByName(topics []group.Topic) []group.Topic {
	byName := func(a, b group.Topic) int { return strings.Compare(a.Name, b.Name) }
	return slices.SortedFunc(slices.Values(topics), byName)
}
