package questions

import (
	"sync"

	"muster/grader/internal/kafka/group"
)

// Older names for what Small returns. New code calls Small or Sample.
var (
	SmallSubscriptions = shared(group.Decode)
	SmallGroups        = shared(group.Assign)
	SmallRoundRobin    = shared(group.RoundRobin)
	SmallSticky        = shared(group.Sticky)
	SmallCooperative   = shared(group.Cooperative)
)

func shared(op group.Op) func() []group.Question {
	return sync.OnceValue(func() []group.Question { return Small(op) })
}

// Random returns n questions of the lesson's three ops in turn. New code calls Draw.
func Random(seed uint64, n int) []group.Question {
	ops := []group.Op{group.Decode, group.Assign, group.Lead}
	all := make([]group.Question, n+len(ops))
	for i, op := range ops {
		for j, q := range Draw(op, seed, len(all)/len(ops)) {
			all[j*len(ops)+i] = q
		}
	}
	return all[:n]
}

// RandomFor is Draw for a strategy, and Random for any other op. New code calls Draw.
func RandomFor(op group.Op, seed uint64, n int) []group.Question {
	if op.IsStrategy() {
		return Draw(op, seed, n)
	}
	return Random(seed, n)
}
