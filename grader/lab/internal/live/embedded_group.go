package live

import (
	"context"
	"sync"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/lab/internal/requestlog"
)

// In some points kfake's coordinator differs from Kafka's where everybody can see
// it. This file corrects them from outside, by means that kfake offers, so that
// no changed copy of the library is needed.

// nameOneLeader corrects the response to a JoinGroup request. When the leader of
// a group is gone, kfake tells each of the others that it leads now, but accepts
// the assignment of only one. If a member asks again, kfake names that one. So
// this asks again for every member that seems to lead.
func (c *Cluster) nameOneLeader(e *requestlog.Entry) bool {
	r, ok := e.Response.(*kmsg.JoinGroupResponse)
	if !ok || r.ErrorCode != 0 || r.LeaderID != r.MemberID || e.ClientID == adminClientID {
		return false
	}
	again := *e.Request.(*kmsg.JoinGroupRequest)
	if r.SkipAssignment || r.Version < 9 && again.MemberID == "" {
		return false // a static leader came back; asking again would start a rebalance
	}
	again.MemberID = r.MemberID
	for last := int32(-1); last != r.Generation; { // a new rebalance may have begun
		last = r.Generation
		response, err := again.RequestWith(context.Background(), c.client)
		if err != nil || response.ErrorCode != 0 {
			return false
		}
		r = response
	}
	r.SetVersion(e.Version)
	e.Response = r
	return true
}

// nameTopics adds the names of the topics to the description of a group of the
// consumer protocol. kfake gives only their ids.
func (c *Cluster) nameTopics(e *requestlog.Entry) bool {
	for _, g := range e.Response.(*kmsg.ConsumerGroupDescribeResponse).Groups {
		for _, m := range g.Members {
			for i := range m.Assignment.TopicPartitions {
				t := &m.Assignment.TopicPartitions[i]
				if info := c.embedded.TopicIDInfo(t.TopicID); info != nil {
					t.Topic = info.Topic
				}
			}
		}
	}
	return true
}

// delayNewGroups lets a group without members wait for a while before its first
// rebalance ends, so that members that start together need only one. Meanwhile
// the group is in PreparingRebalance. Kafka does the same, for three seconds
// (group.initial.rebalance.delay.ms).
func (c *Cluster) delayNewGroups(delay time.Duration) {
	var ends sync.Map // of the delays, by group
	c.embedded.ControlKey(int16(kmsg.JoinGroup), func(r kmsg.Request) (kmsg.Response, error, bool) {
		join := r.(*kmsg.JoinGroupRequest)
		onlyWantsID := join.Version >= 4 && join.MemberID == "" && join.InstanceID == nil
		if group := c.embedded.GroupInfo(join.Group); !onlyWantsID && (group == nil || group.State == "Empty") {
			end, _ := ends.LoadOrStore(join.Group, time.Now().Add(delay))
			c.embedded.SleepControl(func() { time.Sleep(time.Until(end.(time.Time))) })
			ends.Delete(join.Group)
		}
		return nil, nil, false
	})
	c.embedded.ControlKey(int16(kmsg.DescribeGroups), func(r kmsg.Request) (kmsg.Response, error, bool) {
		c.embedded.KeepControl()
		response := r.ResponseKind().(*kmsg.DescribeGroupsResponse)
		for _, name := range r.(*kmsg.DescribeGroupsRequest).Groups {
			if _, isWaiting := ends.Load(name); !isWaiting {
				return nil, nil, false
			}
			response.Groups = append(response.Groups, kmsg.DescribeGroupsResponseGroup{Group: name, State: preparing, ProtocolType: "consumer"})
		}
		return response, nil, true
	})
}
