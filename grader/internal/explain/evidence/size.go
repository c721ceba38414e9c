package evidence

import (
	"cmp"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

// What the parts of a question cost a reader, compared with one byte or one partition.
const (
	topicCost    = 8
	ownedCost    = 16
	unsortedCost = 16 // the members do not arrive in the order of their ids
	memberCost   = 64
)

// Size returns a rough measure of how hard the question is to read.
func (c *Case) Size() int {
	q := c.Question
	size := len(q.Metadata)
	if !slices.IsSortedFunc(q.Members, compareIDs) {
		size += unsortedCost
	}

	for _, t := range q.Topics {
		size += topicCost + len(t.Name) + int(t.Partitions)
	}
	for _, m := range q.Members {
		size += memberCost + len(m.ID) + len(m.Metadata) + ownedCost*len(m.Owned)
		for _, topic := range m.Topics {
			size += topicCost + len(topic)
		}
	}
	return size
}

func compareIDs(a, b group.Member) int { return strings.Compare(a.ID, b.ID) }

// IsLarge reports whether answering the question takes as long as thousands of others.
func (c *Case) IsLarge() bool {
	const largeSize = 20_000 // about 250 members
	return c.Question.Op != group.Decode && c.Size() > largeSize
}

// WithoutLarge returns the cases that are not large.
func (cases Cases) WithoutLarge() Cases {
	return cases.Filter(func(c *Case) bool { return !c.IsLarge() })
}

// Smallest returns the first case of the smallest size, or nil if there are no cases.
func (cases Cases) Smallest() *Case {
	if len(cases) == 0 {
		return nil
	}
	return slices.MinFunc(cases, func(a, b *Case) int { return cmp.Compare(a.Size(), b.Size()) })
}

// Clearest returns the smallest of the cases with the fewest oddities, or nil if there
// are no cases.
func (cases Cases) Clearest() *Case {
	if len(cases) == 0 {
		return nil
	}
	return slices.MinFunc(cases, func(a, b *Case) int {
		return cmp.Or(cmp.Compare(a.oddities(), b.oddities()), cmp.Compare(a.Size(), b.Size()))
	})
}

// oddities counts what is unusual about a case. A reader takes anything unusual for the
// cause, so a case should have only those oddities that the problem needs.
func (c *Case) oddities() int {
	q := c.Question
	isEmpty := func(t group.Topic) bool { return t.Partitions == 0 }
	isChoosy := func(m group.Member) bool {
		isUnwanted := func(t group.Topic) bool { return !slices.Contains(m.Topics, t.Name) }
		return len(m.Topics) != len(q.Topics) || slices.ContainsFunc(q.Topics, isUnwanted)
	}

	count := 0
	for _, isOdd := range []bool{
		c.Expected.Refusal != "",
		len(q.Members) == 0,
		len(q.Topics) == 0,
		slices.ContainsFunc(q.Topics, isEmpty),
		q.Op != group.Lead && slices.ContainsFunc(q.Members, isChoosy),
	} {
		if isOdd {
			count++
		}
	}
	return count
}
