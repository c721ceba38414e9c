package questions

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// Small returns all small questions of an op, in order of size. The result is shared:
// callers must not change it. group.Lead has none, since it only joins two other ops.
func Small(op group.Op) []group.Question {
	switch op {
	case group.Decode:
		return SmallSubscriptions()
	case group.Assign:
		return SmallGroups()
	case group.RoundRobin:
		return SmallRoundRobin()
	case group.Sticky:
		return SmallSticky()
	case group.Cooperative:
		return SmallCooperative()
	}
	return nil
}

// Sample returns the questions of an op that every program is asked, whatever the seed,
// in order of size: the smallest ones, and some of the others.
func Sample(op group.Op) []group.Question {
	const (
		smallest = 1000 // all of these are asked
		stride   = 61   // of the others, one in so many
	)
	all := Small(op)
	sample := slices.Clone(all[:min(smallest, len(all))])
	for i := smallest; i < len(all); i += stride {
		sample = append(sample, all[i])
	}
	return sample
}

// Draw returns n random questions of an op, the same for the same seed.
func Draw(op group.Op, seed uint64, n int) []group.Question {
	var drawn []group.Question
	for _, q := range RandomFor(op, seed, 3*n) {
		if q.Op == op {
			drawn = append(drawn, q)
		}
	}
	return drawn[:n]
}
