package reference

import (
	"cmp"
	"fmt"
	"slices"

	"muster/grader/internal/kafka/group"
)

// Turn specifies who gets the next partition in round-robin.
type Turn int

// The values of Turn.
const (
	// NextSubscriber chooses the next member that subscribes to the partition's topic, as Kafka does.
	NextSubscriber Turn = iota

	// FirstAgain is like NextSubscriber, but starts every topic with the first member again.
	FirstAgain

	// ByIndex gives the i-th partition overall to subscriber i mod m, where m counts the
	// subscribers of its topic.
	ByIndex

	// LostIfSkipped chooses the next member even if that member does not subscribe to the topic.
	// The partition then gets no owner.
	LostIfSkipped
)

// assignInTurn makes the assignment of Kafka's RoundRobinAssignor. It deals the
// partitions of all topics like cards.
func (a *assigner) assignInTurn() {
	next := 0
	topic := ""
	everybody := a.allMembers()
	for _, p := range a.cards() {
		subscribers := a.membersFor(p.Topic)
		turns := everybody
		if a.Turn == FirstAgain && p.Topic != topic {
			next = 0
		}
		if a.Turn == ByIndex {
			turns = subscribers
		}

		topic = p.Topic
		for a.Turn != LostIfSkipped && !slices.Contains(subscribers, turns[next%len(turns)]) {
			next++
		}

		if member := turns[next%len(turns)]; slices.Contains(subscribers, member) {
			a.give(member, p.Topic, []int32{p.Number})
		}
		next++
	}
}

// cards returns the partitions in the order in which they are dealt.
func (a *assigner) cards() []group.Partition {
	cards := partitionsOf(a.wantedTopics())
	if a.PartitionsAsText {
		slices.SortFunc(cards, func(x, y group.Partition) int {
			return cmp.Or(cmp.Compare(x.Topic, y.Topic), cmp.Compare(fmt.Sprint(x.Number), fmt.Sprint(y.Number)))
		})
	}
	return cards
}
