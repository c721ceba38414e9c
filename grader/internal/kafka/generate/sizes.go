package generate

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// Size is a count or a length in a request.
//
// A fixed buffer, a narrow integer or a fast path fails beyond some size, and random requests
// hardly ever reach that size. Boundary-value analysis finds such bugs: Around sets one size to
// n-1, n and n+1 for a boundary n, and keeps all other sizes small. For example, 257 members expose
// a remainder that is stored in 8 bits.
type Size struct {
	Name string     // Name is how feature files refer to the size.
	Ops  []group.Op // Ops lists the ops to which this size applies.
	Max  int        // Max is the largest value to test: Kafka's limit, or the grader's own.

	// Exactly one of these two functions is set. It generates inputs in which the size is n. The
	// requests that groups returns have no Op yet.
	subscriptions func(r random, n int) [][]byte
	groups        func(r random, n int) []group.Request
}

var (
	withBytes   = []group.Op{group.Decode, group.Lead}
	withGroup   = []group.Op{group.Assign, group.Lead, group.RoundRobin, group.Sticky, group.Cooperative}
	withHistory = []group.Op{group.Sticky, group.Cooperative}
)

// These limits keep every request and every correct answer within a few megabytes.
const (
	maxCount  = 1 << 17 // maxCount limits items of a few bytes each, such as partitions.
	maxNamed  = 1 << 13 // maxNamed limits the number of members or of topics.
	maxSquare = 1 << 9  // maxSquare limits members and topics if both grow at once.
)

// Sizes are all sizes that Around can vary.
var Sizes = []Size{
	{Name: "the version", Ops: withBytes, Max: math.MaxInt16, subscriptions: random.withVersion},
	{Name: "the number of topics in the bytes", Ops: withBytes, Max: maxCount, subscriptions: random.withTopics},
	{Name: "a false number of topics", Ops: withBytes, Max: math.MaxInt32, subscriptions: random.withFalseCount},
	{Name: "the length of a name in the bytes", Ops: withBytes, Max: math.MaxInt16, subscriptions: random.withName},
	{Name: "the length of the user data", Ops: withBytes, Max: maxCount, subscriptions: random.withUserData},
	{Name: "the number of ignored bytes", Ops: withBytes, Max: maxCount, subscriptions: random.withTail},

	{Name: "the number of members", Ops: withGroup, Max: maxNamed, groups: random.manyMembers},
	{Name: "the number of topics", Ops: withGroup, Max: maxNamed, groups: random.manyTopics},
	{Name: "the number of members and of topics", Ops: withGroup, Max: maxSquare, groups: random.manyOfBoth},
	{Name: "the number of partitions", Ops: withGroup, Max: maxCount, groups: random.manyPartitions},
	{Name: "the share of a member", Ops: withGroup, Max: maxCount, groups: random.largeShares},
	{Name: "the length of names", Ops: withGroup, Max: math.MaxInt16, groups: random.longNames},

	{Name: "the number of moves", Ops: withHistory, Max: maxNamed, groups: random.manyMoves},
	{Name: "the generation", Ops: withHistory, Max: math.MaxInt32, groups: random.lateMember},
}

// MinSize is the smallest boundary that Around accepts. Sample covers the smaller sizes.
const MinSize = 4

// Around returns requests in which the size is n-1, n and n+1 for each n in numbers. It skips
// values above s.Max. op must be one of s.Ops. The requests do not depend on the seed of the
// grading.
func (s Size) Around(op group.Op, numbers []int) []group.Request {
	var all []group.Request
	for _, number := range numbers {
		for n := number - 1; n <= min(number+1, s.Max); n++ {
			r := newRandom(uint64(n)) // Seed with n, so that each request depends only on its own size.
			if s.groups != nil {
				all = append(all, r.edgeRequests(op, s.groups(r, n))...)
			} else {
				all = append(all, r.sending(op, s.subscriptions(r, n))...)
			}
		}
	}
	return all
}

// sending returns a request for each encoded subscription. For group.Lead, the request has two
// members, one of which sends the subscription. The only topic with metadata is the subscription's
// last topic.
func (r random) sending(op group.Op, subscriptions [][]byte) []group.Request {
	var all []group.Request
	for _, b := range subscriptions {
		if op == group.Decode {
			all = append(all, group.Request{Op: op, Metadata: b})
			continue
		}

		topic := "a"
		if s, err := wire.ReadHead(b); err == nil {
			topic = s.Topics[len(s.Topics)-1]
		}
		other := wire.AppendHead(nil, group.Subscription{Topics: []string{topic}})
		all = append(all, group.Request{
			Op:      op,
			Topics:  []group.Topic{{Name: topic, Partitions: 3}},
			Members: []group.Member{{ID: "c1", Metadata: other}, {ID: "c2", Metadata: b}},
		})
	}
	return all
}

// edgeRequests turns groups into requests of an op.
//
// For the sticky strategies, a group without a history gets one: the first member is new, and the
// others owned all partitions, which they list in random order. The number of moves must be minimal
// only if all members subscribe to the same topics. So if a group's subscriptions differ,
// edgeRequests also adds a copy in which they are the same.
func (r random) edgeRequests(op group.Op, groups []group.Request) []group.Request {
	if !op.HasManyAnswers() {
		return r.requests(op, groups)
	}

	var all []group.Request
	for _, req := range groups {
		if req.Op = op; !Fair(req) {
			continue
		}
		all = append(all, req)
		if !req.SubscribeAlike() {
			all = append(all, subscribingAlike(req))
		}
	}
	for _, req := range all {
		if len(req.Claims()) == 0 {
			r.settle(req.Topics, req.Members[1:])
		}
		for _, m := range req.Members {
			for _, t := range req.Topics {
				shuffle(r, m.Owned[t.Name])
			}
		}
	}
	return all
}

// subscribingAlike returns a copy of req in which all members subscribe to all topics. The members
// must not own any partitions yet.
func subscribingAlike(req group.Request) group.Request {
	req.Members = slices.Clone(req.Members)
	for i := range req.Members {
		req.Members[i].Topics = topicNames(req.Topics)
	}
	return req
}

func topicNames(topics []group.Topic) []string {
	names := make([]string, len(topics))
	for i, t := range topics {
		names[i] = t.Name
	}
	return names
}

func shuffle[T any](r random, list []T) {
	r.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
}

// withCut returns a subscription that ends with its user data, and a copy without the last byte.
func withCut(s group.Subscription) [][]byte {
	b := wire.AppendHead(nil, s)
	return [][]byte{b, b[:len(b)-1]}
}

func (r random) withVersion(n int) [][]byte {
	s := group.Subscription{Version: int16(n), Topics: []string{"b", "a"}, UserData: []byte{1}}
	return [][]byte{completed(s, r.ownedPartitions(nil))}
}

// completed encodes s in full. After the user data come the fields that its version requires: the
// encoded partitions in owned, and empty values for the others.
func completed(s group.Subscription, owned []byte) []byte {
	const noGeneration, noRack = "\xff\xff\xff\xff", "\xff\xff"

	later := []string{string(owned), noGeneration, noRack}
	return append(wire.AppendHead(nil, s), strings.Join(later[:min(int(s.Version), len(later))], "")...)
}

func (r random) withTopics(n int) [][]byte {
	s := group.Subscription{Topics: r.shuffledNames("t", n), UserData: []byte{1}}
	return [][]byte{wire.AppendHead(nil, s)}
}

// withFalseCount returns an invalid subscription whose count promises n topics, although fewer
// follow. It looks valid to a program that keeps only the lowest bits of the count. Unlike a
// subscription with n real topics, it is quick to decode even for a slow program.
func (r random) withFalseCount(n int) [][]byte {
	const countOffset, lowestByte = 2, 0xff

	b := wire.AppendHead(nil, group.Subscription{Topics: r.shuffledNames("t", min(n&lowestByte, n-1))})
	binary.BigEndian.PutUint32(b[countOffset:], uint32(n))
	return [][]byte{b}
}

// withName returns subscriptions with topic names of n bytes. One name has two-byte characters at
// odd offsets, so a program that decodes the name in chunks splits a character between two chunks.
func (r random) withName(n int) [][]byte {
	wide := "n" + strings.Repeat("é", (n-1)/2) + strings.Repeat("n", (n-1)%2)
	return withCut(group.Subscription{Topics: []string{r.letters(n), wide}})
}

func (r random) withUserData(n int) [][]byte {
	return withCut(group.Subscription{Topics: []string{"a"}, UserData: r.bytes(n)})
}

// withTail returns a subscription of a future version, with n extra bytes after the known fields.
func (r random) withTail(n int) [][]byte {
	const futureVersion = 4

	b := completed(group.Subscription{Version: futureVersion, Topics: []string{"a"}}, r.ownedPartitions(nil))
	b = binary.BigEndian.AppendUint16(b, 1)
	return [][]byte{append(b, bytes.Repeat([]byte{'x'}, n-2)...)}
}

// shuffledNames returns n numbered names in random order. The numbers have no leading zeros, so
// sorting the names as text differs from sorting them by number.
func (r random) shuffledNames(prefix string, n int) []string {
	names := make([]string, n)
	for i, number := range r.Perm(n) {
		names[i] = fmt.Sprint(prefix, "-", number)
	}
	return names
}

// unevenGroup returns a group whose members have different subscriptions, each in random order. All
// members subscribe to the first topic, and about half of them to each other topic. The last member
// subscribes to all topics.
func (r random) unevenGroup(ids, names []string, partitions func(topic int) int) group.Request {
	var req group.Request
	for i, name := range names {
		req.Topics = append(req.Topics, group.Topic{Name: name, Partitions: int32(partitions(i))})
	}

	for i, id := range ids {
		topics := append(r.subset(names[1:], i == len(ids)-1), names[0])
		shuffle(r, topics)
		req.Members = append(req.Members, group.Member{ID: id, Topics: topics})
	}
	return req
}

// manyMembers returns a group of n members. Its first topic has 2n-1 partitions, which leaves the
// largest possible remainder.
func (r random) manyMembers(n int) []group.Request {
	partitions := []int{2*n - 1, n / 3, 1}
	req := r.unevenGroup(r.shuffledNames("c", n), []string{"b", "c", "a"}, func(i int) int { return partitions[i] })
	return []group.Request{req}
}

// manyTopics returns two groups with n topics. In the second, a member lists every topic twice.
func (r random) manyTopics(n int) []group.Request {
	req := r.unevenGroup(r.shuffledNames("c", 3), r.shuffledNames("t", n), fewPartitions)

	twice := subscribingAlike(group.Request{Topics: req.Topics, Members: req.Members[:2]})
	twice.Members[0].Topics = slices.Repeat(twice.Members[0].Topics, 2)
	return []group.Request{req, twice}
}

func (r random) manyOfBoth(n int) []group.Request {
	return []group.Request{r.unevenGroup(r.shuffledNames("c", n), r.shuffledNames("t", n), fewPartitions)}
}

// fewPartitions gives every fourth topic enough partitions to be shared, and the others one.
func fewPartitions(topic int) int {
	if topic%4 == 0 {
		return 3
	}
	return 1
}

func (r random) manyPartitions(n int) []group.Request {
	return []group.Request{alikeGroup(r.shuffledNames("c", 3), n)}
}

func (r random) largeShares(n int) []group.Request {
	return []group.Request{alikeGroup(r.shuffledNames("c", 2), 2*n+1)}
}

// longNames returns a group whose member ids and topic names have n bytes, and differ only in their
// last byte.
func (r random) longNames(n int) []group.Request {
	prefix := r.letters(n - 1)
	return []group.Request{{
		Topics: []group.Topic{{Name: prefix + "b", Partitions: 3}, {Name: prefix + "a", Partitions: 2}},
		Members: []group.Member{
			{ID: prefix + "2", Topics: []string{prefix + "a", prefix + "b"}},
			{ID: prefix + "1", Topics: []string{prefix + "b"}},
		},
	}}
}

// manyMoves returns a group of two members and 2n partitions. edgeRequests lets the second member
// own them all, so n partitions have to move.
func (r random) manyMoves(n int) []group.Request {
	return []group.Request{alikeGroup([]string{"c1", "c2"}, 2*n)}
}

// lateMember returns groups whose two members claim the same partition, one in generation n-1 and
// the other in generation n.
func (r random) lateMember(n int) []group.Request {
	var all []group.Request
	for late := range 2 {
		req := alikeGroup([]string{"c1", "c2"}, 1)
		for i := range req.Members {
			claim(&req.Members[i], "a", 0)
			req.Members[i].Generation = int32(n)
		}
		req.Members[late].Generation--
		all = append(all, req)
	}
	return all
}
