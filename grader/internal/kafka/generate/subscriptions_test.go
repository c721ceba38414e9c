package generate

import (
	"testing"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
)

func TestBytesAreInOrderOfLength(t *testing.T) {
	seen := map[string]bool{}
	last := 0
	valid := 0
	invalid := 0
	for _, req := range Small(group.Decode) {
		if len(req.Metadata) < last || seen[string(req.Metadata)] {
			t.Fatalf("% x is out of order or there twice", req.Metadata)
		}
		last = len(req.Metadata)
		seen[string(req.Metadata)] = true
		if (reference.Leader{}).Answer(req).Refusal == "" {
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
		{name: "no bytes", b: nil, want: true},
		{name: "null user data", b: []byte{0, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff}, want: true},
		{name: "user data of length -2", b: []byte{0, 0, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xfe}, want: false},
		{name: "a name that is not UTF-8", b: []byte{0, 0, 0, 0, 0, 1, 0, 1, 0xff, 0, 0, 0, 0}, want: false},
		{
			name: "the same after a count that is too large",
			b:    []byte{0, 0, 0x40, 0, 0, 1, 0, 1, 0xff},
			want: false,
		},
		{name: "the same after a negative version", b: []byte{0xff, 0xff, 0, 0, 0, 1, 0, 1, 0xff}, want: false},
		{name: "a name that ends within a character", b: []byte{0, 0, 0, 0, 0, 1, 0, 2, 0xc3}, want: true},
	} {
		if got := Specified(c.b); got != c.want {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}

func TestNoHugeFalseLengths(t *testing.T) {
	for _, op := range []group.Op{group.Decode, group.Lead} {
		for _, req := range append(Sample(op), Draw(op, 1, 500)...) {
			for _, m := range append(req.Members, group.Member{Metadata: req.Metadata}) {
				if wire.ClaimsHugeData(m.Metadata) {
					t.Errorf("%s: % x", op, m.Metadata)
				}
			}
		}
	}
}
