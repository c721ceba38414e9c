package condition

import (
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

func (t topic) isUnwanted() bool { return len(t.subscribers) == 0 }
func (t topic) isEmpty() bool    { return t.isListed && t.Partitions == 0 }
func (t topic) isShared() bool   { return t.Partitions > 0 && len(t.subscribers) > 0 }

// leftOver returns how many partitions are left if each subscriber gets the same
// number.
func (t topic) leftOver() int {
	if !t.isShared() {
		return 0
	}
	return int(t.Partitions) % len(t.subscribers)
}

func (t topic) hasSubscriber(is func(group.Member) bool) bool {
	return slices.ContainsFunc(t.subscribers, is)
}

// shares returns the partitions of each subscriber, in ascending order.
func (t topic) shares(a group.Assignment) [][]int32 {
	var shares [][]int32
	for _, m := range t.subscribers {
		shares = append(shares, slices.Sorted(slices.Values(a[m.ID][t.Name])))
	}
	return shares
}

// observeTopic returns what the answer shows about the topic with an index.
func (g *consumerGroup) observeTopic(i int) *observation {
	t := g.topics[i]
	shares, right := t.shares(g.Got.Assignment), t.shares(g.Expected.Assignment)
	n, m := int(t.Partitions), len(t.subscribers)
	owners := g.Got.Assignment.Owners(t.Name)
	var handedOut, existing, toSubscribers int // partitions
	for p, ids := range owners {
		handedOut += len(ids)
		if p >= 0 && p < t.Partitions {
			existing++
		}
	}
	for _, s := range shares {
		toSubscribers += len(s)
	}
	o := newObservation(topicOfGroup, handedOut > toSubscribers || !slices.EqualFunc(shares, right, slices.Equal))
	isShared, isSharedBySeveral := t.isShared(), t.isShared() && m > 1
	isToShare := t.isListed && (isShared || handedOut > 0)
	isRange := !g.Question.Op.IsStrategy()
	hasGaps := isRange && slices.ContainsFunc(shares, func(p []int32) bool { return len(p) > 0 && int(p[len(p)-1]-p[0]) >= len(p) })
	isDivided := existing == n && handedOut == n && toSubscribers == n && !hasGaps // each partition has one owner
	hasRightSizes := slices.Equal(slices.Sorted(slices.Values(sizes(shares))), slices.Sorted(slices.Values(sizes(right))))

	o.symptom("you assign a topic that is not in the list of topics", !t.isListed, true)
	o.symptom("a member that does not subscribe to the topic gets partitions", t.isListed && m < len(g.members), handedOut > toSubscribers)
	o.symptom("nobody gets a partition", isShared, handedOut == 0)
	o.symptom("the first subscriber gets the whole topic", isSharedBySeveral && n > 1, isDivided && m > 0 && len(shares[0]) == n)
	o.symptom("the last subscriber gets the whole topic", isSharedBySeveral && n > 1, isDivided && m > 0 && len(shares[m-1]) == n)
	o.symptom("no subscriber gets more than one partition", isShared && n > m, !slices.ContainsFunc(shares, func(p []int32) bool { return len(p) > 1 }))
	o.symptom("you hand out partitions that do not exist", isToShare, existing < len(owners))
	o.symptom("some partitions have two owners", isSharedBySeveral, len(owners) < handedOut)
	o.symptom("some partitions have no owner", isShared, existing < n)
	o.symptom("a member gets partitions that are not in a row", isShared, hasGaps)
	o.symptom("the sizes of the ranges are wrong", isSharedBySeveral && isRange, isDivided && !hasRightSizes)
	o.symptom("the right ranges go to the wrong members", isSharedBySeveral && isRange, isDivided && slices.EqualFunc(inOrder(shares), inOrder(right), slices.Equal))
	o.symptom("the extra partitions go to the wrong members", t.leftOver() > 0 && isRange, isDivided && hasRightSizes && !slices.Equal(sizes(shares), sizes(right)))
	o.symptom("the partitions go to the wrong members", isSharedBySeveral, isDivided)
	o.symptom("you divide the partitions wrongly", isToShare, true)
	g.factsOfTopic(o, t)
	g.factsOfPlace(o, i)
	return o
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

func (g *consumerGroup) factsOfTopic(o *observation, t topic) {
	n, m := int(t.Partitions), len(t.subscribers)
	o.fact("the topic has only one subscriber", m == 1)
	o.fact("the topic has two or more subscribers", m > 1)
	o.fact("the topic has three or more subscribers", m > 2)
	o.fact("the partitions can be shared evenly", t.leftOver() == 0)
	o.fact("the partitions cannot be shared evenly", t.leftOver() > 0)
	o.fact("two or more partitions are left over", t.leftOver() > 1)
	o.fact("there are more subscribers than partitions", m > n)
	o.fact("there are at least as many partitions as subscribers", m <= n)
	o.fact("there are more partitions than subscribers", m < n)
	o.fact("the topic has only one partition", n == 1)
	o.fact("the topic has two or more partitions", n > 1)

	arrived := g.Question.Members
	isWantedBy := func(id string) bool { return t.hasSubscriber(func(m group.Member) bool { return m.ID == id }) }
	o.fact("some members do not subscribe to the topic", m < len(arrived))
	o.fact("the member with the first id does not subscribe to the topic", len(arrived) > 0 && !isWantedBy(g.members[0].ID))
	o.fact("the member that joined first does not subscribe to the topic", len(arrived) > 0 && !isWantedBy(arrived[0].ID))
	o.fact("the member that joined last does not subscribe to the topic", len(arrived) > 0 && !isWantedBy(arrived[len(arrived)-1].ID))
	o.fact("a member lists the topic twice", t.hasSubscriber(func(m group.Member) bool { return slices.Contains(m.Topics[slices.Index(m.Topics, t.Name)+1:], t.Name) }))
	o.fact("the members did not join in the order of their ids", !slices.IsSortedFunc(arrived, func(a, b group.Member) int { return strings.Compare(a.ID, b.ID) }))
	o.fact("some of the member ids have capital letters", t.hasSubscriber(func(m group.Member) bool { return strings.ToLower(m.ID) != m.ID }))
	o.fact("some of the member ids have numbers in them", t.hasSubscriber(func(m group.Member) bool { return strings.ContainsAny(m.ID, "0123456789") }))
}

const hasEarlierTopic = "an earlier topic has subscribers and partitions"

// factsOfPlace adds facts about the place of a topic among the others.
func (g *consumerGroup) factsOfPlace(o *observation, i int) {
	t := g.topics[i]
	earlier := func(is func(topic) bool) bool { return slices.ContainsFunc(g.topics[:i], is) }
	o.fact("another topic has no subscribers", slices.ContainsFunc(g.topics, func(other topic) bool { return other.isUnwanted() && other.Name != t.Name }))
	o.fact("there are two or more topics", len(g.Question.Topics) > 1)
	o.fact("the topic is the first in the list", i == 0)
	o.fact("the topic is not the first in the list", i > 0)
	o.fact("the topic is the last in the list", i == len(g.Question.Topics)-1)
	o.fact("another topic follows in the list", i < len(g.Question.Topics)-1)
	o.fact("an earlier topic has no subscribers", earlier(topic.isUnwanted))
	o.fact("an earlier topic has no partitions", earlier(topic.isEmpty))
	o.fact(hasEarlierTopic, earlier(topic.isShared))
	o.fact("a subscriber also gets partitions of an earlier topic", earlier(func(before topic) bool {
		return before.isShared() && t.hasSubscriber(func(m group.Member) bool { return slices.Contains(m.Topics, before.Name) })
	}))
}
