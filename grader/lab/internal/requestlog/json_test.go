package requestlog

import (
	"os"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/twmb/franz-go/pkg/kmsg"
)

// bodies.jsonl has two lines for each of the entries. They are from the request log of a
// Kafka broker, with other values.
func TestBodies(t *testing.T) {
	want, err := os.ReadFile("testdata/bodies.jsonl")
	if err != nil {
		t.Fatal(err)
	}

	var got []string
	for _, e := range entries {
		e.Key = e.Request.Key()
		request, response := e.Bodies()
		got = append(got, request, response)
	}
	if diff := cmp.Diff(strings.Fields(string(want)), got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// A commit has its error codes with its partitions.
func TestRefusedCommit(t *testing.T) {
	partitions := []kmsg.OffsetCommitResponseTopicPartition{{}, {ErrorCode: 25}}
	response := &kmsg.OffsetCommitResponse{Topics: []kmsg.OffsetCommitResponseTopic{{Partitions: partitions}}}

	e := Entry{Key: response.Key(), Response: response}
	if e.IsRoutine() || !strings.HasPrefix(e.Explain(), "Error UNKNOWN_MEMBER_ID (25)") {
		t.Errorf("routine: %v; %s", e.IsRoutine(), e.Explain())
	}
}

func TestHeader(t *testing.T) {
	e := Entry{Key: 11, Version: 5, CorrelationID: 7, ClientID: "a\"\x1b"}
	want := `{"requestApiKey":11,"requestApiVersion":5,"correlationId":7,` +
		`"clientId":"a\"\u001b","requestApiKeyName":"JOIN_GROUP"}`
	if e.Header() != want {
		t.Errorf("got  %s\nwant %s", e.Header(), want)
	}
}

var topicID = [16]byte{
	0x50, 0x1c, 0xed, 0xf0, 0x9b, 0xcd, 0x4e, 0xb1, 0x56, 0x9b, 0x29, 0x9e, 0xc8, 0xca, 0xfe, 0x9e,
}

var entries = []Entry{
	{
		Version: 2,
		Request: &kmsg.FindCoordinatorRequest{CoordinatorKey: "g"},
		Response: &kmsg.FindCoordinatorResponse{
			ErrorMessage: new("NONE"),
			NodeID:       1,
			Host:         "localhost",
			Port:         29092,
		},
	},
	{
		Version: 6,
		Request: &kmsg.FindCoordinatorRequest{CoordinatorKeys: []string{"g"}},
		Response: &kmsg.FindCoordinatorResponse{
			Coordinators: []kmsg.FindCoordinatorResponseCoordinator{{Key: "g", NodeID: 1, Host: "h", Port: 9092}},
		},
	},
	{
		Version: 5,
		Request: &kmsg.JoinGroupRequest{
			Group:                  "g",
			SessionTimeoutMillis:   10000,
			RebalanceTimeoutMillis: 60000,
			ProtocolType:           "consumer",
			Protocols: []kmsg.JoinGroupRequestProtocol{
				{Name: "range", Metadata: []byte{0, 0, 0, 0, 0, 1, 0, 1, 'a', 0xff, 0xff, 0xff, 0xff}},
			},
		},
		Response: &kmsg.JoinGroupResponse{
			ErrorCode:  79,
			Generation: -1,
			Protocol:   new(""),
			MemberID:   "c-1",
		},
	},
	{
		Version: 9,
		Request: &kmsg.JoinGroupRequest{
			Group:        "g",
			MemberID:     "c-1",
			InstanceID:   new("i"),
			ProtocolType: "consumer",
			Reason:       new("why"),
		},
		Response: &kmsg.JoinGroupResponse{
			Generation:   1,
			ProtocolType: new("consumer"),
			Protocol:     new("range"),
			LeaderID:     "c-1",
			MemberID:     "c-1",
			Members:      []kmsg.JoinGroupResponseMember{{MemberID: "c-1", ProtocolMetadata: []byte("abc")}},
		},
	},
	{
		Version: 2,
		Request: &kmsg.SyncGroupRequest{
			Group:      "g",
			Generation: 1,
			MemberID:   "c-1",
			GroupAssignment: []kmsg.SyncGroupRequestGroupAssignment{
				{MemberID: "c-1", MemberAssignment: []byte{0, 0}},
			},
		},
		Response: &kmsg.SyncGroupResponse{MemberAssignment: []byte{0, 0}},
	},
	{
		Version: 5,
		Request: &kmsg.SyncGroupRequest{
			Group:      "g",
			Generation: 1,
			MemberID:   "c-1",
			Protocol:   new("range"),
		},
		Response: &kmsg.SyncGroupResponse{},
	},
	{
		Version:  2,
		Request:  &kmsg.HeartbeatRequest{Group: "g", Generation: 1, MemberID: "c-1"},
		Response: &kmsg.HeartbeatResponse{ErrorCode: 27},
	},
	{
		Version: 8,
		Request: &kmsg.OffsetFetchRequest{
			RequireStable: true,
			Groups:        []kmsg.OffsetFetchRequestGroup{{Group: "g"}},
		},
		Response: &kmsg.OffsetFetchResponse{
			Groups: []kmsg.OffsetFetchResponseGroup{{
				Group: "g",
				Topics: []kmsg.OffsetFetchResponseGroupTopic{{
					Topic:      "t",
					Partitions: []kmsg.OffsetFetchResponseGroupTopicPartition{{Offset: 5, LeaderEpoch: -1}},
				}},
			}},
		},
	},
	{
		Version: 5,
		Request: &kmsg.OffsetCommitRequest{
			Group:      "g",
			Generation: 1,
			MemberID:   "c-1",
			Topics: []kmsg.OffsetCommitRequestTopic{
				{Topic: "t", Partitions: []kmsg.OffsetCommitRequestTopicPartition{{Offset: 2}}},
			},
		},
		Response: &kmsg.OffsetCommitResponse{
			Topics: []kmsg.OffsetCommitResponseTopic{
				{Topic: "t", Partitions: []kmsg.OffsetCommitResponseTopicPartition{{}}},
			},
		},
	},
	{
		Version: 5,
		Request: &kmsg.LeaveGroupRequest{
			Group:   "g",
			Members: []kmsg.LeaveGroupRequestMember{{MemberID: "c-1", Reason: new("bye")}},
		},
		Response: &kmsg.LeaveGroupResponse{},
	},
	{
		Version: 1,
		Request: &kmsg.ConsumerGroupHeartbeatRequest{
			Group:                  "g",
			MemberID:               "m",
			RebalanceTimeoutMillis: 600000,
			SubscribedTopicNames:   []string{"t"},
			Topics:                 []kmsg.ConsumerGroupHeartbeatRequestTopic{},
		},
		Response: &kmsg.ConsumerGroupHeartbeatResponse{
			MemberID:                new("m"),
			MemberEpoch:             2,
			HeartbeatIntervalMillis: 5000,
			Assignment: &kmsg.ConsumerGroupHeartbeatResponseAssignment{
				Topics: []kmsg.ConsumerGroupHeartbeatResponseAssignmentTopic{
					{TopicID: topicID, Partitions: []int32{0}},
				},
			},
		},
	},
	{
		Version:  0,
		Request:  &kmsg.ConsumerGroupHeartbeatRequest{Group: "g", MemberID: "m", MemberEpoch: 2},
		Response: &kmsg.ConsumerGroupHeartbeatResponse{},
	},
}
