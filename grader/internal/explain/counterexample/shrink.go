package counterexample

import (
	"context"
	"maps"
	"slices"

	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// Shrinking is limited by a quota instead of by time, so that the same program gets the same case on
// any machine. Each request is charged against shrinkQuota, and an ordinary request costs 1. The time
// limit for explaining still applies, but only a slow program reaches it.
const (
	shrinkQuota = 1500

	// crashCost is the cost of a crash, after which the program must restart, and of a large request.
	crashCost = 50

	// hangCost is the cost of a request on which the program runs out of time or memory.
	hangCost = 300
)

// Shrink returns the simplest failing case that it finds, starting from c. The result is c, or a
// wrong answer that the program really gave and for which shows is true.
//
// This is the shrinking of property-based testing, also known as test-case reduction. A random test
// may fail on 9 members and 5 topics, which nobody can work through by hand. So Shrink builds simpler
// requests, with plain names or with fewer members, topics, partitions or bytes, and sends them to
// the program. It greedily adopts the first one that still fails, and repeats until no simpler
// request fails or the quota is spent. For example, the case for a program that drops the remainder
// may shrink to members c1 and c2 and one topic of 3 partitions.
//
// The predicate shows keeps the search from drifting to another bug. Shrink also skips requests that
// are unfit for grading (see generate.Fair) or more unusual than the current one (see oddities).
func Shrink(ctx context.Context, program group.Leader, c *Case, shows func(*Case) bool) *Case {
	if c.Got.HasFault(group.TimedOut) && !c.IsHang() {
		// The request times out because of its size, so each attempt to shrink it would be slow too.
		return c
	}

	spent := 0
	adoptFirstFailing := func(candidates []group.Request) bool {
		for _, req := range candidates {
			if spent >= shrinkQuota || !generate.Fair(req) || oddities(req) > oddities(c.First) {
				continue
			}
			for _, answered := range Send(ctx, program, []group.Request{req}) {
				spent += answered.cost()
				if answered.Wrong() && shows(answered) {
					c = answered
					return true
				}
			}
		}
		return false
	}

	for hasShrunk := true; hasShrunk; {
		hasShrunk = false
		for _, simpler := range shrinkPasses {
			for adoptFirstFailing(simpler(c.First)) {
				hasShrunk = true
			}
		}
	}
	return c
}

// shrinkPasses lists the functions that return simpler variants of a request. plainNames comes first,
// so that the names are simple even if the quota runs out.
var shrinkPasses = []func(group.Request) []group.Request{
	plainNames, fewerMembers, fewerTopics, fewerPartitions, inOrder, simplerMembers, simplerBytes,
}

func (c *Case) cost() int {
	switch {
	case c.IsSlowFailure():
		return hangCost
	case c.Got.HasFault(group.Exited), c.IsLarge():
		return crashCost
	}
	return 1
}

// shorter returns copies of a list, each with one chunk removed. The chunks are first halves, then
// quarters, and so on, down to single elements if the list is short.
func shorter[T any](list []T) [][]T {
	const enough = 24
	var lists [][]T
	for n := (len(list) + 1) / 2; n > 0 && len(lists) < enough; n /= 2 {
		for end := len(list); end >= n; end -= n {
			lists = append(lists, slices.Concat(list[:end-n], list[end:]))
		}
	}
	return lists
}

func fewerMembers(req group.Request) []group.Request {
	var simpler []group.Request
	for _, members := range shorter(req.Members) {
		req.Members = members
		simpler = append(simpler, req)
	}
	return simpler
}

func fewerTopics(req group.Request) []group.Request {
	var simpler []group.Request
	for _, kept := range shorter(topicNames(req)) {
		names := map[string]string{}
		for _, name := range kept {
			names[name] = name
		}
		simpler = append(simpler, withTopics(req, names))
	}
	return simpler
}

// fewerPartitions returns variants of req in which one topic has fewer partitions: 1, 2 or 3, half as
// many, one fewer per member (which keeps the remainder), or one fewer. For sticky requests, it also
// removes single partitions from the front and the middle.
func fewerPartitions(req group.Request) []group.Request {
	const maxSingles = 16
	var simpler []group.Request
	for i, t := range req.Topics {
		n := t.Partitions
		for _, kept := range slices.Compact([]int32{1, 2, 3, n / 2, n - int32(len(req.Members)), n - 1}) {
			if 0 < kept && kept < n {
				simpler = append(simpler, withoutPartitions(req, i, kept, n))
			}
		}
		// For sticky assignors it matters which partition is removed, since each has its own previous
		// owner.
		if req.Op.HasManyAnswers() {
			for p := range min(n-1, maxSingles) {
				simpler = append(simpler, withoutPartitions(req, i, p, p+1))
			}
		}
	}
	return simpler
}

// withoutPartitions returns a copy of req without the partitions in [start, end) of topic i. The
// later partitions are renumbered to close the gap.
func withoutPartitions(req group.Request, i int, start, end int32) group.Request {
	req = clone(req)
	req.Topics[i].Partitions -= end - start

	topic := req.Topics[i].Name
	for _, m := range req.Members {
		owned := m.Owned[topic]
		delete(m.Owned, topic)
		for _, p := range owned {
			if p < start {
				m.Owned[topic] = append(m.Owned[topic], p)
			} else if p >= end {
				m.Owned[topic] = append(m.Owned[topic], p-(end-start))
			}
		}
	}
	return req
}

// inOrder returns up to two variants of req: one with the members sorted by id, and one with the
// topics sorted by name.
func inOrder(req group.Request) []group.Request {
	byID := clone(req)
	slices.SortFunc(byID.Members, CompareIDs)

	byName := clone(req)
	slices.SortFunc(byName.Topics, CompareNames)

	return differentFrom(req, byID, byName)
}

// simplerMembers returns variants of req that have no generations, or in which one member has fewer
// owned partitions, a simpler subscription or no instance id.
func simplerMembers(req group.Request) []group.Request {
	// A group that is still larger than this after shrinking probably fails because of its size.
	const maxMembers = 12
	if len(req.Members) > maxMembers {
		return nil
	}

	timeless := clone(req)
	for i := range timeless.Members {
		timeless.Members[i].Generation = 0
	}
	simpler := differentFrom(req, timeless)

	for i, m := range req.Members {
		change := func() *group.Member {
			simpler = append(simpler, clone(req))
			return &simpler[len(simpler)-1].Members[i]
		}
		for _, topic := range slices.Sorted(maps.Keys(m.Owned)) {
			delete(change().Owned, topic)
		}
		for _, topics := range shorter(m.Topics) {
			change().Topics = topics
		}
		for _, metadata := range simplerSubscriptions(m.Metadata) {
			change().Metadata = metadata
		}
		if m.InstanceID != nil {
			change().InstanceID = nil
		}
	}
	return simpler
}

func simplerBytes(req group.Request) []group.Request {
	var simpler []group.Request
	for _, metadata := range simplerSubscriptions(req.Metadata) {
		req.Metadata = metadata
		simpler = append(simpler, req)
	}
	return simpler
}

// simplerSubscriptions returns simpler variants of an encoded subscription: without the bytes after
// the user data, with version 0, with less user data, or with fewer topics. It returns nil if
// metadata is invalid.
func simplerSubscriptions(metadata []byte) [][]byte {
	s, tail, ok := splitSubscription(metadata)
	if !ok {
		return nil
	}

	var simpler [][]byte
	add := func(changed group.Subscription, tail []byte) {
		if b := append(wire.AppendHead(nil, changed), tail...); !slices.Equal(b, metadata) {
			simpler = append(simpler, b)
		}
	}

	add(s, nil)
	add(group.Subscription{Topics: s.Topics, UserData: s.UserData}, tail)
	for _, data := range shorter(s.UserData) {
		if len(data) > 0 { // Empty user data is a special case, not a simpler one.
			add(group.Subscription{Version: s.Version, Topics: s.Topics, UserData: data}, tail)
		}
	}
	for _, topics := range shorter(s.Topics) {
		add(group.Subscription{Version: s.Version, Topics: topics, UserData: s.UserData}, tail)
	}
	return simpler
}

// plainNames returns variants of req in which the members are renamed c1, c2 and so on, or the topics
// a, b and so on, or both. The new names sort in the same order as the old names.
func plainNames(req group.Request) []group.Request {
	members := clone(req)
	sorted := slices.SortedFunc(slices.Values(req.Members), CompareIDs)
	ids := generate.Numbered("c", len(sorted))
	for i, m := range req.Members {
		rank, _ := slices.BinarySearchFunc(sorted, m, CompareIDs)
		members.Members[i].ID = ids[rank]
	}

	const letters = "abcdefghijklmnopqrstuvwxyz"
	topics := topicNames(req)
	names, numbered := map[string]string{}, generate.Numbered("t", len(topics))
	for i, topic := range topics {
		names[topic] = numbered[i]
		if len(topics) <= len(letters) {
			names[topic] = letters[i : i+1]
		}
	}
	return differentFrom(req, withTopics(members, names), members, withTopics(req, names))
}
