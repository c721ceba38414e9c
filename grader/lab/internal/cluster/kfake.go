package cluster

// This file has the known differences between kfake and Kafka. Most are corrected from
// outside, so that no changed copy of the library is needed; the others are explained to
// whoever runs into them. The tests fail when kfake no longer needs one of them.

import (
	"context"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/cli"
	"muster/grader/lab/internal/requestlog"
	"muster/grader/lab/internal/wait"
)

// correction makes kfake behave like Kafka in one respect.
type correction struct {
	name    string
	install func(*embedded)
}

var corrections = []correction{
	{name: "one leader", install: (*embedded).nameOneLeader},
	{name: "topic names", install: (*embedded).nameTopics},
	{name: "replica lists", install: (*embedded).fillReplicaLists},
	{name: "group types", install: (*embedded).ignoreCaseOfTypes},
	{name: "static restart", install: (*embedded).keepStaticMembers},
	{name: "static session", install: (*embedded).expireStaticMembers},
	{name: "waiting members", install: (*embedded).keepWaitingMembers},
	{name: "new group", install: (*embedded).delayNewGroups},
}

// The differences that cannot be corrected. One more has no error: kfake's assignor "uniform"
// sets the members' quotas without regard to their subscriptions. The demo and the guide say so.
var (
	errNoOffsetsTopic = needsKafka("the embedded cluster has no __consumer_offsets.\nStart Apache Kafka instead:")
	errMixedProtocols = needsKafka("this group uses the other --protocol.\n" +
		"Kafka can mix both in one group, but the embedded cluster cannot.\n" +
		"Choose another --group.id, or start Apache Kafka:")
)

func needsKafka(text string) error {
	return &cli.LabAdvice{Text: text, Command: "cluster", Flags: []string{"--kafka"}}
}

// CheckProtocol returns an error if the cluster cannot add a member to a group because
// of its protocol, although Kafka could.
func (c *Cluster) CheckProtocol(ctx context.Context, group string, classic bool) error {
	if !c.IsEmbedded() {
		return nil
	}

	g, err := c.Describe(ctx, group)
	canChange := g.Classic && len(g.Members) == 0
	if err == nil && g.Classic != classic && !canChange {
		return errMixedProtocols
	}
	return err
}

// before calls f with each request of an API, before kfake handles it.
func (e *embedded) before(api kmsg.Key, f func(kmsg.Request)) {
	e.ControlKey(api.Int16(), func(r kmsg.Request) (kmsg.Response, error, bool) {
		f(r)
		return nil, nil, false
	})
}

// phase returns the state and the generation of a group.
func (e *embedded) phase(group string) (state string, generation int32) {
	if info := e.GroupInfo(group); info != nil {
		return info.State, info.Epoch
	}
	return Dead, 0
}

// nameOneLeader corrects JoinGroup. When the leader is gone, kfake tells every member that
// it leads, but accepts the assignment of only one. It names that one if a member asks again.
func (e *embedded) nameOneLeader() {
	e.log.Correct(kmsg.JoinGroup, func(entry *requestlog.Entry) {
		request := *entry.Request.(*kmsg.JoinGroupRequest)
		response := entry.Response.(*kmsg.JoinGroupResponse)

		// For a static leader that comes back, asking again would start a rebalance.
		const skipAssignmentSince = 9
		cameBack := response.SkipAssignment || entry.Version < skipAssignmentSince && request.MemberID == ""
		leads := response.ErrorCode == 0 && response.LeaderID == response.MemberID
		if !leads || cameBack || entry.ClientID == AdminClientID {
			return
		}

		request.MemberID = response.MemberID
		for {
			again, err := request.RequestWith(e.ctx, e.client)
			if err != nil || again.ErrorCode != 0 {
				return
			}
			if again.Generation == response.Generation {
				again.SetVersion(entry.Version)
				entry.Response = again
				return
			}
			response = again // another rebalance came between
		}
	})
}

// nameTopics corrects ConsumerGroupDescribe, in which kfake has only the ids of topics.
func (e *embedded) nameTopics() {
	e.log.Correct(kmsg.ConsumerGroupDescribe, func(entry *requestlog.Entry) {
		for _, g := range entry.Response.(*kmsg.ConsumerGroupDescribeResponse).Groups {
			for _, m := range g.Members {
				e.addTopicNames(m.Assignment)
				e.addTopicNames(m.TargetAssignment)
			}
		}
	})
}

func (e *embedded) addTopicNames(a kmsg.Assignment) {
	for i, t := range a.TopicPartitions {
		if info := e.TopicIDInfo(t.TopicID); info != nil {
			a.TopicPartitions[i].Topic = info.Topic
		}
	}
}

// fillReplicaLists corrects DescribeTopicPartitions. kfake has null for two empty lists,
// on which kafka-consumer-groups crashes.
func (e *embedded) fillReplicaLists() {
	e.log.Correct(kmsg.DescribeTopicPartitions, func(entry *requestlog.Entry) {
		for _, t := range entry.Response.(*kmsg.DescribeTopicPartitionsResponse).Topics {
			for i := range t.Partitions {
				t.Partitions[i].EligibleLeaderReplicas = []int32{}
				t.Partitions[i].LastKnownELR = []int32{}
			}
		}
	})
}

// ignoreCaseOfTypes corrects ListGroups. kafka-consumer-groups asks for the types "Classic"
// and "Consumer", which kfake finds only in lower case.
func (e *embedded) ignoreCaseOfTypes() {
	e.before(kmsg.ListGroups, func(r kmsg.Request) {
		types := r.(*kmsg.ListGroupsRequest).TypesFilter
		for i, name := range types {
			types[i] = strings.ToLower(name)
		}
	})
}

// keepStaticMembers lets a static member come back to a stable group without a rebalance.
// kfake wants the same bytes as before, but those of the sticky assignors change.
func (e *embedded) keepStaticMembers() {
	type instance struct{ group, id string }
	last := map[instance][]kmsg.JoinGroupRequestProtocol{}

	e.before(kmsg.JoinGroup, func(r kmsg.Request) {
		join := r.(*kmsg.JoinGroupRequest)
		if join.InstanceID == nil {
			return
		}

		key := instance{group: join.Group, id: *join.InstanceID}
		comesBack := join.MemberID == "" && e.isInStableGroup(key.group, key.id)
		if comesBack && slices.EqualFunc(last[key], join.Protocols, sameAssignor) {
			join.Protocols = last[key]
		}
		last[key] = join.Protocols
	})
}

func sameAssignor(a, b kmsg.JoinGroupRequestProtocol) bool { return a.Name == b.Name }

func (e *embedded) isInStableGroup(group, instanceID string) bool {
	info := e.GroupInfo(group)
	if info == nil || info.State != Stable {
		return false
	}
	for _, m := range info.Members {
		if m.InstanceID != nil && *m.InstanceID == instanceID {
			return true
		}
	}
	return false
}

// expireStaticMembers ends the session of a static member of the consumer protocol that
// has said that it will be back. kfake would keep its partitions for ever.
func (e *embedded) expireStaticMembers() {
	sessions := map[string]*time.Timer{} // by member id

	e.before(kmsg.ConsumerGroupHeartbeat, func(r kmsg.Request) {
		heartbeat := *r.(*kmsg.ConsumerGroupHeartbeatRequest)
		if session := sessions[heartbeat.MemberID]; session != nil {
			session.Stop()
			delete(sessions, heartbeat.MemberID)
		}
		if heartbeat.MemberEpoch != awayEpoch {
			return
		}

		// If the member is back by then under a new id, this has no effect.
		heartbeat.MemberEpoch = leaveEpoch
		leave := func() { _, _ = heartbeat.RequestWith(e.ctx, e.client) }
		sessions[heartbeat.MemberID] = time.AfterFunc(e.timeouts.Session, leave)
	})
}

// keepWaitingMembers sends heartbeats for members that wait in JoinGroup or SyncGroup.
// kfake would end their sessions, and never answer them.
func (e *embedded) keepWaitingMembers() {
	e.before(kmsg.JoinGroup, func(r kmsg.Request) {
		join := r.(*kmsg.JoinGroupRequest)
		// A member that asks again while the rebalance completes is answered at once.
		if state, generation := e.phase(join.Group); state != Completing && join.MemberID != "" {
			heartbeat := kmsg.HeartbeatRequest{Group: join.Group, MemberID: join.MemberID, Generation: generation}
			go e.repeatDuring(Preparing, heartbeat)
		}
	})
	e.before(kmsg.SyncGroup, func(r kmsg.Request) {
		sync := r.(*kmsg.SyncGroupRequest)
		heartbeat := kmsg.HeartbeatRequest{Group: sync.Group, MemberID: sync.MemberID, Generation: sync.Generation}
		go e.repeatDuring(Completing, heartbeat)
	})
}

// repeatDuring sends a heartbeat for as long as its generation is in a state.
func (e *embedded) repeatDuring(state string, heartbeat kmsg.HeartbeatRequest) {
	for wait.For(e.ctx, minSession/5) == nil {
		if now, generation := e.phase(heartbeat.Group); now != state || generation != heartbeat.Generation {
			return
		}
		_, _ = heartbeat.RequestWith(e.ctx, e.client) // the response does not matter
	}
}

// delayNewGroups lets a group without members wait in PreparingRebalance
// (group.initial.rebalance.delay.ms). Unlike Kafka, it does not wait longer when more members
// come, and kfake then takes them one by one, which can cost a short extra generation.
func (e *embedded) delayNewGroups() {
	var delayEnds sync.Map // time.Time by group

	e.before(kmsg.JoinGroup, func(r kmsg.Request) {
		const memberIDRequiredSince = 4
		join := r.(*kmsg.JoinGroupRequest)
		onlyWantsID := join.Version >= memberIDRequiredSince && join.MemberID == "" && join.InstanceID == nil
		if state, _ := e.phase(join.Group); onlyWantsID || state != Dead && state != Empty {
			return
		}

		end, _ := delayEnds.LoadOrStore(join.Group, time.Now().Add(e.timeouts.NewGroup))
		e.SleepControl(func() { _ = wait.For(e.ctx, time.Until(end.(time.Time))) })
		delayEnds.Delete(join.Group)
	})

	e.log.Correct(kmsg.DescribeGroups, func(entry *requestlog.Entry) {
		groups := entry.Response.(*kmsg.DescribeGroupsResponse).Groups
		for i, g := range groups {
			if _, waits := delayEnds.Load(g.Group); waits {
				groups[i] = kmsg.DescribeGroupsResponseGroup{Group: g.Group, State: Preparing, ProtocolType: "consumer"}
			}
		}
	})
}
