package reference

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// disputed is the reader of a partition that two members claim in the same generation.
// Like nobody, it is not the index of a member.
const disputed = -2

// sharing is a group in which partitions get an owner one by one. It refers to members and
// partitions by their indexes.
type sharing struct {
	members    []group.Member
	topics     map[string]sharedTopic // those with metadata and a subscriber
	partitions []sharedPartition      // of these topics, in order
	load       []int                  // how many partitions each member owns
}

// sharedTopic says where the partitions of a topic are in sharing.partitions.
type sharedTopic struct{ first, count int }

type sharedPartition struct {
	group.Partition
	subscribers []int // in ascending order
	owner       int   // or nobody
}

func (p sharedPartition) isWantedBy(member int) bool {
	_, found := slices.BinarySearch(p.subscribers, member)
	return found
}

func newSharing(topics []group.Topic, members []group.Member) *sharing {
	subscribers := map[string][]int{}
	for i, m := range members {
		for _, topic := range m.Topics {
			subscribers[topic] = append(subscribers[topic], i)
		}
	}

	s := &sharing{members: members, topics: map[string]sharedTopic{}, load: make([]int, len(members))}
	for _, t := range topics {
		wantedBy := subscribers[t.Name]
		if len(wantedBy) == 0 {
			continue
		}

		s.topics[t.Name] = sharedTopic{first: len(s.partitions), count: int(t.Partitions)}
		s.partitions = slices.Grow(s.partitions, int(t.Partitions))
		for number := range t.Partitions {
			s.partitions = append(s.partitions, sharedPartition{
				Partition:   group.Partition{Topic: t.Name, Number: number},
				subscribers: wantedBy,
				owner:       nobody,
			})
		}
	}
	return s
}

// find returns the index of a partition, or false if it is not one to share.
func (s *sharing) find(topic string, number int32) (int, bool) {
	t := s.topics[topic]
	return t.first + int(number), number >= 0 && int(number) < t.count
}

// move makes a member the owner of a partition.
func (s *sharing) move(partition, member int) {
	p := &s.partitions[partition]
	if p.owner != nobody {
		s.load[p.owner]--
	}
	p.owner = member
	s.load[member]++
}

// waiting returns the partitions without an owner.
func (s *sharing) waiting() []group.Partition {
	var waiting []group.Partition
	for _, p := range s.partitions {
		if p.owner == nobody {
			waiting = append(waiting, p.Partition)
		}
	}
	return waiting
}

// readers returns who reads each partition: the member that claims it in the newest
// generation, or nobody, or disputed. A reader may have left the topic since.
func (s *sharing) readers(claims group.Assignment) []int {
	readers := slices.Repeat([]int{nobody}, len(s.partitions))
	newest := make([]int32, len(s.partitions))
	for member, m := range s.members {
		for topic, numbers := range claims[m.ID] {
			for _, number := range numbers {
				switch i, ok := s.find(topic, number); {
				case !ok:
				case readers[i] == nobody || m.Generation > newest[i]:
					readers[i] = member
					newest[i] = m.Generation
				case m.Generation == newest[i]:
					readers[i] = disputed
				}
			}
		}
	}
	return readers
}

// leastLoaded returns the first of some members that owns the fewest partitions.
func (s *sharing) leastLoaded(members []int) int {
	return slices.MinFunc(members, func(a, b int) int { return s.load[a] - s.load[b] })
}

// bestMove returns the partition whose owner is furthest ahead of another subscriber, and
// that subscriber. It returns false if no move improves the balance. Every partition must
// have an owner.
func (s *sharing) bestMove() (partition, to int, ok bool) {
	widest := 1 // a move across a gap of one only turns it around
	poorest := nobody
	for i, p := range s.partitions {
		if p.Number == 0 { // the next topic begins
			poorest = s.leastLoaded(p.subscribers)
		}
		if gap := s.load[p.owner] - s.load[poorest]; gap > widest {
			widest = gap
			partition = i
			to = poorest
		}
	}
	return partition, to, widest > 1
}

// hasBestBalance reports whether no assignment has a smaller sum of squared loads. That is
// so unless a chain of members, each passing a partition to the next, ends at one that has
// at least two fewer than the first (Harvey and others, "Semi-matchings for bipartite graphs
// and load balancing"). Every partition must have an owner.
func (s *sharing) hasBestBalance() bool {
	lowest := slices.Clone(s.load) // the lowest load that a chain from each member reaches
	for changed := true; changed; {
		changed = false
		for _, p := range s.partitions {
			for _, next := range p.subscribers {
				if lowest[next] < lowest[p.owner] {
					lowest[p.owner] = lowest[next]
					changed = true
				}
			}
		}
	}

	for member, load := range s.load {
		if load > lowest[member]+1 {
			return false
		}
	}
	return true
}
