package generate

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// A fixed array, a bit set or a narrow integer fails at a particular size, which no small request
// reaches. Sample therefore tests every single size up to the following values. These are called
// the middle sizes.
const (
	middleLength  = 70 // This applies to partition counts, and to the lengths of names and user data.
	middleMembers = 40
	middleTopics  = 20
)

// middleLengths returns every number from 1 to middleLength, followed by some larger numbers. Most
// of those are near 100, 128 and 256, where a number needs one more digit or bit.
func middleLengths() []int {
	var lengths []int
	for n := 1; n <= middleLength; n++ {
		lengths = append(lengths, n)
	}
	return append(lengths, 99, 100, 101, 127, 128, 129, 200, 255, 256, 257, 300)
}

// Numbered returns n names such as c01, c02. Leading zeros make them sort in the same order as text
// and as numbers.
func Numbered(prefix string, n int) []string {
	width := len(strconv.Itoa(n))
	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprintf("%s%0*d", prefix, width, i+1)
	}
	return names
}

// middleGroups returns groups for every medium number of partitions, members and topics (up to
// middleLength, middleMembers and middleTopics), and some groups with long names.
func (r random) middleGroups() []group.Request {
	var all []group.Request
	for _, n := range middleLengths()[maxPartitions:] {
		all = append(all, alikeGroup(Numbered("c", r.between(2, 6)), n))
	}

	for n := maxMembers + 1; n <= middleMembers; n++ {
		ids := Numbered("c", n)
		if n%2 == 0 {
			ids = r.names(n) // A sort can work for a few ids and still fail for many.
		}
		all = append(all, alikeGroup(ids, r.between(n, 2*n)))
	}

	for n := maxTopics + 1; n <= middleTopics; n++ {
		partitions := r.partitionCounts(n)
		all = append(all, alikeGroup(Numbered("c", r.between(2, 4)), partitions...))
	}

	// Add groups whose names are identical in their first n bytes, and differ only in the last byte.
	for _, n := range []int{8, 16, 32, 64, 128, 248} {
		names := Numbered(strings.Repeat("t", n), 2)
		ids := Numbered(strings.Repeat("c", n), 2)
		all = append(all, group.Request{
			Topics:  []group.Topic{{Name: names[0], Partitions: 3}, {Name: names[1], Partitions: 2}},
			Members: []group.Member{{ID: ids[1], Topics: names}, {ID: ids[0], Topics: names[:1]}},
		})
	}
	return all
}

// middleSubscriptions returns medium-sized subscriptions. For each n in middleLengths, one has a
// topic name of n bytes, and another has n bytes of user data. For some n, there is also one with n
// topics, and one with version n.
func middleSubscriptions() [][]byte {
	var all [][]byte
	add := func(s group.Subscription) { all = append(all, wire.AppendHead(nil, s)) }

	for _, n := range middleLengths() {
		add(group.Subscription{Topics: []string{strings.Repeat("n", n)}})
		add(group.Subscription{Topics: []string{"a"}, UserData: bytes.Repeat([]byte{byte(n)}, n)})
		if n <= middleTopics || n > middleLength {
			add(group.Subscription{Topics: Numbered("t", n)})
			add(group.Subscription{Version: int16(n), Topics: []string{"a"}})
		}
	}
	return all
}

// leadsOfAllLengths returns a group.Lead request for each length in middleLengths. Its topic name
// and its user data have that length.
func (r random) leadsOfAllLengths() []group.Request {
	var all []group.Request
	for _, n := range middleLengths() {
		topics := []string{strings.Repeat("t", n)}
		withData := group.Subscription{Topics: topics, UserData: slices.Repeat([]byte{byte(n)}, n)}
		all = append(all, group.Request{
			Op:     group.Lead,
			Topics: []group.Topic{{Name: topics[0], Partitions: maxPartitions + 1}},
			Members: []group.Member{
				{ID: "c1", Metadata: wire.AppendHead(nil, withData)},
				{ID: "c2", Metadata: r.validSubscription(topics)},
			},
		})
	}
	return all
}

// partitionCounts returns a small number of partitions for each of n topics.
func (r random) partitionCounts(n int) []int {
	counts := make([]int, n)
	for i := range counts {
		counts[i] = r.between(1, maxPartitions)
	}
	return counts
}
