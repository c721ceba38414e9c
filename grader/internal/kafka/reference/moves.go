package reference

import (
	"fmt"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

func (c *invariantChecker) checkUnmoved() {
	lost := c.losses()
	moves := len(slices.Concat(lost...))
	if moves == 0 {
		return
	}

	required, ok := c.requiredLosses(lost)
	needed := 0
	for _, n := range required {
		needed += n
	}
	if !ok || moves <= needed {
		return
	}

	moved := text.Count(moves, "partition")
	if len(c.rounds) > 1 {
		moved += fmt.Sprintf(" in %d rounds", len(c.rounds))
	}
	for member, partitions := range lost {
		for _, p := range partitions[min(required[member], len(partitions)):] {
			c.blame(p, Unmoved, "you move %s, and %s: %s could keep %s", moved, enough(needed), c.id(member), p)
		}
	}
}

func enough(moves int) string {
	switch moves {
	case 0:
		return "none has to move"
	case 1:
		return "1 is enough"
	}
	return fmt.Sprintf("%d are enough", moves)
}

// losses returns, for each member, the partitions that were taken from it in any round
// although it still subscribes to their topics.
func (c *invariantChecker) losses() [][]group.Partition {
	lost := make([][]group.Partition, len(c.members))
	for round, readers := range c.rounds {
		for i, p := range c.partitions {
			next := p.owner
			if round+1 < len(c.rounds) {
				next = c.rounds[round+1][i]
			}
			if reader := readers[i]; reader != next && p.isWantedBy(reader) {
				lost[reader] = append(lost[reader], p.Partition)
			}
		}
	}
	return lost
}

// requiredLosses returns how many partitions each member loses in an optimal answer, which is one
// with the fewest moves. If several answers are optimal, it uses the one that is closest to the
// actual losses in lost. It returns false if the invariant Unmoved does not apply to the group.
func (c *invariantChecker) requiredLosses(lost [][]group.Partition) ([]int, bool) {
	before := newSharing(c.request.Topics, c.members)
	for i, reader := range c.rounds[0] {
		if before.partitions[i].isWantedBy(reader) {
			before.move(i, reader)
		}
	}

	required := make([]int, len(c.members))
	if !c.request.SubscribeAlike() {
		return required, len(before.waiting()) == 0 && before.hasBestBalance()
	}

	share := len(c.partitions) / len(c.members)
	var above []int // above lists the members that owned more than an equal share.
	for member, had := range before.load {
		if had > share {
			required[member] = had - share
			above = append(above, member)
		}
	}

	// If the partitions do not divide evenly, some of these members may keep one extra partition.
	// The extra ones go to the members that keep the most partitions in the program's answer.
	kept := func(member int) int { return before.load[member] - len(lost[member]) }
	slices.SortStableFunc(above, func(a, b int) int { return kept(b) - kept(a) })
	largerShares := len(c.partitions) % len(c.members)
	for _, member := range above[:min(largerShares, len(above))] {
		required[member]--
	}
	return required, true
}
