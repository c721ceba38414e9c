package reference

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// disputed stands in for the reader of a partition that two members claim in the same generation.
// Like the constant nobody, it is not a valid member index.
const disputed = -2

// sharing is a sticky assignment under construction, in which partitions get their owners one by
// one. It refers to members and partitions by their indexes.
type sharing struct {
	members []group.Member

	// topics holds the topics that have metadata and at least one subscriber, by name.
	topics map[string]sharedTopic

	// partitions lists the partitions of those topics, topic by topic.
	partitions []sharedPartition

	// load counts the partitions that each member owns.
	load []int
}

// sharedTopic says where the partitions of a topic are in sharing.partitions.
type sharedTopic struct{ first, count int }

type sharedPartition struct {
	group.Partition
	subscribers []int // subscribers holds member indexes, in ascending order.
	owner       int   // owner is a member index, or nobody.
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

// find returns the index of a partition in s.partitions. It returns false if the partition does not
// exist, or if its topic has no subscriber.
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

// readers returns the current reader of each partition, which is the member that claims it in the
// newest generation. The value is nobody if there is no claim, and disputed if the newest claims
// tie. A reader may no longer subscribe to the partition's topic.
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

// leastLoaded returns whichever of the given members owns the fewest partitions. In a tie, the
// first wins.
func (s *sharing) leastLoaded(members []int) int {
	return slices.MinFunc(members, func(a, b int) int { return s.load[a] - s.load[b] })
}

// bestMove finds the move that closes the widest gap in load between a partition's owner and
// another subscriber. It returns the partition and that subscriber, or false if no move improves
// the balance. Every partition must have an owner.
func (s *sharing) bestMove() (partition, to int, ok bool) {
	widest := 1 // If two loads differ by only 1, a move would merely swap them.
	poorest := nobody
	for i, p := range s.partitions {
		if p.Number == 0 { // A new topic begins, which has its own subscribers.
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

// hasBestBalance reports whether the balance is optimal: no assignment has a smaller sum of squared
// loads. The balance can be improved exactly if there is a chain of members, each able to pass a
// partition to the next, whose last member has at least two partitions fewer than its first (Harvey
// and others, "Semi-matchings for bipartite graphs and load balancing"). Every partition must have
// an owner.
func (s *sharing) hasBestBalance() bool {
	// lowest[m] becomes the lowest load of any member that a chain from member m reaches.
	lowest := slices.Clone(s.load)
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
