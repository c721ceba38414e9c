// Package wire reads the two messages of Kafka's consumer protocol: a member's
// ConsumerProtocolSubscription and the leader's ConsumerProtocolAssignment. The
// layouts are those of Kafka's message definitions of the same names, in
// clients/src/main/resources/common/message.
//
// A version above 3 is read as version 3, and bytes after the last known field
// are ignored, as in Kafka.
package wire

import (
	"encoding/binary"
	"errors"
	"fmt"
	"math"

	"muster/grader/internal/kafka/group"
)

// TopicPartitions is a topic and those of its partitions that a member owns or is
// assigned.
type TopicPartitions struct {
	Topic      string  `json:"topic"`
	Partitions []int32 `json:"partitions"`
}

// Subscription is a whole ConsumerProtocolSubscription. A pointer is nil if
// the version does not have the field or the field is null.
type Subscription struct {
	Version         int16              `json:"version"`
	Topics          []string           `json:"topics"`
	UserData        []byte             `json:"userData"` // UserData is nil for null.
	OwnedPartitions *[]TopicPartitions `json:"ownedPartitions"`
	GenerationID    *int32             `json:"generationId"`
	RackID          *string            `json:"rackId"`
}

// Assignment is a whole ConsumerProtocolAssignment.
type Assignment struct {
	Version            int16             `json:"version"`
	AssignedPartitions []TopicPartitions `json:"assignedPartitions"`
	UserData           []byte            `json:"userData"` // UserData is nil for null.
}

// ReadHead reads the version, topics and user data of a subscription, as the exercise does. It
// ignores what follows, because some real clients declare version 1 but send none of its further
// fields. Any error is an *Error.
func ReadHead(b []byte) (group.Subscription, error) {
	r := reader{bytes: b, skipsFields: true}
	s := r.head()
	return s, r.err
}

// ClaimsHugeData reports whether a subscription promises at least 32 MiB of user data, and ends
// before that data does. A decoder may allocate that much before it notices.
func ClaimsHugeData(b []byte) bool {
	const huge = 32 << 20

	_, err := ReadHead(b)
	invalid, ok := errors.AsType[*Error](err)
	return ok && invalid.Field == "userData" && invalid.Claim >= huge
}

// ReadSubscription reads a whole subscription, and also returns its fields up to the
// first invalid one. As in Kafka, every field of the version must be there; unlike
// Kafka, it accepts no negative length except -1, for null. Any error is an *Error.
func ReadSubscription(b []byte) (Subscription, []Field, error) {
	return read(b, (*reader).subscription)
}

// ReadAssignment reads a whole assignment, and also returns its fields up to the first invalid one.
// Any error is an *Error.
func ReadAssignment(b []byte) (Assignment, []Field, error) { return read(b, (*reader).assignment) }

// Fields returns the fields that ReadHead reads, up to the first invalid one.
func Fields(b []byte) []Field {
	_, fields, _ := read(b, (*reader).head)
	return fields
}

// TopicNames returns the fields of a subscription that are topic names, including those among the
// owned partitions. It stops at the first invalid field.
func TopicNames(b []byte) []Field {
	r := &reader{bytes: b}
	r.subscription()
	return r.names
}

func read[Message any](b []byte, message func(*reader) Message) (Message, []Field, error) {
	r := &reader{bytes: b}
	m := message(r)
	return m, r.fields, r.err
}

// AppendHead appends the version, topics and user data of a subscription to b. These fields make up
// a whole subscription of version 0, and begin a subscription of any later version. Topic names
// must not be longer than 32767 bytes, the limit of the format.
func AppendHead(b []byte, s group.Subscription) []byte {
	b = binary.BigEndian.AppendUint16(b, uint16(s.Version))
	b = binary.BigEndian.AppendUint32(b, uint32(len(s.Topics)))
	for _, t := range s.Topics {
		b = append(binary.BigEndian.AppendUint16(b, uint16(len(t))), t...)
	}
	if s.UserData == nil {
		return binary.BigEndian.AppendUint32(b, math.MaxUint32) // A length of -1 stands for null.
	}
	return append(binary.BigEndian.AppendUint32(b, uint32(len(s.UserData))), s.UserData...)
}

func (r *reader) version() int16 {
	version := r.number(int16Size, "version")
	if version < 0 {
		r.failNegative(0, "version", "version", version)
	}
	return int16(version)
}

func (r *reader) head() group.Subscription {
	s := group.Subscription{Version: r.version(), Topics: []string{}}
	for i := range r.count("topics", int16Size) {
		s.Topics = append(s.Topics, r.topicName(fmt.Sprintf("topics[%d]", i)))
	}
	s.UserData = r.nullable(int32Size, "userData", "% x")
	return s
}

func (r *reader) subscription() Subscription {
	head := r.head()
	s := Subscription{Version: head.Version, Topics: head.Topics, UserData: head.UserData}
	if s.Version >= 1 {
		s.OwnedPartitions = new(r.partitions("ownedPartitions"))
	}
	if s.Version >= 2 {
		s.GenerationID = new(int32(r.number(int32Size, "generationId")))
	}
	if s.Version >= 3 {
		if rack := r.nullable(int16Size, "rackId", "%q"); rack != nil {
			s.RackID = new(string(rack))
		}
	}
	return s
}

func (r *reader) assignment() Assignment {
	return Assignment{
		Version:            r.version(),
		AssignedPartitions: r.partitions("assignedPartitions"),
		UserData:           r.nullable(int32Size, "userData", "% x"),
	}
}

func (r *reader) partitions(field string) []TopicPartitions {
	const minSize = int16Size + int32Size // The smallest element has an empty name and no partitions.

	all := []TopicPartitions{}
	for i := range r.count(field, minSize) {
		element := fmt.Sprintf("%s[%d]", field, i)
		owned := TopicPartitions{Topic: r.topicName(element + ".topic"), Partitions: []int32{}}
		for j := range r.count(element+".partitions", int32Size) {
			partition := r.number(int32Size, fmt.Sprintf("%s.partitions[%d]", element, j))
			owned.Partitions = append(owned.Partitions, int32(partition))
		}
		all = append(all, owned)
	}
	return all
}
