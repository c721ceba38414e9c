package requestlog

import (
	"cmp"
	"fmt"
	"time"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// longJoin is a threshold: if a JoinGroup request takes longer, Explain assumes that the
// coordinator was waiting for other members.
const longJoin = 250 * time.Millisecond

// refusals explains the errors that a member can get during a group's normal operation.
var refusals = map[string]map[*kerr.Error]string{
	"JOIN_GROUP": {
		kerr.MemberIDRequired: "a new member first gets an id, then joins again with it",
		kerr.UnknownMemberID:  "the coordinator does not know this member id any more",
	},
	"SYNC_GROUP": {
		kerr.RebalanceInProgress: "another rebalance has begun, so it must join again",
	},
	"HEARTBEAT": {
		kerr.RebalanceInProgress: "the member is alive, but it must join again",
		kerr.UnknownMemberID:     "it is not in the group any more, and has lost its partitions",
		kerr.IllegalGeneration:   "its generation is over, and it has lost its partitions",
	},
	"OFFSET_COMMIT": {
		kerr.UnknownMemberID:     "it is not in the group any more, so it cannot commit",
		kerr.IllegalGeneration:   "its generation is over, so it cannot commit",
		kerr.RebalanceInProgress: "it cannot commit until the rebalance is over",
		kerr.StaleMemberEpoch:    "it must first learn its new epoch from a heartbeat",
	},
	"CONSUMER_GROUP_HEARTBEAT": {
		kerr.UnknownMemberID: "it is not in the group any more, and has lost its partitions",
	},
}

// NameError returns the name and the code of one of Kafka's errors, such as "MEMBER_ID_REQUIRED (79)".
func NameError(err *kerr.Error) string { return fmt.Sprintf("%s (%d)", err.Message, err.Code) }

// Explain returns a short text that says what the request is for and what the response means.
func (e Entry) Explain() string {
	if code := e.ErrorCode(); code != 0 {
		err := kerr.TypedErrorForCode(code)
		return fmt.Sprintf("Error %s: %s.", NameError(err), cmp.Or(refusals[e.API()][err], "the request is refused"))
	}

	switch r := e.Response.(type) {
	case *kmsg.FindCoordinatorResponse:
		return "Which broker coordinates this group? The next requests go there."
	case *kmsg.JoinGroupResponse:
		return explainJoin(r.LeaderID == r.MemberID, e.Took() > longJoin)
	case *kmsg.SyncGroupResponse:
		if len(e.Request.(*kmsg.SyncGroupRequest).GroupAssignment) > 0 {
			return "The leader sends the assignment of all members, and gets its own back."
		}
		return "Not the leader: it sends no assignment and waits for its own."
	case *kmsg.HeartbeatResponse:
		return "The member is alive. Nothing has changed."
	case *kmsg.OffsetFetchResponse:
		return "At which offset does it start to read its new partitions?"
	case *kmsg.OffsetCommitResponse:
		return "It has read up to here. The next owner will continue from this offset."
	case *kmsg.LeaveGroupResponse:
		return "It leaves and says so: nobody has to wait for its session timeout."
	case *kmsg.ConsumerGroupHeartbeatResponse:
		return explainConsumerHeartbeat(e.Request.(*kmsg.ConsumerGroupHeartbeatRequest), r.Assignment != nil)
	}
	return ""
}

func explainJoin(leads, waited bool) string {
	switch {
	case leads && waited:
		return "The coordinator waited for more members. This one leads: it gets members[]."
	case leads:
		return "This member is the leader: only it gets members[], the subscriptions."
	case waited:
		return "The coordinator waited for all members. Another one leads the group."
	}
	return "Joined, but not as the leader, so members[] is empty."
}

func explainConsumerHeartbeat(r *kmsg.ConsumerGroupHeartbeatRequest, isAssigned bool) string {
	switch {
	case r.MemberEpoch == 0:
		return "Epoch 0: a new member says what it wants to read."
	case r.MemberEpoch == -1:
		return "Epoch -1: it leaves for good."
	case r.MemberEpoch == -2:
		return "Epoch -2: a static member leaves, but will be back soon."
	case isAssigned:
		return "It is alive. The response has an assignment, for this member only."
	case r.Topics != nil:
		return "The member is alive, and says which partitions it has now."
	}
	return "The member is alive. Nothing has changed: assignment is null."
}
