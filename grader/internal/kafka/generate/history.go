package generate

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// addHistory says what the members of a group had before, for the sticky strategies.
func (r random) addHistory(req group.Request) {
	switch r.IntN(8) {
	case 0: // the group is new
		return
	case 1, 2: // nothing has changed
		r.settle(req.Topics, req.Members)
	case 3: // the first member is new
		r.settle(req.Topics, req.Members[1:])
	default:
		r.scatter(req)
	}

	if first := &req.Members[0]; slices.Contains(first.Topics, withoutMetadata) {
		claim(first, withoutMetadata, 0) // this topic is gone
	}
}

// claim adds a partition to what a member had, unless it is there.
func claim(m *group.Member, topic string, partition int32) {
	if m.Owned == nil {
		m.Owned = map[string][]int32{}
	}
	if i, found := slices.BinarySearch(m.Owned[topic], partition); !found {
		m.Owned[topic] = slices.Insert(m.Owned[topic], i, partition)
	}
}

// settle gives each partition to a subscriber with the fewest. The balance is often the best
// there is, but the owners are not those that a program would choose.
func (r random) settle(topics []group.Topic, members []group.Member) {
	load := make([]int, len(members))
	for _, t := range topics {
		var subscribers []int
		for _, i := range r.Perm(len(members)) {
			if slices.Contains(members[i].Topics, t.Name) {
				subscribers = append(subscribers, i)
			}
		}
		if len(subscribers) == 0 {
			continue
		}

		for _, p := range r.Perm(int(t.Partitions)) {
			owner := slices.MinFunc(subscribers, func(a, b int) int { return load[a] - load[b] })
			claim(&members[owner], t.Name, int32(p))
			load[owner]++
		}
	}
}

// scatter gives most partitions to any member. In some groups, a member has left the topic
// of a partition since.
func (r random) scatter(req group.Request) {
	mayHaveLeft := r.oneIn(2)
	for _, t := range req.Topics {
		for p := range t.Partitions {
			m := &req.Members[r.IntN(len(req.Members))]
			if !r.oneIn(4) && (mayHaveLeft || slices.Contains(m.Topics, t.Name)) {
				claim(m, t.Name, p)
			}
		}
	}
}

// outdate lets one member miss a rebalance. It has an older generation, and claims some
// partitions that others have got since.
func (r random) outdate(req group.Request) {
	current := int32(r.between(2, 12))
	for i := range req.Members {
		req.Members[i].Generation = current
	}

	late := &req.Members[r.IntN(len(req.Members))]
	late.Generation = current - 1
	for _, t := range req.Topics {
		for p := range t.Partitions {
			if slices.Contains(late.Topics, t.Name) && !r.oneIn(3) {
				claim(late, t.Name, p)
			}
		}
	}
}

// allShares returns groups with one topic, of which two or three members had every number
// of partitions below maxPartitions. Some have one more partition, which nobody had.
func (r random) allShares(op group.Op) []group.Request {
	var all []group.Request
	for _, shares := range slices.Concat(tuples(2, maxPartitions), tuples(3, maxPartitions)) {
		total := sum(shares)
		if r.oneIn(3) {
			total++
		}

		req := alikeGroup(numbered("c", len(shares)), total)
		req.Op = op
		left := r.Perm(total)
		for i, share := range shares {
			for _, p := range left[:share] {
				claim(&req.Members[i], req.Topics[0].Name, int32(p))
			}
			left = left[share:]
		}
		all = append(all, req)
	}
	return all
}

// outdatedGroups returns small groups in which one member has missed a rebalance.
func (r random) outdatedGroups(op group.Op) []group.Request {
	const count = 60

	var all []group.Request
	for len(all) < count {
		req := alikeGroup(numbered("c", r.between(2, maxMembers)), r.between(1, maxPartitions))
		req.Op = op
		r.settle(req.Topics, req.Members[r.IntN(2):])
		r.outdate(req)
		if Fair(req) {
			all = append(all, req)
		}
	}
	return all
}

// mixedGroups returns groups of a few members that subscribe to different topics.
func (r random) mixedGroups() []group.Request {
	const count = 120

	all := make([]group.Request, count)
	for i := range all {
		partitions := make([]int, r.between(2, 3))
		for j := range partitions {
			partitions[j] = r.between(1, maxPartitions)
		}

		req := alikeGroup(numbered("c", r.between(2, 4)), partitions...)
		for j, m := range req.Members {
			first := r.IntN(len(m.Topics))
			req.Members[j].Topics = slices.Clone(m.Topics[first:r.between(first+1, len(m.Topics))])
		}
		all[i] = req
	}
	return all
}
