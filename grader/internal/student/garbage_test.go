package student

import (
	"slices"
	"testing"

	"muster/grader/internal/kafka/group"
)

func TestWhatExplainsGarbage(t *testing.T) {
	decode := func(metadata string) group.Request {
		return group.Request{Op: group.Decode, Metadata: []byte(metadata)}
	}
	lead := func(members int, metadata []byte) group.Request {
		return group.Request{Op: group.Lead, Members: slices.Repeat([]group.Member{{Metadata: metadata}}, members)}
	}
	var (
		valid       = decode("\x00\x00" + "\x00\x00\x00\x00" + "\xff\xff\xff\xff")
		cutShort    = decode("\x00\x00" + "\x00\x00\x00\x00" + "\x00\x00\x00\x09")
		falseLength = decode("\x00\x00" + "\x00\x00\x00\x00" + "\x40\x00\x00\x00")
		falseCount  = decode("\x00\x00" + "\x01\x00\x00\x00")
	)

	for name, test := range map[string]struct {
		requests []group.Request
		want     bool
	}{
		"a few requests":          {requests: []group.Request{valid, cutShort, lead(3, valid.Metadata)}},
		"many requests":           {requests: slices.Repeat([]group.Request{valid}, 30), want: true},
		"many members":            {requests: []group.Request{lead(30, valid.Metadata)}, want: true},
		"a false length":          {requests: []group.Request{falseLength, valid}, want: true},
		"a false count":           {requests: []group.Request{valid, falseCount}, want: true},
		"a member's false length": {requests: []group.Request{lead(1, falseLength.Metadata), valid}, want: true},
	} {
		var h history
		for _, req := range test.requests {
			h.add(req)
		}
		if got := h.explainsGarbage(); got != test.want {
			t.Errorf("%s: got %v", name, got)
		}
	}
}
