package wire_test

import (
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/kafka/wire"
)

// TestClientBugSubscriptions reads subscriptions from bug reports of real
// clients and expects what Kafka reads.
func TestClientBugSubscriptions(t *testing.T) {
	none := &[]wire.TopicPartitions{}
	for _, c := range []struct {
		name, hex string
		want      wire.Subscription
	}{
		{
			name: "version 1 has 4 bytes more than version 0",
			hex:  "0001 00000001 0001 74 ffffffff 00000000",
			want: wire.Subscription{Version: 1, Topics: []string{"t"}, OwnedPartitions: none},
		},
		{
			name: "these 4 bytes are an empty list of owned partitions",
			hex:  "0001 00000001 0006 746f70696332 00000000 00000000",
			want: wire.Subscription{
				Version:         1,
				Topics:          []string{"topic2"},
				UserData:        []byte{},
				OwnedPartitions: none,
			},
		},
		{
			name: "the length of user data has 4 bytes, that of a string has 2",
			hex:  "0000 00000001 0001 61 00000002 beef",
			want: wire.Subscription{Topics: []string{"a"}, UserData: []byte{0xbe, 0xef}},
		},
		{
			name: "10 zeros: no topics yet, and user data is empty, not null",
			hex:  "0000 00000000 00000000",
			want: wire.Subscription{Topics: []string{}, UserData: []byte{}},
		},
		{
			name: "the same consumer after a topic was created",
			hex:  "0000 00000001 0012 636f6e66696764697374325f757064617465 00000000",
			want: wire.Subscription{Topics: []string{"configdist2_update"}, UserData: []byte{}},
		},
		{
			name: "version 2 adds a generation, and version 3 a rack",
			hex:  "0003 00000001 0001 61 ffffffff 00000000 00000005 0003 722d31",
			want: wire.Subscription{
				Version:         3,
				Topics:          []string{"a"},
				OwnedPartitions: none,
				GenerationID:    new(int32(5)),
				RackID:          new("r-1"),
			},
		},
		{
			name: "a member without a rack writes length -1",
			hex:  "0003 00000001 0001 61 ffffffff 00000001 0001 61 00000002 00000000 00000002 ffffffff ffff",
			want: wire.Subscription{
				Version:         3,
				Topics:          []string{"a"},
				OwnedPartitions: &[]wire.TopicPartitions{{Topic: "a", Partitions: []int32{0, 2}}},
				GenerationID:    new(int32(-1)),
			},
		},
		{
			name: "an unknown version is read like the highest, and the rest is ignored",
			hex:  "0063 00000001 0001 61 ffffffff 00000000 00000007 ffff 01",
			want: wire.Subscription{
				Version:         99,
				Topics:          []string{"a"},
				OwnedPartitions: none,
				GenerationID:    new(int32(7)),
			},
		},
		{
			name: "an empty topic name takes only the 2 bytes of its length",
			hex:  "0000 00000002 0000 0001 62 00000000",
			want: wire.Subscription{Topics: []string{"", "b"}, UserData: []byte{}},
		},
		{
			name: "user data may contain zeros and need not be text",
			hex:  "0000 00000001 0001 74 00000005 0a14001e28",
			want: wire.Subscription{Topics: []string{"t"}, UserData: []byte{0x0a, 0x14, 0x00, 0x1e, 0x28}},
		},
	} {
		got, _, err := wire.ReadSubscription(unhex(t, c.hex))
		if diff := cmp.Diff(c.want, got); err != nil || diff != "" {
			t.Errorf("%s: %v\n%s", c.name, err, diff)
		}
	}
}

func TestClientBugAssignments(t *testing.T) {
	for _, c := range []struct {
		name, hex string
		want      wire.Assignment
	}{
		{
			name: "empty user data is not null",
			hex:  "0000 00000001 0001 74 00000001 00000000 00000000",
			want: wire.Assignment{
				AssignedPartitions: []wire.TopicPartitions{{Topic: "t", Partitions: []int32{0}}},
				UserData:           []byte{},
			},
		},
		{
			name: "newer versions only append fields, so more bytes are not an error",
			hex:  "0009 00000001 0001 74 00000001 00000000 00000000 0007",
			want: wire.Assignment{
				Version:            9,
				AssignedPartitions: []wire.TopicPartitions{{Topic: "t", Partitions: []int32{0}}},
				UserData:           []byte{},
			},
		},
		{
			name: "user data comes once, after the last topic",
			hex:  "0000 00000002 0001 61 00000001 00000000 0001 62 00000001 00000000 00000001 2a",
			want: wire.Assignment{
				AssignedPartitions: []wire.TopicPartitions{
					{Topic: "a", Partitions: []int32{0}},
					{Topic: "b", Partitions: []int32{0}},
				},
				UserData: []byte{0x2a},
			},
		},
	} {
		got, _, err := wire.ReadAssignment(unhex(t, c.hex))
		if diff := cmp.Diff(c.want, got); err != nil || diff != "" {
			t.Errorf("%s: %v\n%s", c.name, err, diff)
		}
	}
}

func TestInvalidMessages(t *testing.T) {
	subscription := func(b []byte) error { _, _, err := wire.ReadSubscription(b); return err }
	assignment := func(b []byte) error { _, _, err := wire.ReadAssignment(b); return err }
	head := func(b []byte) error { _, err := wire.ReadHead(b); return err }
	for _, c := range []struct {
		name, hex string
		read      func([]byte) error
		want      string // in the error
	}{
		{
			name: "version 1 without owned partitions",
			hex:  "0001 00000001 0001 74 ffffffff",
			read: subscription,
			want: "needs 4 bytes",
		},
		{
			name: "an assignment instead of a subscription",
			hex:  someAssignment,
			read: subscription,
			want: "runs past the end",
		},
		{name: "the same, reading only the head", hex: someAssignment, read: head, want: "runs past the end"},
		{
			name: "an assignment of no bytes, as one client sent to idle members",
			hex:  "",
			read: assignment,
			want: "needs 2 bytes",
		},
		{
			name: "an assignment without the length of user data",
			hex:  "0000 00000001 0001 74 00000001 00000000",
			read: assignment,
			want: "needs 4 bytes",
		},
		{
			name: "an assignment that ends within that length",
			hex:  "0000 00000001 0001 74 00000001 00000000 0000",
			read: assignment,
			want: "needs 4 bytes",
		},
		{
			name: "null instead of owned partitions",
			hex:  "0001 00000001 0001 61 ffffffff ffffffff",
			read: subscription,
			want: "count -1 is negative",
		},
		{
			name: "bytes that are no message of Kafka",
			hex:  "0000 7fffffff 0001 61",
			read: head,
			want: "count 2147483647 runs past the end",
		},
	} {
		if err := c.read(unhex(t, c.hex)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%s: got error %v, want %q", c.name, err, c.want)
		}
	}
}

const someAssignment = "0001 00000002 000d 746573742d7772697465722d30 00000003 00000000 00000002 00000001" +
	"000d 746573742d7772697465722d31 00000003 00000000 00000002 00000001 ffffffff"
