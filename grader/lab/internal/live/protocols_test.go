package live

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// With the consumer protocol there is no leader. The only way into the group is
// the new heartbeat, and few responses to it have an assignment.
func TestConsumerProtocol(t *testing.T) {
	t.Parallel()
	c, requests := embedded(t), &requestRecorder{}
	c.Requests.Subscribe(requests.add)
	right, output := runAll(t, c, Consumer, nil, Output{})
	if !right {
		t.Error(output)
	}
	heartbeats, assignments, epochs := 0, 0, map[int32]bool{}
	for _, e := range requests.entries {
		switch e.Key {
		case int16(kmsg.JoinGroup), int16(kmsg.SyncGroup), int16(kmsg.Heartbeat), int16(kmsg.LeaveGroup):
			t.Errorf("%s belongs to the classic protocol", e.API())
		case int16(kmsg.ConsumerGroupHeartbeat):
			heartbeats++
			if e.Response.(*kmsg.ConsumerGroupHeartbeatResponse).Assignment != nil {
				assignments++
			}
			epochs[e.Request.(*kmsg.ConsumerGroupHeartbeatRequest).MemberEpoch] = true
		}
	}
	if assignments == 0 || assignments == heartbeats {
		t.Errorf("the responses to %d of %d heartbeats had an assignment", assignments, heartbeats)
	}
	for _, epoch := range []int32{0, 1, -1, -2} {
		if !epochs[epoch] {
			t.Errorf("no heartbeat has epoch %d", epoch)
		}
	}
	if !strings.Contains(output, "JOIN_GROUP 0, SYNC_GROUP 0,") {
		t.Error(output)
	}
	checkExplanations(t, requests, 6)
}

// Each rebalance with range stops every member. Cooperative-sticky takes away
// only what moves.
func TestCooperative(t *testing.T) {
	t.Parallel()
	right, output := runAll(t, embedded(t), CooperativeSticky, nil, Output{})
	_, leaves, _ := strings.Cut(output, "C leaves\n")
	leaves, _, _ = strings.Cut(leaves, "B loses its connection\n")
	if !right || !strings.Contains(leaves, "ASSIGNED clicks ") || strings.Count(leaves, "REVOKED") != 1 { // only from C itself
		t.Error(output)
	}
}

// TestConnect runs the steps on a cluster that is embedded, but used like any
// other: names have a prefix, the requests are read on the clients' side, and
// nothing is left behind.
func TestConnect(t *testing.T) {
	t.Parallel()
	other := embedded(t)
	c, err := Connect(context.Background(), other.Brokers)
	if err != nil {
		t.Fatal(err)
	}
	c.Timeouts = other.Timeouts
	requests := &requestRecorder{}
	c.Requests.Subscribe(requests.add)
	right, output := runAll(t, c, Range, reference.Leader{}, Output{Explain: true})
	if !right {
		t.Error(output)
	}
	for _, part := range []string{c.name("orders") + " 0-6", `"requestApiKeyName":"SYNC_GROUP"`, `"assignments":[{"memberId":"Worker-1-`, `"assignedPartitions":[{"topic":`,
		`"errorCode":79`, `"errorCode":27`, "  # The member is alive. Nothing has changed."} {
		if !strings.Contains(output, part) {
			t.Errorf("no %s in the output", part)
		}
	}
	if got := requests.of("consumer-10"); !slices.Equal(got[:3], []string{"FIND_COORDINATOR 0", "JOIN_GROUP 79", "JOIN_GROUP 0"}) {
		t.Errorf("consumer-10 sent %v", got)
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	checkEmpty(t, other)
}

// Nothing is left behind either if the run stops early, when a member was killed.
func TestConnectCleansUp(t *testing.T) {
	t.Parallel()
	other := embedded(t)
	c, err := Connect(context.Background(), other.Brokers)
	if err != nil {
		t.Fatal(err)
	}
	refusing := fromSecondMember(func(context.Context) group.Answer { return group.Answer{Refusal: "no"} })
	if _, output := runAll(t, c, Range, refusing, Output{}); !strings.Contains(output, "the run stops here") {
		t.Error(output)
	}
	if err := c.Close(); err != nil {
		t.Error(err)
	}
	checkEmpty(t, other)
}

func checkEmpty(t *testing.T, c *Cluster) {
	t.Helper()
	topics, topicsErr := c.admin.ListTopics(context.Background())
	groups, groupsErr := c.admin.ListGroups(context.Background())
	if topicsErr != nil || groupsErr != nil || len(topics) > 0 || len(groups) > 0 {
		t.Errorf("left behind: %v %v (%v %v)", topics.Names(), groups.Groups(), topicsErr, groupsErr)
	}
}

func TestConnectWithoutBroker(t *testing.T) {
	t.Parallel()
	if _, err := Connect(context.Background(), []string{"127.0.0.1:1"}); err == nil || !strings.Contains(err.Error(), "is it running") {
		t.Error(err)
	}
}

// A consumer of another program can join the group. The log has its requests,
// and the leader gives it partitions.
func TestOtherConsumer(t *testing.T) {
	t.Parallel()
	c, requests := embedded(t), &requestRecorder{}
	c.Requests.Subscribe(requests.add)
	if err := c.CreateTopic(t.Context(), "t", 5); err != nil {
		t.Fatal(err)
	}
	assigned := make(chan Event, 10)
	m, err := c.Join(ConsumerConfig{ClientID: "z", Group: "g", Topics: []string{"t"}, SessionTimeout: c.Timeouts.Session, Heartbeat: c.Timeouts.Heartbeat,
		Assignor: Range, Program: &Program{Leader: reference.Leader{}},
		OnEvent: func(e Event) {
			if e.Kind == Assigned {
				assigned <- e
			}
		}})
	if err != nil {
		t.Fatal(err)
	}
	defer m.Kill()
	<-assigned
	toOther := make(chan []int32, 10)
	other, err := kgo.NewClient(kgo.SeedBrokers(c.Brokers...), kgo.ClientID("other"), kgo.ConsumerGroup("g"), kgo.ConsumeTopics("t"),
		kgo.Balancers(kgo.StickyBalancer(), kgo.RangeBalancer()),
		kgo.OnPartitionsAssigned(func(_ context.Context, _ *kgo.Client, topics map[string][]int32) { toOther <- topics["t"] }))
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	if got := <-toOther; !slices.Equal(got, []int32{0, 1, 2}) {
		t.Errorf("the other consumer has %v", got)
	}
	if got := (<-assigned).Partitions["t"]; !slices.Equal(got, []int32{3, 4}) {
		t.Errorf("the leader has %v", got)
	}
	if got := requests.of("other"); !slices.Equal(got[:4], []string{"FIND_COORDINATOR 0", "JOIN_GROUP 79", "JOIN_GROUP 0", "SYNC_GROUP 0"}) {
		t.Errorf("the log has %v", got)
	}
}
