package generate

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// addHistory fills in, at random, the partitions that the members owned before the rebalance. The
// sticky strategies need this history. It changes the members in place.
func (r random) addHistory(req group.Request) {
	switch r.IntN(8) {
	case 0: // The group is new, so nobody owned anything.
		return
	case 1, 2: // Nothing has changed since the last rebalance.
		r.settle(req.Topics, req.Members)
	case 3: // The first member has just joined.
		r.settle(req.Topics, req.Members[1:])
	default:
		r.scatter(req)
	}

	if first := &req.Members[0]; slices.Contains(first.Topics, withoutMetadata) {
		claim(first, withoutMetadata, 0) // The member claims a partition of a deleted topic.
	}
}

// claim adds a partition to m.Owned, unless it is already there.
func claim(m *group.Member, topic string, partition int32) {
	if m.Owned == nil {
		m.Owned = map[string][]int32{}
	}
	if i, found := slices.BinarySearch(m.Owned[topic], partition); !found {
		m.Owned[topic] = slices.Insert(m.Owned[topic], i, partition)
	}
}

// settle simulates an earlier rebalance: each partition is claimed in turn by a subscriber that has
// the fewest partitions so far. The balance is often optimal, but the owners are random, so they
// differ from those that a program would choose.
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

// scatter lets random members claim most of the partitions, without regard to balance. In some
// groups, a member may claim partitions of a topic to which it no longer subscribes.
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

// outdate simulates a member that has missed a rebalance. That member has an older generation, and
// claims some partitions that other members may have received since.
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

// allShares returns groups with one topic and two or three members. There is a group for every
// combination of how many partitions each member owned, from 0 to maxPartitions-1. Some groups have
// one more partition, which nobody owned.
func (r random) allShares(op group.Op) []group.Request {
	var all []group.Request
	for _, shares := range slices.Concat(tuples(2, maxPartitions), tuples(3, maxPartitions)) {
		total := sum(shares)
		if r.oneIn(3) {
			total++
		}

		req := alikeGroup(Numbered("c", len(shares)), total)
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
		req := alikeGroup(Numbered("c", r.between(2, maxMembers)), r.between(1, maxPartitions))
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
		partitions := r.partitionCounts(r.between(2, 3))
		req := alikeGroup(Numbered("c", r.between(2, 4)), partitions...)
		for j, m := range req.Members {
			first := r.IntN(len(m.Topics))
			req.Members[j].Topics = slices.Clone(m.Topics[first:r.between(first+1, len(m.Topics))])
		}
		all[i] = req
	}
	return all
}
