package mistake

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// assignorMetamorphicTests returns the metamorphic tests about range and round-robin.
func assignorMetamorphicTests() []metamorphicTest {
	two := sharing(6, "c1", "c2")
	three := sharing(6, "c1", "c2", "c3")
	twoOfThree := joined(two, "c3") // c3 subscribes to nothing.

	return []metamorphicTest{
		{id: numericOrder, relations: numericRelations(), affects: hasUnlikeIDs},
		{id: "case-insensitive-order", relations: letterCaseRelations(), affects: hasUnlikeIDs},
		{id: "arrival-order", relations: arrivalRelations(), affects: arrivesUnsorted},
		{
			id:        topicsNotIndependent,
			relations: secondTopicRelations(),
			affects:   hasSeveralTopics,
			describe:  describeSecondTopic,
		},
		{id: "empty-members-dropped", relations: idleRelations(), affects: lacksOnlyMembers},
		{id: sameEntryForAll, affects: hasEqualEntries, relations: []relation{{
			{base: twoOfThree, changed: sharing(2, "c1", "c2"), holds: bothHaveEqualEntries},
			{base: three, changed: apart("a", "b"), holds: bothHaveEqualEntries},
			{base: two, changed: joined(sharing(2), "c1"), holds: leavesUnwantedTopic},
		}}},
		{id: "unsubscribed-topic", affects: hasNonSubscriber, relations: []relation{
			{{base: two, changed: joined(sharing(2, "c1"), "c3"), holds: servesNonSubscriber}},
			{{base: two, changed: twoOfThree, holds: servesNonSubscriber}},
			{{base: two, changed: joined(two, "c3", "x"), holds: servesNonSubscriber}},
			{{base: two, changed: joined(sharing(2), "c3"), holds: servesNonSubscriber}},
		}},
		{id: "divides-by-all-members", affects: hasNonSubscriber, relations: []relation{{
			{base: two, changed: twoOfThree, holds: changes("a")},
			{base: three, changed: twoOfThree, holds: losesOnlyLastShare},
			// The last comparison rules out a program that always skips the last member.
			{base: two, changed: three, holds: gives("c3", "a")},
		}}},
		{id: "leader-topics-only", affects: hasNonSubscriber, relations: []relation{{
			{base: twoTopics(2, 2, "c1", "c2"), changed: apart("a", "b"), holds: loses("b")},
			{base: twoTopics(2, 2, "c1", "c2"), changed: apart("b", "a"), holds: loses("a")},
			{base: three, changed: two, holds: gives("c2", "a")},
		}}},
		{id: "one-topic-per-member", affects: hasSeveralTopics, relations: []relation{
			{{base: apart("a", "b"), changed: twoTopics(2, 2, "c1"), holds: loses("a")}},
			{{base: apart("a", "b"), changed: twoTopics(2, 2, "c1"), holds: loses("b")}},
		}},
		{id: "unknown-topic-assigned", affects: hasUnknownTopic, relations: []relation{
			{{base: two, changed: joined(sharing(1), "c1", "a", "x"), holds: gives("c1", "x")}},
		}},
		{id: "duplicate-subscription-counted", affects: repeatsTopic, relations: []relation{
			{{base: two, changed: joined(sharing(6, "c1"), "c2", "a", "a"), holds: shrinksFirstShare}},
		}},
		{id: "no-subscriber-crash", affects: Named("no-subscriber-crash").Needs, relations: []relation{
			{{base: twoOfThree, changed: joined(sharing(1), "c1"), holds: beginsToCrash}},
			{{base: twoOfThree, changed: sharing(1), holds: beginsToCrash}},
		}},
		{id: "turn-starts-over", affects: hasSeveralTopics, relations: []relation{{
			{base: only("b", twoTopics(1, 2, "c1", "c2")), changed: twoTopics(1, 2, "c1", "c2"), holds: keeps("b")},
			{base: twoTopics(1, 3, "c1", "c2", "c3"), changed: twoTopics(2, 3, "c1", "c2", "c3"), holds: keeps("b")},
			// The last comparison rules out a program that only takes topic b first.
			{base: twoTopics(2, 3, "c1", "c2"), changed: twoTopics(2, 4, "c1", "c2"), holds: keeps("a")},
		}}},
		{id: "topic-arrival-order", affects: hasSeveralTopics, relations: []relation{
			{{base: twoTopics(1, 1, "c1", "c2"), changed: reversed(twoTopics(1, 1, "c1", "c2")), holds: changes("a")}},
		}},
	}
}

// idStyles are formats of member ids. A program that sorts ids by their numbers may recognise the
// number in only one of these formats.
var idStyles = []string{
	"c%d", "consumer-%d", "consumer-%d-fa", "consumer-app-%d", "C%d", "m%d", "m-%d", "host-%d-consumer-1",
}

// numericRelations returns relations that detect ids being sorted as numbers. Each comparison starts
// from ids such as c1 and c2, and renames them without changing their order as text, for example to
// c10 and c2. A program that sorts numerically swaps the two members' shares exactly when the first
// number is the larger.
func numericRelations() []relation {
	numbers := [][2]int{{10, 2}, {11, 9}, {100, 20}, {12, 3}, {30, 4}, {3, 4}, {12, 13}, {5, 70}, {6, 8}, {21, 35}}

	var relations []relation
	for _, partitions := range []int32{2, 5} {
		for _, style := range idStyles {
			var r relation
			for _, pair := range numbers {
				c := comparison{
					base:    sharing(partitions, fmt.Sprintf(style, 1), fmt.Sprintf(style, 2)),
					changed: sharing(partitions, fmt.Sprintf(style, pair[0]), fmt.Sprintf(style, pair[1])),
					holds:   staysInPlace,
				}
				if pair[0] > pair[1] {
					c.holds = changesPlaces
				}
				r = append(r, c)
			}
			relations = append(relations, r)
		}
	}
	return relations
}

// letterCaseRelations returns a relation that detects sorting without regard to case. Kafka puts
// capital letters before all small letters, so "Bob" comes before "ann".
func letterCaseRelations() []relation {
	base := sharing(2, "ann", "bob")

	var r relation
	for _, pair := range [][2]string{{"Bob", "ann"}, {"Dan", "cat"}, {"Max", "eve"}, {"Sam", "kim"}, {"Zoe", "tom"}} {
		capital, small := pair[0], pair[1]
		control := sharing(2, text.Capitalize(small), strings.ToLower(capital))
		r = append(r,
			comparison{base: base, changed: sharing(2, capital, small), holds: changesPlaces},
			comparison{base: base, changed: control, holds: staysInPlace})
	}
	return []relation{r}
}

// arrivalRelations returns relations that detect a missing sort. Each comparison reverses the order
// in which two members join, and checks that the first to join still gets the same share. With two
// members every wrong order looks alike, so the last comparison shuffles five.
func arrivalRelations() []relation {
	shuffled := comparison{
		base:    sharing(10, "c1", "c2", "c3", "c4", "c5"),
		changed: sharing(10, "dora", "bo", "eve", "carla", "ann"),
		holds:   staysInPlace,
	}

	var relations []relation
	for _, partitions := range []int32{2, 5} {
		var r relation
		for _, style := range idStyles {
			first, second := fmt.Sprintf(style, 1), fmt.Sprintf(style, 2)
			r = append(r, comparison{
				base:    sharing(partitions, first, second),
				changed: sharing(partitions, second, first),
				holds:   keeps("a"),
			})
		}
		relations = append(relations, append(r, shuffled))
	}
	return relations
}

// secondTopicRelations returns relations that detect one topic affecting another. Each compares how a
// topic is divided when it is alone and when the group has a second topic.
func secondTopicRelations() []relation {
	var relations []relation
	for _, ids := range [][]string{{"c1", "c2"}, {"c1", "c2", "c3"}, {"c1", "c2", "c3", "c4", "c5"}} {
		for _, sizes := range [][2]int32{{1, 1}, {2, 2}, {3, 3}, {4, 7}} {
			both := twoTopics(sizes[0], sizes[1], ids...)
			for _, topic := range []string{"b", "a"} {
				relations = append(relations, relation{{base: only(topic, both), changed: both, holds: changes(topic)}})
			}
		}
	}
	return relations
}

// idleRelations returns relations that detect a member without partitions being left out of the
// answer. There is one relation for each reason why a member can get nothing.
func idleRelations() []relation {
	dropsMember := func(base, changed *counterexample.Case) bool {
		return hasContent(base.Got) && !lacksMembers(base) && lacksMembers(changed)
	}

	var relations []relation
	for _, idle := range []group.Request{
		sharing(1, "c1", "c2"),
		joined(sharing(1, "c1"), "c2"),
		joined(sharing(1, "c1"), "c2", "x"),
		sharing(0, "c1", "c2"),
	} {
		relations = append(relations, relation{{base: sharing(4, "c1", "c2"), changed: idle, holds: dropsMember}})
	}
	return relations
}

// The following functions build the groups that the metamorphic tests send.

// sharing returns a group with one topic, a, to which all the given members subscribe.
func sharing(partitions int32, ids ...string) group.Request {
	return only("a", twoTopics(partitions, 0, ids...))
}

// twoTopics returns a group whose members all subscribe to topics a and b. The parameters a and b are
// the topics' partition counts.
func twoTopics(a, b int32, ids ...string) group.Request {
	req := group.Request{Topics: []group.Topic{{Name: "a", Partitions: a}, {Name: "b", Partitions: b}}}
	for _, id := range ids {
		req = joined(req, id, "a", "b")
	}
	return req
}

// apart returns a group with topics a and b, in which c1 subscribes only to first and c2 only to
// second.
func apart(first, second string) group.Request {
	return joined(joined(twoTopics(2, 2), "c1", first), "c2", second)
}

// only returns a group with the members of req and only the given topic, to which they all subscribe.
func only(topic string, req group.Request) group.Request {
	i := slices.IndexFunc(req.Topics, func(t group.Topic) bool { return t.Name == topic })
	alone := group.Request{Topics: req.Topics[i : i+1]}
	for _, m := range req.Members {
		alone = joined(alone, m.ID, topic)
	}
	return alone
}

// joined returns the group with one more member.
func joined(req group.Request, id string, topics ...string) group.Request {
	req.Members = append(slices.Clip(req.Members), group.Member{ID: id, Topics: topics})
	return req
}

// reversed returns the group with its two topics listed the other way round.
func reversed(req group.Request) group.Request {
	req.Topics = []group.Topic{req.Topics[1], req.Topics[0]}
	return req
}

// The following functions compare the two answers of a comparison. See the type outcome.

// shares returns what each member gets of a topic, in the order of arrival.
func shares(c *counterexample.Case, topic string) [][]int32 {
	return c.Got.Assignment.Shares(topic, c.Request.Members)
}

func sameShares(a, b [][]int32) bool { return slices.EqualFunc(a, b, slices.Equal) }

func isAssigned(c *counterexample.Case, topic string) bool {
	return len(c.Got.Assignment.Owners(topic)) > 0
}

func staysInPlace(base, changed *counterexample.Case) bool {
	return sameShares(shares(base, "a"), shares(changed, "a"))
}

func changesPlaces(base, changed *counterexample.Case) bool {
	swapped := shares(base, "a")
	slices.Reverse(swapped)
	return !staysInPlace(base, changed) && sameShares(swapped, shares(changed, "a"))
}

// keeps returns an outcome that holds if both answers give the same share of topic to the first
// member to arrive, to the second, and so on. To rule out trivial matches, the first two shares must
// be non-empty and different from each other.
func keeps(topic string) outcome {
	return func(base, changed *counterexample.Case) bool {
		before := shares(base, topic)
		isShared := len(before[0]) > 0 && len(before[1]) > 0 && !slices.Equal(before[0], before[1])
		return isShared && sameShares(before, shares(changed, topic))
	}
}

// changes returns an outcome that holds if both answers assign topic, but to different owners.
func changes(topic string) outcome {
	return func(base, changed *counterexample.Case) bool {
		before, after := base.Got.Assignment.Owners(topic), changed.Got.Assignment.Owners(topic)
		return len(before) > 0 && len(after) > 0 && !maps.EqualFunc(before, after, slices.Equal)
	}
}

// loses returns an outcome that holds if the base answer assigns topic, and the changed answer
// assigns only other topics.
func loses(topic string) outcome {
	return func(base, changed *counterexample.Case) bool {
		return isAssigned(base, topic) && hasContent(changed.Got) && !isAssigned(changed, topic)
	}
}

func gives(id, topic string) outcome {
	return func(_, changed *counterexample.Case) bool { return len(changed.Got.Assignment[id][topic]) > 0 }
}

// servesNonSubscriber reports whether the non-subscriber c3 gets a share of topic a in the changed
// answer. It is false if all members have the same entry, which is a different mistake.
func servesNonSubscriber(base, changed *counterexample.Case) bool {
	return gives("c3", "a")(base, changed) && !hasEqualEntries(changed)
}

func bothHaveEqualEntries(base, changed *counterexample.Case) bool {
	return hasContent(changed.Got) && hasEqualEntries(base) && hasEqualEntries(changed)
}

func leavesUnwantedTopic(_, changed *counterexample.Case) bool { return !isAssigned(changed, "a") }

func losesOnlyLastShare(base, changed *counterexample.Case) bool {
	rest := shares(base, "a")
	rest[len(rest)-1] = nil
	return sameShares(rest, shares(changed, "a"))
}

// shrinksFirstShare reports whether the first member still gets a share of topic a, but a smaller one.
// A program that only orders the members differently gives it a share of the same size.
func shrinksFirstShare(base, changed *counterexample.Case) bool {
	before, after := shares(base, "a")[0], shares(changed, "a")[0]
	return len(after) > 0 && len(after) < len(before)
}

func beginsToCrash(base, changed *counterexample.Case) bool {
	return base.IsAnswered() && crashes(changed)
}

// The following predicates select the cases that a mistake can affect. See metamorphicTest.affects.

// anyMember reports whether the answer is an assignment and some member satisfies the predicate has.
func anyMember(c *counterexample.Case, has func(group.Member) bool) bool {
	return hasAssignment(c) && slices.ContainsFunc(c.Request.Members, has)
}

// hasUnlikeIDs reports whether a wrong way of sorting could reorder the members. It is false for ids
// such as c1 and c2 that arrive in order, since every sort key leaves them as they are.
func hasUnlikeIDs(c *counterexample.Case) bool {
	const digits = "0123456789"
	return arrivesUnsorted(c) || anyMember(c, func(m group.Member) bool {
		first := c.Request.Members[0].ID
		return len(m.ID) != len(first) || strings.TrimRight(m.ID, digits) != strings.TrimRight(first, digits)
	})
}

func arrivesUnsorted(c *counterexample.Case) bool {
	return hasAssignment(c) && !slices.IsSortedFunc(c.Request.Members, counterexample.CompareIDs)
}

func hasSeveralTopics(c *counterexample.Case) bool {
	return hasAssignment(c) && len(c.Request.Topics)+len(unknownTopics(c.Request)) > 1
}

func hasUnknownTopic(c *counterexample.Case) bool {
	return hasAssignment(c) && len(unknownTopics(c.Request)) > 0
}

func hasNonSubscriber(c *counterexample.Case) bool {
	return hasAssignment(c) && counterexample.HasNonSubscriber(c.Request)
}

func repeatsTopic(c *counterexample.Case) bool { return anyMember(c, counterexample.RepeatsTopic) }

// hasEqualEntries reports whether the group has several members, the answer gives them all the same
// partitions, and the answer names nobody outside the group.
func hasEqualEntries(c *counterexample.Case) bool {
	got, members := c.Got.Assignment, c.Request.Members
	differs := func(m group.Member) bool { return !maps.EqualFunc(got[m.ID], got[members[0].ID], slices.Equal) }
	return got != nil && len(members) > 1 && !anyMember(c, differs) && c.Strangers() == nil
}

func lacksMembers(c *counterexample.Case) bool {
	return hasAssignment(c) && c.MissingMembers() != nil
}

func lacksOnlyMembers(c *counterexample.Case) bool {
	return lacksMembers(c) && !withAllMembers(c).Wrong()
}

func describeSecondTopic(alone, together *counterexample.Case) string {
	topic := alone.Request.Topics[0].Name
	other := "a"
	if topic == other {
		other = "b"
	}

	before, after := shares(alone, topic), shares(together, topic)
	for i, m := range alone.Request.Members {
		if !slices.Equal(before[i], after[i]) {
			return fmt.Sprintf("With topic %s alone, %s gets %s. When topic %s is there too, %s gets %s of %s.",
				topic, m.ID, inWords(before[i]), other, m.ID, inWords(after[i]), topic)
		}
	}
	return ""
}

func inWords(partitions []int32) string {
	switch len(partitions) {
	case 0:
		return "nothing"
	case 1:
		return "partition " + group.Partitions(partitions)
	}
	return "partitions " + group.Partitions(partitions)
}
