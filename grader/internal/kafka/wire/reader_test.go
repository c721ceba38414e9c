package wire_test

import (
	"encoding/hex"
	"errors"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/kafka/wire"
)

// unhex decodes hex digits and ignores spaces.
func unhex(t testing.TB, text string) []byte {
	t.Helper()
	b, err := hex.DecodeString(strings.ReplaceAll(text, " ", ""))
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// subscriptionErrors has a row for each way in which the head of a subscription
// can be invalid.
var subscriptionErrors = []struct{ hex, want string }{
	{hex: "", want: "version at byte 0: needs 2 bytes, but no bytes are left"},
	{hex: "00", want: "version at byte 0: needs 2 bytes, but only 1 byte is left"},
	{hex: "ffff 00000000 ffffffff", want: "version at byte 0: version -1 is negative"},
	{hex: "8000", want: "version at byte 0: version -32768 is negative"},
	{hex: "0000", want: "topics.count at byte 2: needs 4 bytes, but no bytes are left"},
	{hex: "0000 000000", want: "topics.count at byte 2: needs 4 bytes, but only 3 bytes are left"},
	{hex: "0000 ffffffff ffffffff", want: "topics at byte 2: count -1 is negative"},
	{hex: "0000 80000000 ffffffff", want: "topics at byte 2: count -2147483648 is negative"},
	{hex: "0000 00000001", want: "topics at byte 2: count 1 runs past the end: no bytes are left"},
	{hex: "0000 00000001 00", want: "topics at byte 2: count 1 runs past the end: only 1 byte is left"},
	{
		hex:  "0000 7fffffff 0001 61",
		want: "topics at byte 2: count 2147483647 runs past the end: only 3 bytes are left",
	},
	{hex: "0000 00000001 ffff ffffffff", want: "topics[0] at byte 6: length -1 is negative"},
	{hex: "0000 00000001 8000 ffffffff", want: "topics[0] at byte 6: length -32768 is negative"},
	{
		hex:  "0000 00000001 0009 61",
		want: "topics[0] at byte 6: length 9 runs past the end: only 1 byte is left",
	},
	{hex: "0000 00000002 0002 6162", want: "topics[1].length at byte 10: needs 2 bytes, but no bytes are left"},
	{
		hex:  "0000 00000002 0001 61 0003 6263",
		want: "topics[1] at byte 9: length 3 runs past the end: only 2 bytes are left",
	},
	{hex: "0000 00000001 0001 61", want: "userData.length at byte 9: needs 4 bytes, but no bytes are left"},
	{hex: "0000 00000000 ffffff", want: "userData.length at byte 6: needs 4 bytes, but only 3 bytes are left"},
	{hex: "0000 00000000 00000005", want: "userData at byte 6: length 5 runs past the end: no bytes are left"},
	{
		hex:  "0000 00000000 7fffffff 2a",
		want: "userData at byte 6: length 2147483647 runs past the end: only 1 byte is left",
	},
	{hex: "0000 00000000 fffffffe", want: "userData at byte 6: length -2 is negative"},
}

// restErrors are errors in the fields after the head.
var restErrors = []struct{ hex, want string }{
	{
		hex:  "0001 00000000 ffffffff",
		want: "ownedPartitions.count at byte 10: needs 4 bytes, but no bytes are left",
	},
	{hex: "0001 00000000 ffffffff ffffffff", want: "ownedPartitions at byte 10: count -1 is negative"},
	{
		hex:  "0001 00000000 ffffffff 00000001 0000000000",
		want: "ownedPartitions at byte 10: count 1 runs past the end: only 5 bytes are left",
	},
	{
		hex:  "0001 00000000 ffffffff 00000001 ffff 00000000",
		want: "ownedPartitions[0].topic at byte 14: length -1 is negative",
	},
	{
		hex:  "0001 00000000 ffffffff 00000001 0004 61626364",
		want: "ownedPartitions[0].partitions.count at byte 20: needs 4 bytes, but no bytes are left",
	},
	{
		hex:  "0001 00000000 ffffffff 00000001 0000 80000000",
		want: "ownedPartitions[0].partitions at byte 16: count -2147483648 is negative",
	},
	{
		hex:  "0001 00000000 ffffffff 00000001 0000 00000002 00000007",
		want: "ownedPartitions[0].partitions at byte 16: count 2 runs past the end: only 4 bytes are left",
	},
	{
		hex:  "0002 00000000 ffffffff 00000000 0000",
		want: "generationId at byte 14: needs 4 bytes, but only 2 bytes are left",
	},
	{
		hex:  "0003 00000000 ffffffff 00000000 00000005",
		want: "rackId.length at byte 18: needs 2 bytes, but no bytes are left",
	},
	{hex: "0003 00000000 ffffffff 00000000 00000005 fffe", want: "rackId at byte 18: length -2 is negative"},
	{
		hex:  "0009 00000000 ffffffff 00000000 00000005 0003 7261",
		want: "rackId at byte 18: length 3 runs past the end: only 2 bytes are left",
	},
}

var assignmentErrors = []struct{ hex, want string }{
	{hex: "", want: "version at byte 0: needs 2 bytes, but no bytes are left"},
	{hex: "fff6 00000000 ffffffff", want: "version at byte 0: version -10 is negative"},
	{hex: "0000 ffffffff ffffffff", want: "assignedPartitions at byte 2: count -1 is negative"},
	{
		hex:  "0000 00000001 0001 74 00000001",
		want: "assignedPartitions[0].partitions at byte 9: count 1 runs past the end: no bytes are left",
	},
	{
		hex:  "0000 00000001 0001 74 ffffffff",
		want: "assignedPartitions[0].partitions at byte 9: count -1 is negative",
	},
	{
		hex:  "0000 00000002 0000 00000000 ffff 00000000",
		want: "assignedPartitions[1].topic at byte 12: length -1 is negative",
	},
	{hex: "0000 00000000", want: "userData.length at byte 6: needs 4 bytes, but no bytes are left"},
	{hex: "0000 00000000 fffffff6", want: "userData at byte 6: length -10 is negative"},
}

func TestErrorsNameFieldAndByte(t *testing.T) {
	for _, c := range subscriptionErrors {
		_, head := wire.ReadHead(unhex(t, c.hex))
		checkError(t, "head "+c.hex, head, c.want)
		_, _, whole := wire.ReadSubscription(unhex(t, c.hex))
		checkError(t, "subscription "+c.hex, whole, c.want)
	}

	for _, c := range restErrors {
		_, _, err := wire.ReadSubscription(unhex(t, c.hex))
		checkError(t, "subscription "+c.hex, err, c.want)
		if _, err := wire.ReadHead(unhex(t, c.hex)); err != nil {
			t.Errorf("head %s: %v, but the error is after user data", c.hex, err)
		}
	}

	for _, c := range assignmentErrors {
		_, _, err := wire.ReadAssignment(unhex(t, c.hex))
		checkError(t, "assignment "+c.hex, err, c.want)
	}
}

func checkError(t *testing.T, input string, got error, want string) {
	t.Helper()
	var e *wire.Error
	if !errors.As(got, &e) || got.Error() != want {
		t.Errorf("%s:\ngot  %v\nwant %s", input, got, want)
	}
}

// TestFields reads the example of the lesson, and every prefix of it.
func TestFields(t *testing.T) {
	want := []wire.Field{
		{Path: "version", Offset: 0, Length: 2, Value: "0"},
		{Path: "topics.count", Offset: 2, Length: 4, Value: "1"},
		{Path: "topics[0].length", Offset: 6, Length: 2, Value: "1"},
		{Path: "topics[0]", Offset: 8, Length: 1, Value: `"a"`},
		{Path: "userData.length", Offset: 9, Length: 4, Value: "-1"},
	}

	example := unhex(t, "0000 00000001 0001 61 ffffffff")
	for n := range len(example) + 1 {
		var complete []wire.Field
		for _, f := range want {
			if f.Offset+f.Length <= n {
				complete = append(complete, f)
			}
		}
		if got := wire.Fields(example[:n]); !cmp.Equal(got, complete) {
			t.Errorf("%d bytes: got %v, want %v", n, got, complete)
		}
	}
}
