package demo

import (
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/live"
)

// These are the demo's topics. The topic refunds is subscribed to, but never created.
const (
	orders  = "orders"
	clicks  = "clicks"
	refunds = "refunds"
)

var topics = []group.Topic{{Name: clicks, Partitions: 2}, {Name: orders, Partitions: 7}}

// longSession is the session timeout of the members that must not time out, even on a busy machine.
const longSession = time.Minute

// consumers are the members of the demo. Kafka sorts them as D, B, A, C. That differs from the
// order in which they join, from the order of the numbers in their ids, and from case-insensitive
// order, so a program that uses any of these orders gives a visibly wrong answer. A joins first and
// leaves last, so it always leads.
var consumers = map[string]live.ConsumerConfig{
	"A": {ClientID: "consumer-2", Topics: []string{orders}, SessionTimeout: longSession},
	"B": {ClientID: "consumer-10", Topics: []string{clicks, orders}, MissingTopics: []string{refunds}},
	"C": {ClientID: "consumer-3", Topics: []string{clicks}, SessionTimeout: longSession},
	"D": {ClientID: "Worker-1", InstanceID: "Worker-1", Topics: []string{clicks, orders}, SessionTimeout: longSession},
}

// scene is one change to the group, with its explanation.
type scene struct {
	title string

	// setup tells the reader what they need to know to predict the result.
	setup string

	actions []live.Action

	// deletesGroup deletes the group after the actions.
	deletesGroup bool

	// classic and consumer explain the scene for each protocol. If consumer is empty, classic
	// serves for both.
	classic  string
	consumer string
}

const (
	classicIntroduction = `Your program now leads a group of real Kafka consumers. At each rebalance
		it gets what the members sent, and the group uses its answer, correct or not. Range is an
		eager assignor: at each rebalance all members revoke all their partitions.`

	consumerIntroduction = `These are the same changes with the new consumer protocol (KIP-848,
		group.protocol=consumer). No member leads such a group, so your program is not asked. Each
		member tells the coordinator, a broker, what it wants and has. The coordinator decides who
		gets what. There is no JOIN_GROUP and no SYNC_GROUP. Kafka's default assignor for this is
		uniform. The embedded cluster only imitates it: when members subscribe to different topics,
		as here, it can leave one idle or swap partitions for no gain.`
)

var scenes = []scene{
	{
		title:   "A joins",
		setup:   "A is consumer-2, and subscribes to orders.",
		actions: []live.Action{{Kind: live.Add, Member: "A"}},
		classic: `The first member becomes the leader. It gets the subscriptions of all members, and
			your program turns them into an assignment. A new group first waits a moment for more
			members (3 s in Kafka, less in the embedded cluster).`,
		consumer: `There is no leader. A says what it wants in a CONSUMER_GROUP_HEARTBEAT, and a
			response has its assignment.`,
	},
	{
		title:   "B joins",
		setup:   "B is consumer-10, and subscribes to clicks and orders.",
		actions: []live.Action{{Kind: live.Add, Member: "B"}},
		classic: `A learns this from its next heartbeat. It revokes all its partitions and joins
			again. Nobody reads anything until all members have their new assignment. B also
			subscribes to refunds, a topic that does not exist.`,
		consumer: `The response to A's next heartbeat says which partitions to revoke. B gets them
			when A has done so.`,
	},
	{
		title:   "C joins",
		setup:   "C is consumer-3, and subscribes to clicks.",
		actions: []live.Action{{Kind: live.Add, Member: "C"}},
		classic: `C subscribes only to clicks, so it gets no partition of orders.`,
	},
	{
		title:   "D joins, a static member",
		setup:   "D is Worker-1, and subscribes to clicks and orders.",
		actions: []live.Action{{Kind: live.Add, Member: "D"}},
		classic: `D has a group.instance.id, Worker-1, and its member id begins with it. Three members
			now want clicks, which has 2 partitions. Sorted by id they are D (Worker-1), B
			(consumer-10) and C (consumer-3), so C gets nothing. C stays in the group, and your answer
			must still name it.`,
		consumer: `D has a group.instance.id, Worker-1. That makes it a static member.`,
	},
	{
		title:   "C leaves",
		actions: []live.Action{{Kind: live.Stop, Member: "C"}},
		classic: `C sends LeaveGroup, so nobody has to wait for a timeout. C had no partitions,
			so none has to move. Still, everybody stops for the rebalance.`,
		consumer: `C says so in a last heartbeat, with epoch -1, so nobody has to wait for a timeout.`,
	},
	{
		title:   "B loses its connection",
		actions: []live.Action{{Kind: live.Disconnect, Member: "B"}},
		classic: `The others cannot tell this from kill -9: B sends no heartbeats. Nobody reads B's partitions
			until its session timeout is over. B itself is still running, and notices that it has LOST
			them.`,
		consumer: `The others cannot tell this from kill -9: B sends no heartbeats. Nobody reads B's partitions
			until its session timeout is over.`,
	},
	{
		title:   "D restarts",
		actions: []live.Action{{Kind: live.Restart, Member: "D"}},
		classic: `A static member sends no LeaveGroup. D comes back with the same
			group.instance.id before its session timeout is over, and gets the partitions that it had.
			There is no rebalance, and A never stops.`,
		consumer: `D says that it will be back, in a heartbeat with epoch -2. It comes back with the
			same group.instance.id before its session timeout is over, and gets the partitions that it
			had. (In Kafka it has to wait for the timeout: franz-go leaves the instance id out of that
			heartbeat, and Kafka refuses it.)`,
	},
	{
		title:   "clicks grows to 5 partitions",
		actions: []live.Action{{Kind: live.Grow, Topic: clicks, Partitions: 5}},
		classic: `The leader finds the new partitions in the metadata (here within a second, by
			default within five minutes) and joins again. That starts a rebalance.`,
		consumer: `The coordinator notices this by itself.`,
	},
	{
		title:        "Everybody leaves",
		actions:      []live.Action{{Kind: live.Stop, Member: "D"}, {Kind: live.Stop, Member: "A"}},
		deletesGroup: true,
		classic: `D is a static member: it stops, but its place is kept until its session timeout is
			over. Here an administrator removes it. Then the group is Empty and, after it has been
			deleted, Dead.`,
	},
}
