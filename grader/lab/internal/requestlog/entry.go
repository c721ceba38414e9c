package requestlog

import (
	"fmt"
	"reflect"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/kafka/wire"
)

// Entry is a request and the response to it.
type Entry struct {
	Key, Version   int16 // Key and Version identify the API and its version.
	CorrelationID  int32
	ClientID       string
	Sent, Answered time.Time
	Request        kmsg.Request
	Response       kmsg.Response
}

// API returns the name of the request's API as in Kafka's request log, such as JOIN_GROUP.
func (e Entry) API() string { return apis[e.Key].name }

// Took returns how long the client waited for the response.
func (e Entry) Took() time.Duration { return e.Answered.Sub(e.Sent) }

// ErrorCode returns the first error code in the response, or 0. Some responses have a code for each
// partition, group or member.
func (e Entry) ErrorCode() int16 {
	return firstErrorCode(reflect.Indirect(reflect.ValueOf(e.Response)))
}

func firstErrorCode(message reflect.Value) int16 {
	if code := message.FieldByName("ErrorCode"); code.IsValid() && code.Int() != 0 {
		return int16(code.Int())
	}

	for _, list := range message.Fields() {
		if list.Kind() != reflect.Slice || list.Type().Elem().Kind() != reflect.Struct {
			continue
		}
		for i := range list.Len() {
			if code := firstErrorCode(list.Index(i)); code != 0 {
				return code
			}
		}
	}
	return 0
}

// IsRoutine reports whether this is an accepted commit, or a heartbeat that changes nothing.
func (e Entry) IsRoutine() bool {
	switch response := e.Response.(type) {
	case *kmsg.HeartbeatResponse, *kmsg.OffsetCommitResponse:
		return e.ErrorCode() == 0
	case *kmsg.ConsumerGroupHeartbeatResponse:
		request := e.Request.(*kmsg.ConsumerGroupHeartbeatRequest)
		hasChange := request.MemberEpoch <= 0 || request.Topics != nil || response.Assignment != nil
		return e.ErrorCode() == 0 && !hasChange
	}
	return false
}

// IsLeadersJoin reports whether this is the JoinGroup request whose response has all members' subscriptions.
func (e Entry) IsLeadersJoin() bool {
	response, ok := e.Response.(*kmsg.JoinGroupResponse)
	return ok && len(response.Members) > 0
}

// The fields that hold a subscription and an assignment, by Kafka's names.
const (
	subscriptionField = "metadata"
	assignmentField   = "assignment"
)

// Message is a subscription or an assignment in a request or its response.
type Message struct {
	// Name is "metadata" for a subscription, and "assignment" for an assignment.
	Name string `json:"name"`

	// Member is the id of the member that the message belongs to. It is "" for the member that sent
	// the request.
	Member string `json:"member"`

	// Fields lists the fields up to the first invalid one.
	Fields []MessageField `json:"fields"`
}

// MessageField is a field of a Message.
type MessageField struct {
	Path  string `json:"path"`
	Hex   string `json:"hex"` // Hex shows the field's bytes, such as "00 03".
	Value string `json:"value"`
}

// Messages returns the subscriptions and assignments in the request and its response.
func (e Entry) Messages() []Message {
	var all []Message
	switch request := e.Request.(type) {
	case *kmsg.JoinGroupRequest:
		for _, p := range request.Protocols {
			all = appendMessage(all, subscriptionField, "", p.Metadata)
		}
		for _, m := range e.Response.(*kmsg.JoinGroupResponse).Members {
			all = appendMessage(all, subscriptionField, m.MemberID, m.ProtocolMetadata)
		}

	case *kmsg.SyncGroupRequest:
		for _, a := range request.GroupAssignment {
			all = appendMessage(all, assignmentField, a.MemberID, a.MemberAssignment)
		}
		all = appendMessage(all, assignmentField, "", e.Response.(*kmsg.SyncGroupResponse).MemberAssignment)
	}
	return all
}

func appendMessage(all []Message, name, member string, b []byte) []Message {
	if len(b) == 0 {
		return all
	}

	m := Message{Name: name, Member: member}
	_, fields, _ := decode(name, b)
	for _, f := range fields {
		hex := fmt.Sprintf("% x", b[f.Offset:f.Offset+f.Length])
		m.Fields = append(m.Fields, MessageField{Path: f.Path, Hex: hex, Value: f.Value})
	}
	return append(all, m)
}

// decode reads b as a subscription if name is subscriptionField, and otherwise as an assignment.
func decode(name string, b []byte) (any, []wire.Field, error) {
	if name == subscriptionField {
		return wire.ReadSubscription(b)
	}
	return wire.ReadAssignment(b)
}
