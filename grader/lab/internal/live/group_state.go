package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// The states of a group that the code knows. There are others.
const (
	preparing = "PreparingRebalance"
	stable    = "Stable"
	dead      = "Dead" // there is no such group
)

// describe returns what the coordinator says about a group, whether the group uses the
// consumer protocol or the classic one, in which it has no epoch.
func (c *Cluster) describe(ctx context.Context, group string) (kadm.DescribedConsumerGroup, error) {
	if groups, err := c.admin.DescribeConsumerGroups(ctx, group); err == nil && groups[group].Err == nil {
		return groups[group], nil
	}
	groups, err := c.admin.DescribeGroups(ctx, group)
	g := groups[group]
	if err = cmp.Or(err, g.Err); errors.Is(err, kerr.GroupIDNotFound) {
		return kadm.DescribedConsumerGroup{State: dead}, nil
	} else if err != nil {
		return kadm.DescribedConsumerGroup{}, fmt.Errorf("describing the group %s: %w", group, err)
	}
	described := kadm.DescribedConsumerGroup{Group: group, State: g.State, AssignorName: g.Protocol}
	for _, m := range g.Members {
		one := kadm.DescribedGroup{Members: []kadm.DescribedGroupMember{m}}
		described.Members = append(described.Members, kadm.ConsumerGroupMember{MemberID: m.MemberID, InstanceID: m.InstanceID,
			ClientID: m.ClientID, ClientHost: m.ClientHost, Assignment: one.AssignedPartitions()})
	}
	return described, nil
}

// remove removes all members of a group, as an administrator would.
func (c *Cluster) remove(ctx context.Context, g kadm.DescribedConsumerGroup) error {
	for _, m := range g.Members {
		var leave kmsg.Request = &kmsg.LeaveGroupRequest{Group: g.Group, Members: []kmsg.LeaveGroupRequestMember{{MemberID: m.MemberID, InstanceID: m.InstanceID}}}
		if g.Epoch > 0 {
			heartbeat := kmsg.NewPtrConsumerGroupHeartbeatRequest()
			heartbeat.Group, heartbeat.MemberID, heartbeat.InstanceID, heartbeat.MemberEpoch = g.Group, m.MemberID, m.InstanceID, -1
			leave = heartbeat
		}
		if _, err := c.client.Request(ctx, leave); err != nil {
			return fmt.Errorf("removing %s from its group: %w", m.MemberID, err)
		}
	}
	return nil
}

// disband removes the members of a group and deletes it. A member that was killed
// may have sent its JoinGroup request at the last moment, so it does this until the
// group can be deleted.
func (c *Cluster) disband(ctx context.Context, group string) error {
	for {
		g, err := c.describe(ctx, group)
		if err != nil || g.State == dead {
			return err
		}
		if err := c.remove(ctx, g); err != nil {
			return err
		}
		_, err = c.admin.DeleteGroup(ctx, group)
		if !errors.Is(err, kerr.NonEmptyGroup) || sleep(ctx, 50*time.Millisecond) != nil {
			return err
		}
	}
}
