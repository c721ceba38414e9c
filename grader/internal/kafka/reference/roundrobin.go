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
	NextSubscriber Turn = iota // Kafka: the next member that subscribes to its topic
	FirstAgain                 // the same, but every topic begins with the first member again
	ByIndex                    // turn i goes to subscriber i mod m of a topic with m subscribers
	LostIfSkipped              // the next member; if that does not subscribe, the partition gets no owner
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
