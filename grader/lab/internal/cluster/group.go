package cluster

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/lab/internal/wait"
)

// These are the states of a group, by Kafka's names. The consumer protocol has further states.
const (
	Preparing  = "PreparingRebalance"
	Completing = "CompletingRebalance"
	Stable     = "Stable"
	Empty      = "Empty"
	Dead       = "Dead" // Dead means that the group does not exist.
)

// A member of the consumer protocol leaves its group by sending a heartbeat with one of these epochs.
const (
	leaveEpoch = -1 // The member leaves permanently.
	awayEpoch  = -2 // A static member leaves temporarily.
)

// Group is a coordinator's description of a group. The same type serves for both protocols.
type Group struct {
	kadm.DescribedConsumerGroup
	Classic bool // Classic is true for the classic protocol, and false for that of KIP-848.
}

// NewGroup returns a new group name, and remembers it so that Close deletes the group.
func (c *Cluster) NewGroup() string {
	c.mu.Lock()
	defer c.mu.Unlock()

	name := fmt.Sprintf("%sgroup-%d", c.Prefix, len(c.groups)+1)
	c.groups = append(c.groups, name)
	return name
}

// Describe asks the coordinator about a group. A group that does not exist has the state Dead.
func (c *Cluster) Describe(ctx context.Context, name string) (Group, error) {
	if all, err := c.admin.DescribeConsumerGroups(ctx, name); err == nil && all[name].Err == nil {
		return Group{DescribedConsumerGroup: all[name]}, nil
	}

	all, err := c.admin.DescribeGroups(ctx, name)
	classic := all[name]
	if err = cmp.Or(err, classic.Err); errors.Is(err, kerr.GroupIDNotFound) {
		classic.State = Dead
	} else if err != nil {
		return Group{}, fmt.Errorf("describing the group %s: %w", name, err)
	}

	g := kadm.DescribedConsumerGroup{
		Group:        name,
		State:        classic.State,
		AssignorName: classic.Protocol,
		Coordinator:  classic.Coordinator,
	}
	for _, m := range classic.Members {
		alone := kadm.DescribedGroup{Members: []kadm.DescribedGroupMember{m}}
		g.Members = append(g.Members, kadm.ConsumerGroupMember{
			MemberID:   m.MemberID,
			InstanceID: m.InstanceID,
			ClientID:   m.ClientID,
			Assignment: alone.AssignedPartitions(),
		})
	}
	return Group{DescribedConsumerGroup: g, Classic: true}, nil
}

// RemoveMembers removes all members of a group, as an administrator would.
func (c *Cluster) RemoveMembers(ctx context.Context, name string) error {
	g, err := c.Describe(ctx, name)
	if err != nil {
		return err
	}
	for _, request := range g.leaveRequests() {
		if _, err := c.client.Request(ctx, request); err != nil {
			return fmt.Errorf("removing the members of %s: %w", name, err)
		}
	}
	return nil
}

// leaveRequests returns the requests that remove all members. A classic group gets a single request
// for all of them. With one request per member, the first would start a rebalance, in which the
// other members would revoke their partitions.
func (g Group) leaveRequests() []kmsg.Request {
	if g.Classic && len(g.Members) > 0 {
		leave := &kmsg.LeaveGroupRequest{Group: g.Group}
		for _, m := range g.Members {
			member := kmsg.LeaveGroupRequestMember{MemberID: m.MemberID, InstanceID: m.InstanceID}
			leave.Members = append(leave.Members, member)
		}
		return []kmsg.Request{leave}
	}

	var heartbeats []kmsg.Request
	for _, m := range g.Members {
		heartbeat := kmsg.NewPtrConsumerGroupHeartbeatRequest()
		heartbeat.Group = g.Group
		heartbeat.MemberID = m.MemberID
		heartbeat.InstanceID = m.InstanceID
		heartbeat.MemberEpoch = leaveEpoch
		heartbeats = append(heartbeats, heartbeat)
	}
	return heartbeats
}

// DeleteGroup deletes a group and its offsets. It returns kerr.NonEmptyGroup if the group
// has members, and kerr.GroupIDNotFound if there is no such group.
func (c *Cluster) DeleteGroup(ctx context.Context, name string) error {
	_, err := c.admin.DeleteGroup(ctx, name)
	return err
}

// disband removes the members of a group and deletes it. It may have to try again,
// because a member can send JoinGroup just before it is killed.
func (c *Cluster) disband(ctx context.Context, name string) error {
	var err error
	_ = wait.Until(ctx, func() bool {
		if err = c.RemoveMembers(ctx, name); err == nil {
			err = c.DeleteGroup(ctx, name)
		}
		return !errors.Is(err, kerr.NonEmptyGroup)
	})
	if errors.Is(err, kerr.GroupIDNotFound) {
		return nil
	}
	return err
}
