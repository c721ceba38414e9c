package counterexample

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// Shrinking has a quota of requests, so that the same program gets the same case on any machine. Only
// a slow program runs out of its time for explaining first. An answered request costs 1.
const (
	shrinkQuota = 1500
	crashCost   = 50  // the program has to be started again; also for a large request
	hangCost    = 300 // the grader also has to wait for the timeout
)

// Shrink returns the simplest failing case that it finds, starting from c. The result is c, or a
// wrong answer that the program really gave and for which shows is true.
//
// This is the shrinking of property-based testing, also known as test-case reduction. A random test
// may fail on 9 members and 5 topics, which nobody can work through by hand. So Shrink makes
// simpler requests, with plain names or with fewer members, topics, partitions or bytes, and sends
// them to the program. It greedily adopts the first one that still fails, and goes on from there
// until no simpler request fails or the quota is spent. For example, a program that drops the
// remainder may end with members c1 and c2 and one topic of 3 partitions. shows keeps the search
// from drifting to another bug, and Shrink never adopts a request that is unfair or has more
// oddities.
func Shrink(ctx context.Context, program group.Leader, c *Case, shows func(*Case) bool) *Case {
	if c.Got.HasFault(group.TimedOut) && !c.IsHang() {
		return c // its size is the cause, and each try would take as long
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

// shrinkPasses each return simpler variants of a request. Names come first, so that they are
// plain even if the quota runs out.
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

// shorter returns copies of a list with a part left out: first halves, then quarters,
// and so on, down to single elements if the list is short.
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

// fewerPartitions tries very few partitions, half of them, one less for each member
// (which leaves the same remainder), and then each single one left out.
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
		if req.Op.HasManyAnswers() { // only history makes one partition differ from another
			for p := range min(n-1, maxSingles) {
				simpler = append(simpler, withoutPartitions(req, i, p, p+1))
			}
		}
	}
	return simpler
}

// withoutPartitions removes the partitions from start up to end of topic i, and numbers
// the later ones anew.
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

// inOrder sorts the members by id, or the topics by name.
func inOrder(req group.Request) []group.Request {
	byID := clone(req)
	slices.SortFunc(byID.Members, CompareIDs)

	byName := clone(req)
	slices.SortFunc(byName.Topics, func(a, b group.Topic) int { return strings.Compare(a.Name, b.Name) })

	return differentFrom(req, byID, byName)
}

// simplerMembers removes all generations, or one member's owned partitions, topics or instance id.
func simplerMembers(req group.Request) []group.Request {
	const maxMembers = 12 // a larger group is wrong because of its size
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

// simplerSubscriptions returns valid bytes without what follows the user data, with
// version 0, and with less user data or fewer topics. It returns nothing for invalid bytes.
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
		if len(data) > 0 { // empty user data is another case
			add(group.Subscription{Version: s.Version, Topics: s.Topics, UserData: data}, tail)
		}
	}
	for _, topics := range shorter(s.Topics) {
		add(group.Subscription{Version: s.Version, Topics: topics, UserData: s.UserData}, tail)
	}
	return simpler
}

// plainNames calls the members c1, c2 and so on, and the topics a, b and so on. Their
// order stays the same.
func plainNames(req group.Request) []group.Request {
	members := clone(req)
	sorted := slices.SortedFunc(slices.Values(req.Members), CompareIDs)
	for i, m := range req.Members {
		rank, _ := slices.BinarySearchFunc(sorted, m, CompareIDs)
		members.Members[i].ID = numbered("c", rank, len(sorted))
	}

	const letters = "abcdefghijklmnopqrstuvwxyz"
	topics := topicNames(req)
	names := map[string]string{}
	for i, topic := range topics {
		names[topic] = numbered("t", i, len(topics))
		if len(topics) <= len(letters) {
			names[topic] = letters[i : i+1]
		}
	}
	return differentFrom(req, withTopics(members, names), members, withTopics(req, names))
}

// numbered returns name i of n. All have the same length, so that they sort by number.
func numbered(prefix string, i, n int) string {
	return fmt.Sprintf("%s%0*d", prefix, len(strconv.Itoa(n)), i+1)
}
