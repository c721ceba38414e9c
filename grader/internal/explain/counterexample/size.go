package counterexample

import (
	"cmp"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

// These weights say how much each element of a request adds to Case.Size. One byte or one partition
// adds 1.
const (
	topicCost    = 8
	ownedCost    = 16
	unsortedCost = 16 // This applies if the members are not sorted by id.
	memberCost   = 64
)

// Size returns a rough measure of how hard the request is to read.
func (c *Case) Size() int { return sizeOf(c.Request) }

func sizeOf(req group.Request) int {
	size := len(req.Metadata)
	if !slices.IsSortedFunc(req.Members, CompareIDs) {
		size += unsortedCost
	}

	for _, t := range req.Topics {
		size += topicCost + len(t.Name) + int(t.Partitions)
	}
	for _, m := range req.Members {
		size += memberCost + len(m.ID) + len(m.Metadata) + ownedCost*len(m.Owned)
		for _, topic := range m.Topics {
			size += topicCost + len(topic)
		}
	}
	return size
}

// CompareIDs orders members by their ids alone, as strings of bytes.
func CompareIDs(a, b group.Member) int { return strings.Compare(a.ID, b.ID) }

// CompareNames orders topics by their names.
func CompareNames(a, b group.Topic) int { return strings.Compare(a.Name, b.Name) }

// IsLarge reports whether a request is so large that answering it takes as long as answering hundreds
// of ordinary requests.
func IsLarge(req group.Request) bool {
	// Both limits are in the units of Case.Size. largeGroup corresponds to about 250 members. No
	// built-in test has a subscription larger than largeBytes, but an instructor may add one.
	const largeGroup, largeBytes = 20_000, 64 << 10

	if req.Op == group.Decode {
		return sizeOf(req) > largeBytes
	}
	return sizeOf(req) > largeGroup
}

// IsLarge reports whether the request of the case is large.
func (c *Case) IsLarge() bool { return IsLarge(c.Request) }

// IsHang reports whether the program timed out on a request so small that slowness alone cannot be
// the reason.
func (c *Case) IsHang() bool {
	return c.isSmall() && c.Got.HasFault(group.TimedOut) && !c.Got.HasCause(group.Slow)
}

// MayLoopForever reports whether the program used up its time or its memory on a small, valid
// request, and no cause is known that rules out an endless loop. A loop that prints has the cause
// group.Flood. With invalid bytes, the usual cause is a false count that the program trusts.
func (c *Case) MayLoopForever() bool {
	if !c.IsSlowFailure() || !c.isSmall() || c.Expected.Refusal != "" {
		return false
	}
	cause := c.Got.Fault.Cause
	return cause == "" || cause == group.Flood || cause == group.OutOfMemory
}

func (c *Case) isSmall() bool {
	// A group of about a dozen members has a Size of smallSize.
	const smallSize, fewPartitions = 1500, 100

	partitions := 0
	for _, t := range c.Request.Topics {
		partitions += int(t.Partitions)
	}
	return c.Size() <= smallSize && partitions <= fewPartitions
}

// IsTooSlow reports whether the program timed out on a request so large that slowness alone may be
// the reason.
func (c *Case) IsTooSlow() bool { return c.Got.HasFault(group.TimedOut) && !c.isSmall() }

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

// Clearest returns the case that is easiest to understand: the least unusual one (see oddities), with
// ties broken by size. It returns nil if there are no cases.
func (cases Cases) Clearest() *Case {
	if len(cases) == 0 {
		return nil
	}
	return slices.MinFunc(cases, func(a, b *Case) int {
		return cmp.Or(cmp.Compare(oddities(a.First), oddities(b.First)), cmp.Compare(a.Size(), b.Size()))
	})
}

// oddities returns a number that grows with the unusual features of a request, such as an empty group
// or a topic without partitions. A student assumes that anything unusual is the cause of the failure,
// so a case should have only the oddities that are needed to show the problem.
func oddities(req group.Request) int {
	if req.Op == group.Decode {
		s, _, isValid := splitSubscription(req.Metadata)
		hasEmptyUserData := s.UserData != nil && len(s.UserData) == 0
		return rank(!isValid, len(s.Topics) == 0, slices.Contains(s.Topics, ""), hasEmptyUserData)
	}

	isEmpty := func(t group.Topic) bool { return t.Partitions == 0 }
	hasOtherCount := func(m group.Member) bool { return len(Subscribed(m)) != len(req.Topics) }
	hasOddSubscription := HasNonSubscriber(req) || slices.ContainsFunc(req.Members, hasOtherCount)
	return rank(len(req.Members) == 0, len(req.Topics) == 0,
		slices.ContainsFunc(req.Topics, isEmpty), hasOddSubscription)
}

// rank reads the conditions as the digits of a binary number, so that each condition outweighs all
// later conditions together.
func rank(conditions ...bool) int {
	number := 0
	for _, condition := range conditions {
		number *= 2
		if condition {
			number++
		}
	}
	return number
}
