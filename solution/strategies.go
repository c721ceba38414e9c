package main

import (
	"cmp"
	"slices"
)

func init() {
	strategies["roundrobin"] = func(topics []Topic, members []Member, _ Assignment) (Assignment, error) {
		return AssignRoundRobin(topics, members)
	}
	strategies["sticky"] = AssignSticky
	strategies["cooperative-sticky"] = AssignCooperative
}

// AssignRoundRobin hands out the partitions of all topics one by one, like cards.
// Each goes to the next member that subscribes to its topic.
func AssignRoundRobin(topics []Topic, members []Member) (Assignment, error) {
	assignment := emptyAssignment(members)
	topics = slices.SortedFunc(slices.Values(topics), func(a, b Topic) int {
		return cmp.Compare(a.Name, b.Name)
	})
	members = slices.SortedFunc(slices.Values(members), compareMembers)

	next := 0 // The member at this index is next, even when a new topic begins.
	for _, topic := range topics {
		wanted := func(m Member) bool { return slices.Contains(m.Topics, topic.Name) }
		if !slices.ContainsFunc(members, wanted) {
			continue
		}

		for p := range topic.Partitions {
			for !wanted(members[next]) {
				next = (next + 1) % len(members)
			}
			owned := assignment[members[next].ID]
			owned[topic.Name] = append(owned[topic.Name], p)
			next = (next + 1) % len(members)
		}
	}
	return assignment, nil
}

// emptyAssignment returns an assignment in which every member has nothing.
func emptyAssignment(members []Member) Assignment {
	assignment := Assignment{}
	for _, m := range members {
		assignment[m.ID] = map[string][]int32{}
	}
	return assignment
}

// AssignSticky shares the partitions of all topics evenly. It starts from what the
// members had, and moves a partition only if the balance demands it.
func AssignSticky(topics []Topic, members []Member, before Assignment) (Assignment, error) {
	s := sharing{
		subscribers: subscribersByTopic(members),
		owner:       map[partition]string{},
		load:        map[string]int{},
	}

	var all []partition // These are the partitions of all topics with a subscriber.
	for _, topic := range topics {
		for p := range topic.Partitions {
			if len(s.subscribers[topic.Name]) > 0 {
				all = append(all, partition{topic.Name, p})
			}
		}
	}

	// First, everybody keeps what they had, if they still want it.
	for _, p := range all {
		for _, id := range s.subscribers[p.topic] {
			if slices.Contains(before[id][p.topic], p.number) {
				s.give(p, id)
			}
		}
	}

	// Then each partition without an owner goes to the subscriber that has the fewest.
	for _, p := range all {
		if _, owned := s.owner[p]; !owned {
			s.give(p, s.fewest(p.topic))
		}
	}

	// Finally, partitions move as long as that makes the shares more equal.
	for s.moveOne(all) {
	}

	assignment := emptyAssignment(members)
	for _, p := range all {
		owned := assignment[s.owner[p]]
		owned[p.topic] = append(owned[p.topic], p.number)
	}
	return assignment, nil
}

// partition is one partition of a topic.
type partition struct {
	topic  string
	number int32
}

// sharing is an assignment on which AssignSticky is still working.
type sharing struct {
	subscribers map[string][]string // subscribers has the member ids for each topic.
	owner       map[partition]string
	load        map[string]int // load counts the partitions of each member.
}

// give makes a member the owner of a partition.
func (s sharing) give(p partition, id string) {
	if old, owned := s.owner[p]; owned {
		s.load[old]--
	}
	s.owner[p] = id
	s.load[id]++
}

// fewest returns the subscriber of a topic that has the fewest partitions.
func (s sharing) fewest(topic string) string {
	return slices.MinFunc(s.subscribers[topic], func(a, b string) int {
		return cmp.Compare(s.load[a], s.load[b])
	})
}

// moveOne moves one partition across the widest gap between two members. It returns
// false if no move improves the balance.
func (s sharing) moveOne(all []partition) bool {
	var best partition
	most := 1 // If two loads differ by only 1, a move would just swap them.
	for _, p := range all {
		if more := s.load[s.owner[p]] - s.load[s.fewest(p.topic)]; more > most {
			best = p
			most = more
		}
	}
	if most == 1 {
		return false
	}

	s.give(best, s.fewest(best.topic))
	return true
}

// AssignCooperative does the same in two steps. A partition that another member had
// before gets no owner yet: that member has to stop reading it first.
func AssignCooperative(topics []Topic, members []Member, before Assignment) (Assignment, error) {
	assignment, err := AssignSticky(topics, members, before)
	for _, m := range members {
		for topic, partitions := range assignment[m.ID] {
			assignment[m.ID][topic] = slices.DeleteFunc(partitions, func(p int32) bool {
				return anotherHad(before, m.ID, topic, p)
			})
		}
	}
	return assignment, err
}

// anotherHad reports whether a member other than id had partition p of a topic.
func anotherHad(before Assignment, id, topic string, p int32) bool {
	for other, had := range before {
		if other != id && slices.Contains(had[topic], p) {
			return true
		}
	}
	return false
}
