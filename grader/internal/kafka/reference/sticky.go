package reference

import (
	"cmp"
	"slices"

	"muster/grader/internal/kafka/group"
)

// sharing is a group in which partitions get an owner one by one.
type sharing struct {
	members     []group.Member
	subscribers map[string][]string // ids by topic, in the order of members
	wanted      []partition         // those with a subscriber
	owner       map[partition]string
	load        map[string]int // how many partitions a member owns
}

func newSharing(topics []group.Topic, members []group.Member) *sharing {
	s := &sharing{members, map[string][]string{}, nil, map[partition]string{}, map[string]int{}}
	for _, m := range s.members {
		for _, t := range slices.Compact(slices.Sorted(slices.Values(m.Topics))) {
			s.subscribers[t] = append(s.subscribers[t], m.ID)
		}
	}
	s.wanted = slices.DeleteFunc(partitionsOf(topics), func(p partition) bool { return len(s.subscribers[p.topic]) == 0 })
	return s
}

func (s *sharing) move(p partition, id string) {
	if owner, ok := s.owner[p]; ok {
		s.load[owner]--
	}
	s.owner[p] = id
	s.load[id]++
}

// waiting returns the partitions without an owner.
func (s *sharing) waiting() []partition {
	return slices.DeleteFunc(slices.Clone(s.wanted), func(p partition) bool { return s.owner[p] != "" })
}

func (s *sharing) assignment() group.Assignment {
	a := group.Assignment{}
	for _, m := range s.members {
		a[m.ID] = map[string][]int32{}
	}
	for _, p := range s.wanted {
		if owned := a[s.owner[p]]; owned != nil {
			owned[p.topic] = append(owned[p.topic], p.number)
		}
	}
	return a
}

// assignSticky returns an assignment that Kafka's StickyAssignor could make, or its
// CooperativeStickyAssignor in one round: then a partition that has to move gets no
// owner as long as another member has it.
func (k *Knobs) assignSticky(q group.Question) group.Answer {
	s := k.shareOut(q)
	for p, reader := range holders(q.Members, true) {
		mustWait := reader != "" && (reader != s.owner[p] || k.NeverHandsOver)
		if q.Op == group.Cooperative && mustWait && !k.MovesAtOnce {
			delete(s.owner, p)
		}
	}
	return k.assign(q.Topics, q.Members, func(a *assigner) {
		for _, p := range s.wanted {
			owner := slices.IndexFunc(a.members, func(m group.Member) bool { return m.ID == s.owner[p] }) // or nobody
			a.give(owner, p.topic, []int32{p.number})
		}
	})
}

// shareOut assigns each partition to a member. Members keep what they had, as far as the
// balance allows.
func (k *Knobs) shareOut(q group.Question) *sharing {
	s, had := newSharing(sortedByName(q.Topics), k.sortMembers(q.Members)), holders(q.Members, k.KeepsUnsubscribed)
	for _, p := range s.wanted {
		if had[p] != "" && !k.ForgetsOwned {
			s.move(p, had[p])
		}
	}
	for _, p := range s.waiting() {
		s.move(p, s.leastLoaded(p.topic))
	}
	if !k.NeverTakesAway {
		s.balance()
	}
	return s
}

func (s *sharing) leastLoaded(topic string) string {
	return slices.MinFunc(s.subscribers[topic], func(x, y string) int { return cmp.Compare(s.load[x], s.load[y]) })
}

// balance moves partitions from members that have many to those that have few, until
// no move is of use. The largest difference comes first.
func (s *sharing) balance() {
	for most := 2; most > 1; {
		var best partition
		most = 1
		for _, p := range s.wanted {
			if more := s.load[s.owner[p]] - s.load[s.leastLoaded(p.topic)]; more > most {
				best, most = p, more
			}
		}
		if most > 1 {
			s.move(best, s.leastLoaded(best.topic))
		}
	}
}

// isEven reports whether no member owns two partitions more than another.
func (s *sharing) isEven() bool {
	byLoad := func(a, b group.Member) int { return cmp.Compare(s.load[a.ID], s.load[b.ID]) }
	return s.load[slices.MaxFunc(s.members, byLoad).ID]-s.load[slices.MinFunc(s.members, byLoad).ID] <= 1
}

// holders returns the id of the member that holds each partition: the only one that
// says, in the newest generation, that it owned it. It must still subscribe to the
// topic, unless unsubscribed is true.
func holders(members []group.Member, unsubscribed bool) map[partition]string {
	byGeneration := func(a, b group.Member) int { return cmp.Compare(a.Generation, b.Generation) }
	newest, holder := map[partition]int32{}, map[partition]string{}
	for _, m := range slices.SortedStableFunc(slices.Values(members), byGeneration) {
		for topic, numbers := range m.Owned {
			for _, number := range numbers {
				p := partition{topic, number}
				generation, claimed := newest[p]
				newest[p], holder[p] = m.Generation, m.ID
				if claimed && generation == m.Generation || !unsubscribed && !slices.Contains(m.Topics, topic) {
					holder[p] = "" // two cannot both be right
				}
			}
		}
	}
	return holder
}
