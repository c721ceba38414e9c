package wire_test

import (
	"bytes"
	"errors"
	"reflect"
	"slices"
	"testing"

	"github.com/twmb/franz-go/pkg/kmsg"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

// These tests compare package wire with franz-go's kmsg, which is generated from
// Kafka's definitions. kmsg accepts some invalid messages: it reads a negative
// count as an empty array, a negative length as null, and a negative version
// as 0. Such a message changes if kmsg writes it again. So wire must accept
// exactly the messages that kmsg accepts and writes unchanged, if their version
// is not negative.

// checkPrefixes reads the prefixes of all golden files. Both
// readers get both kinds of message; one of the wrong kind is a good example of
// an invalid message.
func checkPrefixes(t *testing.T, all []fixture) {
	const long = 700 // from here on, messages repeat themselves: read some prefixes only
	for _, f := range all {
		t.Run(f.name, func(t *testing.T) {
			for n := range len(f.bin) + 1 {
				if long < n && n < len(f.bin)-long/10 && n%29 != 0 {
					continue
				}
				checkSubscription(t, f.bin[:n])
				checkAssignment(t, f.bin[:n])
				if t.Failed() {
					t.Fatalf("the first %d bytes", n)
				}
			}
		})
	}
}

func FuzzSubscription(f *testing.F) {
	addSeeds(f)
	f.Fuzz(func(t *testing.T, b []byte) { checkSubscription(t, b) })
}

func FuzzAssignment(f *testing.F) {
	addSeeds(f)
	f.Fuzz(func(t *testing.T, b []byte) { checkAssignment(t, b) })
}

func addSeeds(f *testing.F) {
	f.Add(unhex(f, "00 00 00 00 00 01 00 03 61 85 62 ff ff ff ff")) // a topic name that is not UTF-8
	for _, fixture := range fixtures(f, gradertest.Course()) {
		f.Add(fixture.bin)
	}
	for _, c := range slices.Concat(subscriptionErrors, restErrors, assignmentErrors) {
		f.Add(unhex(f, c.hex))
	}
}

func checkSubscription(t *testing.T, b []byte) {
	t.Helper()
	got, _, err := wire.ReadSubscription(b)
	checkErrorFields(t, b, err)
	k := kmsg.NewConsumerMemberMetadata()
	valid := k.ReadFrom(b) == nil && k.Version >= 0 && bytes.HasPrefix(b, k.AppendTo(nil))
	if valid != (err == nil) {
		t.Errorf("% x: valid for kmsg: %v, error of wire: %v", b, valid, err)
	}
	if valid && !reflect.DeepEqual(got, subscriptionOf(k)) {
		t.Errorf("% x: wire reads %+v, kmsg %+v", b, got, subscriptionOf(k))
	}
	checkHead(t, b)
}

// subscriptionOf converts a subscription, with nil for the fields that its
// version does not have.
func subscriptionOf(k kmsg.ConsumerMemberMetadata) wire.Subscription {
	s := wire.Subscription{
		Version:  k.Version,
		Topics:   append([]string{}, k.Topics...),
		UserData: k.UserData,
		RackID:   k.Rack,
	}

	if k.Version >= 1 {
		owned := []wire.TopicPartitions{}
		for _, o := range k.OwnedPartitions {
			owned = append(owned, wire.TopicPartitions{
				Topic:      o.Topic,
				Partitions: append([]int32{}, o.Partitions...),
			})
		}
		s.OwnedPartitions = &owned
	}
	if k.Version >= 2 {
		s.GenerationID = &k.Generation
	}
	return s
}

// checkHead compares three readers of version, topics and user data: wire, the
// decoder of the reference leader, and kmsg.
func checkHead(t *testing.T, b []byte) {
	t.Helper()
	got, err := wire.ReadHead(b)
	checkErrorFields(t, b, err)
	k, valid := kmsgHead(b)
	if valid != (err == nil) {
		t.Errorf("% x: valid for kmsg: %v, error of wire: %v", b, valid, err)
	}
	if valid && !reflect.DeepEqual(got, k) {
		t.Errorf("% x: wire reads %+v, kmsg %+v", b, got, k)
	}

	answer := reference.Leader{}.Answer(group.Request{Op: group.Decode, Metadata: b})
	if (answer.Subscription != nil) != (err == nil) || (answer.Refusal != "") != (err != nil) {
		t.Fatalf("% x: the reference answers %+v, error of wire: %v", b, answer, err)
	}
	if err != nil {
		return
	}

	for i, name := range got.Topics { // the reference answers in text, where invalid bytes are U+FFFD
		got.Topics[i] = string([]rune(name))
	}

	if !reflect.DeepEqual(got, *answer.Subscription) {
		t.Errorf("% x: wire reads %+v, the reference %+v", b, got, *answer.Subscription)
	}
}

// kmsgHead reads a subscription as if it had version 0, which ends after user
// data, and reports whether it is valid.
func kmsgHead(b []byte) (group.Subscription, bool) {
	if len(b) < 2 || b[0] >= 0x80 { // no version, or a negative one
		return group.Subscription{}, false
	}

	zero := append([]byte{0, 0}, b[2:]...)
	k := kmsg.NewConsumerMemberMetadata()
	valid := k.ReadFrom(zero) == nil && bytes.HasPrefix(zero, k.AppendTo(nil))
	version := int16(b[0])<<8 | int16(b[1])
	return group.Subscription{
		Version:  version,
		Topics:   append([]string{}, k.Topics...),
		UserData: k.UserData,
	}, valid
}

func checkAssignment(t *testing.T, b []byte) {
	t.Helper()
	got, _, err := wire.ReadAssignment(b)
	checkErrorFields(t, b, err)
	k := kmsg.NewConsumerMemberAssignment()
	valid := k.ReadFrom(b) == nil && k.Version >= 0 && bytes.HasPrefix(b, k.AppendTo(nil))
	if valid != (err == nil) {
		t.Errorf("% x: valid for kmsg: %v, error of wire: %v", b, valid, err)
	}

	want := wire.Assignment{
		Version:            k.Version,
		AssignedPartitions: []wire.TopicPartitions{},
		UserData:           k.UserData,
	}

	for _, o := range k.Topics {
		want.AssignedPartitions = append(want.AssignedPartitions, wire.TopicPartitions{
			Topic:      o.Topic,
			Partitions: append([]int32{}, o.Partitions...),
		})
	}

	if valid && !reflect.DeepEqual(got, want) {
		t.Errorf("% x: wire reads %+v, kmsg %+v", b, got, want)
	}
}

// checkErrorFields checks that an error has a field, a reason, and an offset
// within the bytes or at their end.
func checkErrorFields(t *testing.T, b []byte, err error) {
	t.Helper()
	var e *wire.Error
	if err != nil && (!errors.As(err, &e) || e.Offset < 0 || e.Offset > len(b) || e.Field == "" || e.Reason == "") {
		t.Errorf("% x: incomplete error %#v", b, err)
	}
}
