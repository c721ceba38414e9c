package cluster

// This file lists the known differences between kfake and Kafka. Most are corrected by intercepting
// requests and responses, so that the library needs no fork. The others are explained to the user
// who runs into them. If a new version of kfake makes a correction unnecessary, a test fails.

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

// These errors explain the differences that cannot be corrected. One further difference has no
// error: kfake's assignor "uniform" sets the members' quotas without regard to their subscriptions.
// The demo and the guide mention that.
var (
	errNoOffsetsTopic = needsKafka("the embedded cluster has no __consumer_offsets.\nStart Apache Kafka instead:")
	errMixedProtocols = needsKafka("this group uses the other --protocol.\n" +
		"Kafka can mix both in one group, but the embedded cluster cannot.\n" +
		"Choose another --group.id, or start Apache Kafka:")
)

func needsKafka(text string) error {
	return &cli.LabAdvice{Text: text, Command: "cluster", Flags: []string{"--kafka"}}
}

// CheckProtocol returns an error if a new member would mix the classic and the consumer protocol in
// one group of an embedded cluster. Kafka supports such a mix, but kfake does not. classic says
// which protocol the new member uses.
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

// before registers f to be called with each request of type R, before kfake handles the request.
func before[R kmsg.Request](e *embedded, f func(R)) {
	var kind R // The method Key does not use its receiver.
	e.ControlKey(kind.Key(), func(r kmsg.Request) (kmsg.Response, error, bool) {
		f(r.(R))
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

// nameOneLeader corrects JoinGroup. When the leader is gone, kfake tells every member that it is
// the new leader, but accepts the assignment of only one. If a member repeats its request, kfake
// names the true leader. So nameOneLeader repeats the request, and passes on the second response.
func (e *embedded) nameOneLeader() {
	e.log.Correct(kmsg.JoinGroup, func(entry *requestlog.Entry) {
		request := *entry.Request.(*kmsg.JoinGroupRequest)
		response := entry.Response.(*kmsg.JoinGroupResponse)

		// Do not repeat the request of a static leader that rejoins, since that would start a rebalance.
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
			response = again // Another rebalance has intervened, so repeat the request once more.
		}
	})
}

// nameTopics corrects ConsumerGroupDescribe, in whose response kfake fills in the ids of topics,
// but not their names.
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

// fillReplicaLists corrects DescribeTopicPartitions. kfake sends null in place of two empty lists,
// which crashes Kafka's tool kafka-consumer-groups.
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

// ignoreCaseOfTypes corrects ListGroups. kafka-consumer-groups asks for the types "Classic" and
// "Consumer", but kfake recognises these names only in lower case.
func (e *embedded) ignoreCaseOfTypes() {
	before(e, func(r *kmsg.ListGroupsRequest) {
		types := r.TypesFilter
		for i, name := range types {
			types[i] = strings.ToLower(name)
		}
	})
}

// keepStaticMembers lets a static member rejoin a stable group without a rebalance. kfake allows
// that only if the member's subscription has the same bytes as before, but with the sticky
// assignors the bytes change. So keepStaticMembers substitutes the previous bytes.
func (e *embedded) keepStaticMembers() {
	type instance struct{ group, id string }
	last := map[instance][]kmsg.JoinGroupRequestProtocol{}

	before(e, func(join *kmsg.JoinGroupRequest) {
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

// expireStaticMembers removes a static member of the consumer protocol that has left temporarily
// and does not return within its session timeout. kfake would reserve its partitions for ever.
func (e *embedded) expireStaticMembers() {
	sessions := map[string]*time.Timer{} // sessions holds the expiry timers, by member id.

	before(e, func(r *kmsg.ConsumerGroupHeartbeatRequest) {
		heartbeat := *r
		if session := sessions[heartbeat.MemberID]; session != nil {
			session.Stop()
			delete(sessions, heartbeat.MemberID)
		}
		if heartbeat.MemberEpoch != awayEpoch {
			return
		}

		// Leave permanently on the member's behalf when the timer fires. If the member has returned
		// under a new id by then, the request has no effect.
		heartbeat.MemberEpoch = leaveEpoch
		leave := func() { _, _ = heartbeat.RequestWith(e.ctx, e.client) }
		sessions[heartbeat.MemberID] = time.AfterFunc(e.timeouts.Session, leave)
	})
}

// keepWaitingMembers sends heartbeats on behalf of members that wait for a JoinGroup or SyncGroup
// response. Without them, kfake would expire these members' sessions, and never answer them.
func (e *embedded) keepWaitingMembers() {
	before(e, func(join *kmsg.JoinGroupRequest) {
		// A member that repeats JoinGroup while the rebalance completes is answered at once, so it
		// needs no heartbeats.
		if state, generation := e.phase(join.Group); state != Completing && join.MemberID != "" {
			heartbeat := kmsg.HeartbeatRequest{Group: join.Group, MemberID: join.MemberID, Generation: generation}
			go e.repeatDuring(Preparing, heartbeat)
		}
	})
	before(e, func(sync *kmsg.SyncGroupRequest) {
		heartbeat := kmsg.HeartbeatRequest{Group: sync.Group, MemberID: sync.MemberID, Generation: sync.Generation}
		go e.repeatDuring(Completing, heartbeat)
	})
}

// repeatDuring sends the heartbeat repeatedly, as long as the group stays in the given state and in
// the heartbeat's generation.
func (e *embedded) repeatDuring(state string, heartbeat kmsg.HeartbeatRequest) {
	for wait.For(e.ctx, minSession/5) == nil {
		if now, generation := e.phase(heartbeat.Group); now != state || generation != heartbeat.Generation {
			return
		}
		_, _ = heartbeat.RequestWith(e.ctx, e.client) // The response does not matter.
	}
}

// delayNewGroups implements group.initial.rebalance.delay.ms: a group without members waits in
// PreparingRebalance before its first rebalance. Unlike in Kafka, the delay is not extended when
// more members arrive. After the delay kfake admits the members one by one, which can cause a short
// extra generation.
func (e *embedded) delayNewGroups() {
	var delayEnds sync.Map // delayEnds maps a group's name to the time.Time at which its delay ends.

	before(e, func(join *kmsg.JoinGroupRequest) {
		const memberIDRequiredSince = 4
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
