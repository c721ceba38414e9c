package generate

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// decodeRequests returns a request for each subscription that isWorthSending, shortest
// first and without repeats.
func decodeRequests(all [][]byte) []group.Request {
	slices.SortFunc(all, func(a, b []byte) int {
		return cmp.Or(cmp.Compare(len(a), len(b)), bytes.Compare(a, b))
	})

	var requests []group.Request
	for _, b := range slices.CompactFunc(all, bytes.Equal) {
		if isWorthSending(b) {
			requests = append(requests, group.Request{Op: group.Decode, Metadata: b})
		}
	}
	return requests
}

// isWorthSending reports whether a generated subscription becomes a request. A huge false length is
// left to the scenarios, since each one costs a Go program a new process.
func isWorthSending(b []byte) bool { return Specified(b) && !wire.ClaimsHugeData(b) }

// smallSubscriptions returns valid subscriptions, damaged copies of each, and subscriptions in the
// wrong formats of misreadSubscriptions.
func smallSubscriptions() [][]byte {
	all := misreadSubscriptions()
	for _, valid := range validSubscriptions() {
		all = append(all, valid)
		all = append(all, damaged(valid)...)
	}
	return all
}

// sampleSubscriptions returns a selection of the small subscriptions, and all of middleSubscriptions.
func sampleSubscriptions() [][]byte {
	// The strides share no factor with the lengths of the lists in validSubscriptions, so the
	// selection does not keep hitting the same entries of those lists.
	const (
		simplest      = 84 // Keep the first 84 subscriptions, which have version 0 and short names.
		validStride   = 5
		damagedStride = 97
	)

	all := slices.Concat(misreadSubscriptions(), middleSubscriptions(), damaged(plainSubscription()))
	for i, valid := range validSubscriptions() {
		if i < simplest || i%validStride == 0 {
			all = append(all, valid)
		}
		if i%damagedStride == 0 {
			all = append(all, damaged(valid)...)
		}
	}
	return all
}

// plainSubscription returns a subscription with one topic and a little user data.
func plainSubscription() []byte {
	return wire.AppendHead(nil, group.Subscription{Topics: []string{"a"}, UserData: []byte{1, 2}})
}

// leadsWithBadBytes returns group.Lead requests in which one member sends invalid bytes.
func (r random) leadsWithBadBytes() []group.Request {
	var all []group.Request
	for i, b := range damaged(plainSubscription()) {
		req := r.request(group.Lead, alikeGroup(Numbered("c", 1+i%maxMembers), maxMembers))
		req.Members[r.IntN(len(req.Members))].Metadata = b
		if Fair(req) {
			all = append(all, req)
		}
	}
	return all
}

// damaged returns copies of a subscription that are truncated, or have a wrong value in a numeric
// field.
func damaged(valid []byte) [][]byte {
	const longestCut = 23 // Later cuts would mostly repeat one case, a truncated long name.

	all := corrupt(valid)
	for end := range min(len(valid), longestCut+1) {
		all = append(all, valid[:end:end])
	}
	return all
}

// validSubscriptions returns a subscription for every combination of a few versions, topic lists,
// values of user data and trailing bytes.
func validSubscriptions() [][]byte {
	topicLists := [][]string{
		{},
		{"a"},
		{""},
		{"é"},
		{"bc"},
		{"a", "b"},
		{"b", "a"},
		{"ab", "é", "c"},
		{strings.Repeat("d", 97)},
		{strings.Repeat("e", 300)},
		{"日本", "k"},
	}

	userDatas := [][]byte{nil, {}, {0}, []byte("a"), {0xff, 0xfe}, []byte("topic"), {0, 0, 0, 1}}
	rests := map[int16][][]byte{ // rests lists, by version, the bytes after the user data.
		0: {nil, {7}},
		1: {nil, {0, 0, 0, 0}, {0, 0, 0, 1, 0, 1, 'a', 0, 0, 0, 1, 0, 0, 0, 0}},
		2: {{0, 0, 0, 0, 0, 0, 0, 5}, {0, 0, 0, 0}},
		3: {{0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff}, {0, 0, 0, 0, 0, 0, 0, 1, 0, 1, 'r'}},
	}

	var all [][]byte
	for _, version := range []int16{0, 1, 2, 3, 4, 256, 0x7fff} {
		for _, topics := range topicLists {
			for _, userData := range userDatas {
				head := wire.AppendHead(nil, group.Subscription{
					Version:  version,
					Topics:   topics,
					UserData: userData,
				})
				for _, rest := range rests[min(version, 3)] {
					all = append(all, slices.Concat(head, rest))
				}
			}
		}
	}
	return all
}

// corrupt returns copies of a subscription, each with one numeric field replaced by a wrong value.
// Any field of two bytes is treated as a number, so some copies have a two-byte topic name replaced
// instead.
func corrupt(b []byte) [][]byte {
	var all [][]byte
	replace := func(f wire.Field, numbers ...int) {
		for _, n := range numbers {
			all = append(all, slices.Concat(b[:f.Offset], appendNumber(nil, f.Length, n), b[f.Offset+f.Length:]))
		}
	}

	for _, f := range wire.Fields(b) {
		switch {
		case f.Path == "version":
			replace(f, -1, -32768)
		case f.Path == "topics.count":
			replace(f, -1, -2, 1<<30, int(binary.BigEndian.Uint32(b[f.Offset:]))+1)
		case f.Path == "userData.length":
			replace(f, 1<<16, len(b))
		case f.Length == 2:
			replace(f, -1, -2, 0x7fff, len(b))
		}
	}
	return all
}
