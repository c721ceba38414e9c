package questions

import (
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

func TestBytesAreInOrderOfLength(t *testing.T) {
	seen := map[string]bool{}
	last, valid, invalid := 0, 0, 0
	for _, q := range Small(group.Decode) {
		if len(q.Metadata) < last || seen[string(q.Metadata)] {
			t.Fatalf("% x is out of order or there twice", q.Metadata)
		}
		last, seen[string(q.Metadata)] = len(q.Metadata), true
		if (reference.Leader{}).Answer(q).Refusal == "" {
			valid++
		} else {
			invalid++
		}
	}
	if valid < 1000 || invalid < 1000 {
		t.Errorf("got %d valid and %d invalid subscriptions, want 1000 of each", valid, invalid)
	}
}

func TestSpecified(t *testing.T) {
	for _, c := range []struct {
		name string
		b    []byte
		want bool
	}{
		{"no bytes", nil, true},
		{"null user data", []byte{0, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff}, true},
		{"user data of length -2", []byte{0, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xfe}, false},
		{"a name that is not UTF-8", []byte{0, 0, 0, 0, 0, 1, 0, 1, 0xff, 0, 0, 0, 0}, false},
		{"the same after a count that is too large", []byte{0, 0, 0x40, 0, 0, 1, 0, 1, 0xff}, false},
		{"the same after a negative version", []byte{0xff, 0xff, 0, 0, 0, 1, 0, 1, 0xff}, false},
		{"a name that ends within a character", []byte{0, 0, 0, 0, 0, 1, 0, 2, 0xc3}, true},
	} {
		if got := Specified(c.b); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
