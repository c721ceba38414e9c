package live

import (
	"cmp"
	"fmt"

	"muster/grader/internal/kafka/group"
)

// The topics and their partitions. Nobody creates refunds.
const (
	orders, clicks, refunds      = "orders", "clicks", "refunds"
	clicksPartitionsAfterGrowing = 5
)

var storyTopics = []group.Topic{{Name: clicks, Partitions: 2}, {Name: orders, Partitions: 7}}

// consumers are those that take part, by name. In Kafka's order they are D, B,
// A, C. This is not the order in which they join, not that of the numbers in
// their ids, and not one that ignores upper and lower case.
//
// A joins first and leaves last, so it always leads.
var consumers = map[string]ConsumerConfig{
	"A": {ClientID: "consumer-2", Topics: []string{orders}},
	"B": {ClientID: "consumer-10", Topics: []string{clicks, orders}, MissingTopics: []string{refunds}},
	"C": {ClientID: "consumer-3", Topics: []string{clicks}},
	"D": {ClientID: "Worker-1", InstanceID: "Worker-1", Topics: []string{clicks, orders}},
}

// step is something that is done to the group. After it the group settles.
type step struct {
	title       string
	do          []Action
	noRebalance bool
	last        bool              // an administrator removes who is still there, and deletes the group
	explanation map[string]string // by assignor; see explain
}

// StoryActions returns what is done to the group in all steps.
func StoryActions() (all []Action) {
	for _, s := range steps {
		all = append(all, s.do...)
	}
	return all
}

// StoryConfig returns the settings of a lab in which the story can happen.
func StoryConfig() LabConfig { return LabConfig{Topics: storyTopics, Consumers: consumers} }

// others stands for all assignors but Range that have no explanation of their own.
const others = "others"

func (s step) explain(assignor string) string {
	return cmp.Or(s.explanation[assignor], s.explanation[others], s.explanation[Range])
}

const (
	firstWait     = "A new group first waits a moment for more members (3 s in Kafka, less in the embedded cluster)."
	stickyRestart = "A static member does not say that it leaves. D comes back with the same group.instance.id before its " +
		"session timeout is over, and gets the partitions that it had. (In Kafka there is no rebalance. The embedded cluster " +
		"starts one, because the bytes of D's subscription have changed.)"
)

var steps = []step{
	{title: "A joins", do: []Action{{Kind: Add, Member: "A"}}, explanation: map[string]string{
		Range: "The first member becomes the leader. It gets the subscriptions of all members, and your program " +
			"turns them into an assignment. " + firstWait,
		others:   "The first member becomes the leader. It gets the subscriptions of all members, and makes the assignment. " + firstWait,
		Consumer: "There is no leader. A says what it wants in a CONSUMER_GROUP_HEARTBEAT, and the response has its assignment.",
	}},
	{title: "B joins", do: []Action{{Kind: Add, Member: "B"}}, explanation: map[string]string{
		Range: "A learns this from its next heartbeat. It gives back all its partitions and joins again. Nobody reads " +
			"anything until all members have their new assignment. B also subscribes to refunds, a topic that does not exist.",
		others: "A learns this from its next heartbeat. It gives back all its partitions and joins again. Nobody reads " +
			"anything until all members have their new assignment.",
		CooperativeSticky: "A continues to read while it joins again. It gives back only the partitions that move, and a second " +
			"rebalance gives them to B.",
		Consumer: "The response to A's next heartbeat says which partitions to give back. B gets them when A has done so.",
	}},
	{title: "C joins", do: []Action{{Kind: Add, Member: "C"}}, explanation: map[string]string{
		Range: "C subscribes only to clicks, so it gets no partition of orders.",
	}},
	{title: "D joins, a static member", do: []Action{{Kind: Add, Member: "D"}}, explanation: map[string]string{
		Range: "D has a group.instance.id, Worker-1, and its member id begins with it. Three members now want clicks, which " +
			"has 2 partitions. Sorted by id they are D (Worker-1), B (consumer-10) and C (consumer-3), so C gets nothing. " +
			"C stays in the group, and your answer must still name it.",
		others: "D has a group.instance.id, Worker-1. That makes it a static member.",
	}},
	{title: "C leaves", do: []Action{{Kind: Stop, Member: "C"}}, explanation: map[string]string{
		Range: "C says so (LEAVE_GROUP), so nobody has to wait for a timeout. C had no partitions, so none has to move. " +
			"Still, everybody stops for the rebalance.",
		others:   "C says so (LEAVE_GROUP), so nobody has to wait for a timeout.",
		Consumer: "C says so in a last heartbeat, with epoch -1, so nobody has to wait for a timeout.",
	}},
	{title: "B loses its connection", do: []Action{{Kind: Disconnect, Member: "B"}}, explanation: map[string]string{
		Range: "The others cannot tell this from kill -9: B is silent. Nobody reads B's partitions until its session timeout " +
			"is over. B itself is still running, and notices that it has LOST them.",
		Consumer: "The others cannot tell this from kill -9: B is silent. Nobody reads B's partitions until its session timeout is over.",
	}},
	{title: "D restarts", do: []Action{{Kind: Restart, Member: "D"}}, noRebalance: true, explanation: map[string]string{
		Range: "A static member does not say that it leaves. D comes back with the same group.instance.id before its session " +
			"timeout is over, and gets the partitions that it had. There is no rebalance, and A never stops.",
		Sticky:            stickyRestart,
		CooperativeSticky: stickyRestart,
		Consumer: "D says that it will be back, in a heartbeat with epoch -2. It comes back with the same group.instance.id " +
			"before its session timeout is over, and gets the partitions that it had. (In Kafka it has to wait for the timeout: " +
			"franz-go leaves the instance id out of that heartbeat, and Kafka refuses it.)",
	}},
	{title: fmt.Sprintf("clicks grows to %d partitions", clicksPartitionsAfterGrowing), do: []Action{{Kind: AddPartitions, Topic: clicks, Partitions: clicksPartitionsAfterGrowing}}, explanation: map[string]string{
		Range: "The leader finds the new partitions in the metadata (here within a second, by default within five minutes) and joins " +
			"again. That starts a rebalance.",
		Consumer: "The coordinator notices this by itself.",
	}},
	{title: "Everybody leaves", last: true, do: []Action{{Kind: Stop, Member: "D"}, {Kind: Stop, Member: "A"}}, explanation: map[string]string{
		Range: "D is a static member: it stops, but its place is kept until its session timeout is over. Here an administrator " +
			"removes it. Then the group is Empty and, after it has been deleted, Dead.",
	}},
}
