package generate

import (
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// unusualNames are sets of names that a buggy program confuses with each other, or treats
// specially. No set depends on whether names are compared by bytes or by UTF-16 units.
//
// A name is included only if idiomatic code in every language handles it. That excludes
// "constructor", which is a property of every JavaScript object, and "10", which a JavaScript
// object orders as a number. It also excludes emoji, which Java's readUTF rejects, and "t:1", which
// breaks a map key that joins a topic and a partition with a colon.
var unusualNames = [][]string{
	// These names are nearly equal.
	{"orders", "Orders", "ORDERS", "order"},
	{"pay.eu", "pay_eu", "pay-eu", "payeu"},
	{"logs", "logs-eu", "app-logs", "og", "logs.", ".logs"},
	{"a", " a", "a "},
	{"ab", "ba", "Aa", "BB"}, // The first two have equal byte sums, the last two equal Java hash codes.
	{"\u00e9", "e\u0301", "e", "f", "\u00c9", "\u00df", "ss", "\u65e5\u672c"},
	{"i", "I", "\u0131", "\u0130", "k", "\u212a"}, // Some of these become equal when their case is converted.

	// These names collide when they are concatenated with a partition number or with each other.
	{"t", "t1", "t-1", "t_1", "t-0"},
	{"a", "aa", "a-a", "a.a", "a_a"},

	// These names can be mistaken for a regular expression, or for an internal topic of Kafka.
	{"a.c", "abc", "a..", "..."},
	{"__consumer_offsets", "_schemas", "a"},
}

// WithUnusualNames returns requests of an op whose members and topics have names that are nearly
// equal. They do not depend on any seed.
func WithUnusualNames(op group.Op) []group.Request {
	r := newRandom(fixedSeed)

	var subscriptions [][]byte
	var groups []group.Request
	for _, names := range unusualNames {
		subscriptions = append(subscriptions, wire.AppendHead(nil, group.Subscription{Topics: names}))
		groups = append(groups, r.groupsCalled(Numbered("c", len(names)), names)...)
		groups = append(groups, r.groupsCalled(names, names)...)
	}

	if op == group.Decode {
		return r.sending(op, subscriptions)
	}
	return r.edgeRequests(op, groups)
}

// groupsCalled returns three groups with the given member ids and topic names. In the first, each
// member has a topic of its own, and one more member subscribes to the first two topics. In the
// second, every second topic lacks metadata. In the third, all members subscribe to all topics, so
// that the order of the members matters.
func (r random) groupsCalled(ids, names []string) []group.Request {
	// With 12 partitions, a key that joins topic and partition collides: "t"+"11" equals "t1"+"1".
	const twoDigits = 12

	var apart, halfKnown, shared group.Request
	for i, name := range names {
		topic := group.Topic{Name: name, Partitions: int32(max(twoDigits-i*i, 2))}
		apart.Topics = append(apart.Topics, topic)
		if i%2 == 1 {
			halfKnown.Topics = append(halfKnown.Topics, topic)
		}
		shared.Topics = append(shared.Topics, group.Topic{Name: name, Partitions: int32(len(ids) + 1)})
		apart.Members = append(apart.Members, group.Member{ID: ids[i], Topics: []string{name}})
	}
	shuffle(r, apart.Members)
	shuffle(r, shared.Topics)

	halfKnown.Members = slices.Clone(apart.Members)
	shared.Members = apart.Members
	shared = subscribingAlike(shared)
	apart.Members = append(apart.Members, group.Member{ID: "z", Topics: names[:2]})
	return []group.Request{apart, halfKnown, shared}
}
