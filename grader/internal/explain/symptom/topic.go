package symptom

import (
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

// A topic is a group.Topic together with the members that subscribe to it.
type topic struct {
	group.Topic
	isListed    bool           // isListed is true if the topic is in the request's list of topics.
	subscribers []group.Member // The subscribers are sorted by id.
}

// topicsOf returns the listed topics in their order, followed by the unlisted topics that members
// subscribe to.
func topicsOf(listed []group.Topic, members []group.Member) []topic {
	var topics []topic
	for _, t := range listed {
		topics = append(topics, topic{Topic: t, isListed: true})
	}

	for _, m := range members {
		for _, name := range slices.Compact(sorted(counterexample.Subscribed(m))) {
			i := slices.IndexFunc(topics, func(t topic) bool { return t.Name == name })
			if i < 0 {
				i = len(topics)
				topics = append(topics, topic{Name: name})
			}
			topics[i].subscribers = append(topics[i].subscribers, m)
		}
	}
	return topics
}

// WrongOrder is the symptom of an answer that would be correct for another order of the members.
const WrongOrder = "the correct ranges go to the wrong members"

// checkTopic examines how an answer divides a topic. It returns nil if the division is correct.
func checkTopic(c *counterexample.Case, t topic) checklist {
	got, correct := t.division(c.Got.Assignment), c.Expected.Assignment.Shares(t.Name, t.subscribers)
	if got.toOthers == 0 && slices.EqualFunc(got.shares, correct, slices.Equal) {
		return nil
	}

	n, m := int(t.Partitions), len(t.subscribers)
	isShared := n > 0 && m > 0
	isRange := !c.Request.Op.IsStrategy()
	hasGaps := isRange && slices.ContainsFunc(got.shares, hasGap)

	// isDivided means that the topic has several subscribers, that each partition belongs to exactly
	// one of them, and that no range has a gap.
	isDivided := n > 0 && m > 1 && got.existing == n && got.handedOut == n && got.toOthers == 0 && !hasGaps
	inRanges := isDivided && isRange
	gotSizes := sizes(got.shares)
	hasCorrectSizes := slices.Equal(sorted(gotSizes), sorted(sizes(correct)))
	hasCorrectRanges := slices.EqualFunc(inOrder(got.shares), inOrder(correct), slices.Equal)

	return checklist{
		{"you assign a topic that is not in the list of topics", !t.isListed},
		{"a member that does not subscribe to the topic gets partitions", got.toOthers > 0},
		{"nobody gets any partition of a topic", isShared && got.handedOut == 0},
		{"the first subscriber gets the whole topic", isDivided && n > 1 && gotSizes[0] == n},
		{"the last subscriber gets the whole topic", isDivided && n > 1 && gotSizes[m-1] == n},
		{"no subscriber gets more than one partition of a topic", isShared && m < n && slices.Max(gotSizes) <= 1},
		{"you hand out partitions that do not exist", got.invented > 0},
		{"a partition has two owners", got.hasTwoOwners},
		{"a partition has no owner", isShared && got.existing < n},
		{"a member gets partitions that are not in a row", isShared && hasGaps},
		{"the sizes of the ranges are wrong", inRanges && !hasCorrectSizes},
		{WrongOrder, inRanges && hasCorrectRanges},
		{"the extra partitions go to the wrong members", inRanges && !slices.Equal(gotSizes, sizes(correct))},
		{"the partitions go to the wrong members", isDivided},
		{"you divide the partitions wrongly", true},
	}
}

// A division summarises how an answer distributes the partitions of one topic.
type division struct {
	shares       [][]int32 // shares has the sorted partitions of each subscriber.
	handedOut    int       // handedOut counts each partition once for each of its owners.
	toOthers     int       // toOthers is the part of handedOut that goes to non-subscribers.
	existing     int       // existing counts the assigned partitions that the topic has.
	invented     int       // invented counts the assigned partitions that the topic does not have.
	hasTwoOwners bool
}

func (t topic) division(a group.Assignment) division {
	d := division{shares: a.Shares(t.Name, t.subscribers)}
	for p, ids := range a.Owners(t.Name) {
		d.handedOut += len(ids)
		d.hasTwoOwners = d.hasTwoOwners || slices.Min(ids) != slices.Max(ids)
		if 0 <= p && p < t.Partitions {
			d.existing++
		} else {
			d.invented++
		}
	}

	d.toOthers = d.handedOut
	for _, share := range d.shares {
		d.toOthers -= len(share)
	}
	return d
}

// hasGap reports whether the sorted partition numbers in share skip a number.
func hasGap(share []int32) bool {
	return len(share) > 0 && int(share[len(share)-1])-int(share[0]) >= len(share)
}

func inOrder(shares [][]int32) [][]int32 {
	return slices.SortedFunc(slices.Values(shares), slices.Compare)
}

func sizes(shares [][]int32) []int {
	var sizes []int
	for _, partitions := range shares {
		sizes = append(sizes, len(partitions))
	}
	return sizes
}
