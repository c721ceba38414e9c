package cluster

import (
	"context"
	"errors"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/group"
	"muster/grader/lab/internal/wait"
)

// shortSession is for a member whose session is meant to end.
const shortSession = 3 * time.Second

// probes report whether a cluster behaves like Kafka, by the name of the correction.
var probes = map[string]func(probe) bool{
	"one leader":      probe.hasOneLeader,
	"topic names":     probe.namesTopics,
	"replica lists":   probe.hasReplicaLists,
	"group types":     probe.listsGroupsByType,
	"static restart":  probe.keepsStaticMember,
	"static session":  probe.expiresStaticMember,
	"waiting members": probe.keepsWaitingMember,
	"new group":       probe.delaysNewGroup,
}

func TestCorrections(t *testing.T) {
	var running sync.WaitGroup // they mostly wait, so all run at once
	defer running.Wait()

	for _, c := range corrections {
		works := func(t *testing.T) {
			if !probes[c.name](newProbe(t, c)) {
				t.Error("the correction does not work")
			}
		}
		isNeeded := func(t *testing.T) {
			if probes[c.name](newProbe(t)) {
				t.Error("kfake does this right by itself now: delete the correction")
			}
		}
		running.Go(func() { t.Run(c.name+" works", works) })
		running.Go(func() { t.Run(c.name+" is needed", isNeeded) })
	}
}

func TestUncorrected(t *testing.T) {
	p := newProbe(t)
	p.form(p.member("a", time.Minute))

	if p.joinWithHeartbeat().ErrorCode == 0 {
		t.Error("kfake mixes both protocols now: delete CheckProtocol")
	}
	if err := p.CheckProtocol(p.ctx, "g", false); !errors.Is(err, errMixedProtocols) {
		t.Errorf("CheckProtocol: %v", err)
	}
	if p.embedded.TopicInfo(offsetsTopic) != nil {
		t.Error("kfake has __consumer_offsets now: delete errNoOffsetsTopic")
	}
}

// probe is a cluster with the topic "t". Its members are static, and join the group "g".
type probe struct {
	*Cluster
	t   *testing.T
	ctx context.Context
}

func newProbe(t *testing.T, corrections ...correction) probe {
	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	t.Cleanup(cancel)
	p := probe{t: t, ctx: ctx}

	var err error
	timeouts := Timeouts{NewGroup: time.Hour, Heartbeat: time.Second, Session: shortSession}
	p.Cluster, err = embed(ctx, 0, timeouts, corrections)
	p.check(err)
	t.Cleanup(func() { p.Close() })

	p.check(p.CreateTopic(ctx, group.Topic{Name: "t", Partitions: 1}))
	return p
}

func (p probe) check(err error) {
	p.t.Helper()
	if err != nil {
		p.t.Fatal(err)
	}
}

// await waits until the group is as wanted, and returns it.
func (p probe) await(wanted func(Group) bool) (g Group) {
	p.t.Helper()
	p.check(wait.Until(p.ctx, func() bool {
		var err error
		g, err = p.Describe(p.ctx, "g")
		return err == nil && wanted(g)
	}))
	return g
}

type member struct {
	client    *kgo.Client
	request   kmsg.JoinGroupRequest
	responses chan *kmsg.JoinGroupResponse
}

func (p probe) member(name string, session time.Duration) *member {
	client, err := kgo.NewClient(p.ClientOptions(name)...)
	p.check(err)
	p.t.Cleanup(client.Close)

	request := kmsg.JoinGroupRequest{
		Group:                  "g",
		InstanceID:             &name,
		SessionTimeoutMillis:   int32(session.Milliseconds()),
		RebalanceTimeoutMillis: 60_000,
		ProtocolType:           "consumer",
		Protocols:              []kmsg.JoinGroupRequestProtocol{{Name: "range"}},
	}
	return &member{client: client, request: request, responses: make(chan *kmsg.JoinGroupResponse, 1)}
}

// join sends JoinGroup, and joined waits for the response.
func (p probe) join(m *member) {
	request := m.request
	go func() {
		response, _ := request.RequestWith(p.ctx, m.client)
		m.responses <- response
	}()
}

func (p probe) joined(m *member) *kmsg.JoinGroupResponse {
	response := <-m.responses
	if response == nil {
		p.t.Fatal("JoinGroup got no response")
	}
	p.check(kerr.ErrorForCode(response.ErrorCode))
	m.request.MemberID = response.MemberID
	return response
}

// form makes a stable group, and returns its generation.
func (p probe) form(leader *member, others ...*member) int32 {
	p.join(leader)
	p.joined(leader)
	for _, m := range others {
		p.join(m)
	}
	p.await(func(g Group) bool { return len(g.Members) == 1+len(others) })

	p.join(leader)
	response := p.joined(leader)
	for _, m := range others {
		p.joined(m)
	}

	sync := kmsg.SyncGroupRequest{Group: "g", MemberID: response.MemberID, Generation: response.Generation}
	_, err := sync.RequestWith(p.ctx, leader.client)
	p.check(err)
	return response.Generation
}

func (p probe) joinWithHeartbeat() *kmsg.ConsumerGroupHeartbeatResponse {
	request := kmsg.ConsumerGroupHeartbeatRequest{
		Group:                  "g",
		MemberID:               "m",
		InstanceID:             new("i"),
		RebalanceTimeoutMillis: 60_000,
		SubscribedTopicNames:   []string{"t"},
		Topics:                 []kmsg.ConsumerGroupHeartbeatRequestTopic{},
	}
	response, err := request.RequestWith(p.ctx, p.client)
	p.check(err)
	return response
}

func (p probe) hasOneLeader() bool {
	leader := p.member("a", time.Minute)
	b := p.member("b", time.Minute)
	c := p.member("c", time.Minute)
	p.form(leader, b, c)

	_, err := p.admin.LeaveGroup(p.ctx, kadm.LeaveGroup("g").InstanceIDs("a"))
	p.check(err)
	p.join(b)
	p.join(c)
	return p.joined(b).LeaderID == p.joined(c).LeaderID
}

func (p probe) namesTopics() bool {
	p.joinWithHeartbeat()
	m := p.await(func(g Group) bool { return len(g.Members) == 1 }).Members[0]
	return m.Assignment.Lookup("t", 0) && m.TargetAssignment.Lookup("t", 0)
}

func (p probe) hasReplicaLists() bool {
	request := kmsg.NewPtrDescribeTopicPartitionsRequest()
	request.Topics = []kmsg.DescribeTopicPartitionsRequestTopic{{Topic: "t"}}
	response, err := request.RequestWith(p.ctx, p.client)
	p.check(err)

	partition := response.Topics[0].Partitions[0]
	return partition.EligibleLeaderReplicas != nil && partition.LastKnownELR != nil
}

func (p probe) listsGroupsByType() bool {
	p.joinWithHeartbeat()

	request := kmsg.ListGroupsRequest{TypesFilter: []string{"Classic", "Consumer"}}
	response, err := request.RequestWith(p.ctx, p.client)
	p.check(err)
	return len(response.Groups) == 1
}

func (p probe) keepsStaticMember() bool {
	generation := p.form(p.member("a", time.Minute))

	restarted := p.member("a", time.Minute)
	restarted.request.Protocols[0].Metadata = []byte("other bytes")
	p.join(restarted)
	return p.joined(restarted).Generation == generation
}

func (p probe) expiresStaticMember() bool {
	away := kmsg.NewPtrConsumerGroupHeartbeatRequest()
	away.Group = "g"
	away.MemberID = *p.joinWithHeartbeat().MemberID
	away.InstanceID = new("i")
	away.MemberEpoch = awayEpoch
	_, err := away.RequestWith(p.ctx, p.client)
	p.check(err)

	ctx, cancel := context.WithTimeout(p.ctx, 2*shortSession)
	defer cancel()
	return wait.Until(ctx, func() bool { return len(p.embedded.GroupInfo("g").Members) == 0 }) == nil
}

func (p probe) keepsWaitingMember() bool {
	waiting := p.member("a", shortSession)
	silent := p.member("b", shortSession+2*time.Second)
	p.form(waiting, silent)

	p.join(waiting)
	left := p.await(func(g Group) bool { return len(g.Members) < 2 }).Members
	return len(left) == 1 && left[0].ClientID == "a"
}

func (p probe) delaysNewGroup() bool {
	p.join(p.member("a", time.Minute))
	return p.await(func(g Group) bool { return g.State != Dead }).State == Preparing
}
