package questions

import (
	"bytes"
	"cmp"
	"encoding/binary"
	"slices"
	"strings"
	"sync"
	"unicode/utf8"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// SmallSubscriptions returns small subscriptions as group.Decode questions, shortest first.
// They are valid subscriptions of several versions, the first bytes of each (up
// to maxPrefix), each with a wrong length or count, and some in other formats. The
// result is shared: callers must not change it.
var SmallSubscriptions = sync.OnceValue(func() []group.Question {
	var all [][]byte
	for _, valid := range validSubscriptions() {
		all = append(all, valid)
		for end := range min(len(valid), maxPrefix+1) {
			all = append(all, valid[:end:end])
		}
		all = append(all, corrupt(valid)...)
	}
	all = append(all, misreadSubscriptions()...)
	all = slices.DeleteFunc(all, func(b []byte) bool { return !Specified(b) })
	slices.SortFunc(all, func(a, b []byte) int {
		return cmp.Or(cmp.Compare(len(a), len(b)), bytes.Compare(a, b))
	})
	all = slices.CompactFunc(all, bytes.Equal)
	questions := make([]group.Question, len(all))
	for i, b := range all {
		questions[i] = group.Question{Op: group.Decode, Metadata: b}
	}
	return questions
})

const maxPrefix = 23

// validSubscriptions returns subscriptions with every combination of some
// versions, topics, user data and bytes after it.
func validSubscriptions() [][]byte {
	topicLists := [][]string{{}, {"a"}, {""}, {"é"}, {"bc"}, {"a", "b"}, {"b", "a"}, {"ab", "é", "c"},
		{strings.Repeat("d", 97)}, {strings.Repeat("e", 300)}, {"日本", "k"}}
	userDatas := [][]byte{nil, {}, {0}, []byte("a"), {0xff, 0xfe}, []byte("topic"), {0, 0, 0, 1}}
	rests := map[int16][][]byte{ // by version
		0: {nil, {7}},
		1: {nil, {0, 0, 0, 0}, {0, 0, 0, 1, 0, 1, 'a', 0, 0, 0, 1, 0, 0, 0, 0}},
		2: {{0, 0, 0, 0, 0, 0, 0, 5}, {0, 0, 0, 0}},
		3: {{0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff}, {0, 0, 0, 0, 0, 0, 0, 1, 0, 1, 'r'}},
	}
	var all [][]byte
	for _, version := range []int16{0, 1, 2, 3, 4, 256, 0x7fff} {
		for _, topics := range topicLists {
			for _, userData := range userDatas {
				head := wire.AppendHead(nil, group.Subscription{Version: version, Topics: topics, UserData: userData})
				for _, rest := range rests[min(version, 3)] {
					all = append(all, slices.Concat(head, rest))
				}
			}
		}
	}
	return all
}

// corrupt returns copies of a subscription, each with one number replaced by a
// wrong one. In some copies it is a topic name of two bytes that is replaced.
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
			replace(f, 1<<30, len(b))
		case f.Length == 2:
			replace(f, -1, -2, 0x7fff, len(b))
		}
	}
	return all
}

// Specified reports whether the exercise specifies the answer to a
// subscription. It does not if a topic name is not UTF-8, or if the length of
// user data is below -1, even if there is an error before: a program may look
// at these fields first.
func Specified(b []byte) bool {
	if len(b) < 6 {
		return true
	}
	count, rest := int32(binary.BigEndian.Uint32(b[2:])), b[6:]
	for ; count > 0 && len(rest) >= 2; count-- {
		length := int(int16(binary.BigEndian.Uint16(rest)))
		if length < 0 || length > len(rest)-2 {
			return true
		}
		if !utf8.Valid(rest[2 : 2+length]) {
			return false
		}
		rest = rest[2+length:]
	}
	return len(rest) < 4 || int32(binary.BigEndian.Uint32(rest)) >= -1
}
