package reference

import (
	"fmt"
	"maps"
	"slices"

	"muster/grader/internal/kafka/group"
)

// Invariant is a property that every correct answer to group.Sticky or group.Cooperative has.
// Several different answers can satisfy all invariants. starter/beyond.md states the invariants for
// students.
type Invariant int

// The invariants, in the order in which they are checked. NoInvariant means that none is broken.
const (
	NoInvariant Invariant = iota

	// Valid requires that every member is in the answer, and that each partition has one owner,
	// which subscribes to its topic. In cooperative-sticky, a partition may also have no owner.
	Valid

	// Unclaimed requires, in cooperative-sticky, that a partition that nobody owned gets an owner
	// at once.
	Unclaimed

	// Free requires, in cooperative-sticky, that no member gets a partition that another member
	// still reads.
	Free

	// Balanced requires that no partition could move to a subscriber that has at least two
	// partitions fewer than its owner.
	Balanced

	// Unmoved limits how many partitions move, in all rounds together. If all members subscribe to
	// the same topics, only the minimum number needed for balance may move. If the subscriptions
	// differ, Unmoved covers only one case: nothing may move if every partition had an owner and
	// the balance was already optimal. Kafka itself promises no more.
	Unmoved

	// Completed requires, in cooperative-sticky, that every partition has an owner after the last round.
	Completed
)

// maxRounds limits the rounds of a cooperative-sticky rebalance. Kafka never needs more.
const maxRounds = 3

// BrokenInvariant returns the first invariant that an answer breaks, and a sentence without a full
// stop that says how. It returns NoInvariant if the answer is correct.
func BrokenInvariant(req group.Request, a group.Answer) (Invariant, string) {
	if a.Assignment == nil {
		return Valid, "there is no assignment"
	}
	v := newInvariantChecker(req, a).check()
	return v.invariant, v.sentence
}

// Offending returns the partitions that break the invariant that BrokenInvariant returns, by topic and
// in ascending order. The request must be for a sticky strategy. The result is empty if no partition is
// to blame, as when only an idle member is missing.
func Offending(req group.Request, a group.Answer) map[string][]int32 {
	if a.Assignment == nil {
		return nil
	}

	byTopic := map[string][]int32{}
	for _, p := range newInvariantChecker(req, a).check().partitions {
		byTopic[p.Topic] = append(byTopic[p.Topic], p.Number)
	}
	for topic, numbers := range byTopic {
		slices.Sort(numbers)
		byTopic[topic] = slices.Compact(numbers)
	}
	return byTopic
}

// NextRound returns the request for the round that follows an answer to group.Cooperative. In that
// request, the members own what the answer gave them. NextRound returns false if the answer breaks
// an invariant, or if every partition has an owner.
//
// The members' generations are not advanced, because the checker still needs them to decide whose
// claim counted in the first round.
func NextRound(req group.Request, a group.Answer) (next group.Request, ok bool) {
	if req.Op != group.Cooperative || a.Assignment == nil {
		return req, false
	}
	c := newInvariantChecker(req, a)
	if c.check().invariant != NoInvariant || len(c.waiting()) == 0 {
		return c.request, false
	}

	next = c.request
	next.Earlier = next.Before()
	next.Members = slices.Clone(next.Members)
	for i, m := range next.Members {
		next.Members[i].Owned = a.Assignment[m.ID]
	}
	return next, true
}

// violation says how an answer breaks an invariant.
type violation struct {
	invariant  Invariant
	sentence   string            // sentence describes the first offence only.
	partitions []group.Partition // partitions lists every offending partition.
}

// invariantChecker tests an assignment against the invariants in a fixed order (see check), and stops
// at the first one that is broken.
type invariantChecker struct {
	// sharing holds the owners of the partitions, once checkValid has copied them from got.
	*sharing

	// request is the request of the last round, and got is the answer to it.
	request group.Request
	got     group.Assignment

	// rounds[r][p] is the member that read partition p before round r (see sharing.readers).
	rounds [][]int

	found violation
}

func newInvariantChecker(req group.Request, a group.Answer) *invariantChecker {
	if a.LastRound != nil {
		req = *a.LastRound
	}

	c := &invariantChecker{sharing: newSharing(req.Topics, req.Members), request: req, got: a.Assignment}
	for _, claims := range req.Before() {
		c.rounds = append(c.rounds, c.readers(claims))
	}
	return c
}

// check returns the violation of the first broken invariant. It must be called only once.
func (c *invariantChecker) check() violation {
	checks := []func(){c.checkValid}
	switch c.request.Op {
	case group.Sticky:
		checks = append(checks, c.checkBalanced, c.checkUnmoved)
	case group.Cooperative:
		checks = append(checks, c.checkUnclaimed, c.checkFree, c.checkBalanced, c.checkUnmoved, c.checkCompleted)
	}

	for _, check := range checks {
		check()
		if c.found.invariant != NoInvariant {
			break
		}
	}
	return c.found
}

// report records that an invariant is broken. Only the first call has an effect.
func (c *invariantChecker) report(invariant Invariant, format string, args ...any) {
	if c.found.invariant == NoInvariant {
		c.found.invariant = invariant
		c.found.sentence = fmt.Sprintf(format, args...)
	}
}

// blame is like report, but also adds p to the offending partitions.
func (c *invariantChecker) blame(p group.Partition, invariant Invariant, format string, args ...any) {
	c.report(invariant, format, args...)
	c.found.partitions = append(c.found.partitions, p)
}

// quotedID is a member id whose String method quotes it. This defers the quoting until a message is
// actually formatted.
type quotedID string

func (id quotedID) String() string { return group.Names([]string{string(id)}) }

func (c *invariantChecker) id(member int) quotedID { return quotedID(c.members[member].ID) }

// reader returns the member that was reading a partition before the last round. The result can also
// be one of the constants nobody and disputed.
func (c *invariantChecker) reader(partition int) int { return c.rounds[len(c.rounds)-1][partition] }

func (c *invariantChecker) checkValid() {
	indexes := make(map[string]int, len(c.members))
	for member, m := range c.members {
		indexes[m.ID] = member
		if _, ok := c.got[m.ID]; !ok {
			c.report(Valid, "member %s is missing from your answer", c.id(member))
		}
	}

	for _, id := range slices.Sorted(maps.Keys(c.got)) {
		member, ok := indexes[id]
		if !ok {
			c.report(Valid, "your answer has member %s, which is not in the group", quotedID(id))
			continue
		}
		for _, topic := range slices.Sorted(maps.Keys(c.got[id])) {
			for _, number := range c.got[id][topic] {
				c.checkOwner(group.Partition{Topic: topic, Number: number}, member)
			}
		}
	}

	if c.request.Op != group.Cooperative {
		for _, p := range c.waiting() {
			c.blame(p, Valid, "%s has no owner", p)
		}
	}
}

// checkOwner records member as the owner of p, or reports why that breaks the invariant Valid.
func (c *invariantChecker) checkOwner(p group.Partition, member int) {
	switch i, exists := c.find(p.Topic, p.Number); {
	case !slices.Contains(c.members[member].Topics, p.Topic):
		c.blame(p, Valid, "%s gets %s, but does not subscribe to that topic", c.id(member), p)
	case !exists:
		c.blame(p, Valid, "%s gets %s, which does not exist", c.id(member), p)
	case c.partitions[i].owner == member:
		c.blame(p, Valid, "%s gets %s twice", c.id(member), p)
	case c.partitions[i].owner != nobody:
		c.blame(p, Valid, "%s goes to both %s and %s", p, c.id(c.partitions[i].owner), c.id(member))
	default:
		c.move(i, member)
	}
}

func (c *invariantChecker) checkUnclaimed() {
	format := "nobody had %s, so it needs an owner in the first answer"
	if len(c.rounds) > 1 {
		format = "nobody has %s any more, so it needs an owner in this answer"
	}

	for i, p := range c.partitions {
		if p.owner == nobody && c.reader(i) == nobody {
			c.blame(p.Partition, Unclaimed, format, p)
		}
	}
}

func (c *invariantChecker) checkFree() {
	for i, p := range c.partitions {
		if reader := c.reader(i); reader >= 0 && p.owner != nobody && p.owner != reader {
			c.blame(p.Partition, Free, "%s goes to %s while %s still reads it", p, c.id(p.owner), c.id(reader))
		}
	}
}

func (c *invariantChecker) checkBalanced() {
	if len(c.waiting()) > 0 {
		return // The balance is judged in a later round, when every partition has an owner.
	}

	i, to, ok := c.bestMove()
	if !ok {
		return
	}

	// Blame every partition of the overloaded member that the other member could take, since moving
	// any of them would improve the balance.
	const format = "%s has %d partitions and %s has %d, although %[3]s could take one from %[1]s"
	from := c.partitions[i].owner
	for _, p := range c.partitions {
		if p.owner == from && slices.Contains(p.subscribers, to) {
			c.blame(p.Partition, Balanced, format, c.id(from), c.load[from], c.id(to), c.load[to])
		}
	}
}

func (c *invariantChecker) checkCompleted() {
	if len(c.rounds) < maxRounds {
		return
	}
	for _, p := range c.waiting() {
		c.blame(p, Completed, "%s still has no owner after %d rounds", p, maxRounds)
	}
}
