package main

import (
	"slices"
	"unicode/utf16"
)

// Topic is a topic and the number of its partitions.
type Topic struct {
	Name       string
	Partitions int32 // 0 or more
}

// Member is a member of the group.
type Member struct {
	ID         string
	InstanceID *string  // This is beyond the lesson. It is nil unless the member is static.
	Topics     []string // The member subscribes to these. The list may be empty or repeat a topic.
}

// Assignment says who owns which partitions. It has a map for each member id,
// with the partitions of each topic.
type Assignment map[string]map[string][]int32

// AssignRange decides which member owns which partitions, as Kafka's range
// assignor does. It divides each topic on its own: each of m subscribers gets
// n/m of the n partitions in a row, and the first n%m of them get one more.
func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	assignment := Assignment{}
	for _, m := range members {
		assignment[m.ID] = map[string][]int32{} // The map stays empty if the member gets nothing.
	}

	subscribers := subscribersByTopic(members)
	for _, topic := range topics {
		ids := subscribers[topic.Name]
		if len(ids) == 0 {
			continue
		}

		quotient := topic.Partitions / int32(len(ids))
		remainder := topic.Partitions % int32(len(ids))

		// Each range starts where the one before it ends.
		start := int32(0)
		for i, id := range ids {
			count := quotient
			if int32(i) < remainder {
				count++
			}
			for p := start; p < start+count; p++ {
				assignment[id][topic.Name] = append(assignment[id][topic.Name], p)
			}
			start += count
		}
	}
	return assignment, nil
}

// subscribersByTopic returns the ids of the members that subscribe to each
// topic, in Kafka's order.
func subscribersByTopic(members []Member) map[string][]string {
	sorted := slices.SortedFunc(slices.Values(members), compareMembers)
	subscribers := map[string][]string{}
	for _, m := range sorted {
		for _, topic := range m.Topics {
			if !slices.Contains(subscribers[topic], m.ID) { // A member may list a topic twice.
				subscribers[topic] = append(subscribers[topic], m.ID)
			}
		}
	}
	return subscribers
}

// compareMembers sorts members by id. Static members, which are beyond the
// lesson, come first, sorted by instance id.
func compareMembers(a, b Member) int {
	switch {
	case a.InstanceID != nil && b.InstanceID != nil:
		return compareStrings(*a.InstanceID, *b.InstanceID)
	case a.InstanceID != nil:
		return -1
	case b.InstanceID != nil:
		return 1
	}
	return compareStrings(a.ID, b.ID)
}

// compareStrings compares strings by their UTF-16 units, as Java does. No test
// needs that: up to U+FFFF, strings.Compare gives the same order.
func compareStrings(a, b string) int {
	return slices.Compare(utf16.Encode([]rune(a)), utf16.Encode([]rune(b)))
}
