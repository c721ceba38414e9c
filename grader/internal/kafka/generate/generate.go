// Package generate generates test requests, in addition to those written in the feature files.
//
// Every program is tested with the fixed requests of [Sample], and with the random requests that
// [Draw] generates from the class's seed. [Small] returns many more, for tests that need all small
// cases. All of these requests are [Fair]. [Rename] gives a request other names, so that a
// hard-coded answer is of no use.
package generate

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// fixedSeed seeds the random choices that must be the same in every grading.
const fixedSeed = 1

// Small returns all small requests of an op, in order of size. There are tens of thousands, and
// each call builds them anew. It returns nil for group.Lead, which only combines Decode and Assign.
// The tests of the reference use these requests.
func Small(op group.Op) []group.Request {
	switch op {
	case group.Decode:
		return decodeRequests(smallSubscriptions())
	case group.Lead:
		return nil
	}
	return newRandom(fixedSeed).requests(op, smallGroups())
}

// Sample returns the 500 to 1,000 requests of an op that every program gets, whatever the seed. The
// smallest come first. Most are selected from Small. The others are medium-sized: each increases
// one size, such as the number of members, and keeps the rest small.
//
// The requests share slices with each other, so a caller must copy a slice before changing it.
func Sample(op group.Op) []group.Request {
	if op == group.Decode {
		return decodeRequests(sampleSubscriptions())
	}

	r := newRandom(fixedSeed)
	small := r.requests(op, sampleGroups())
	switch {
	case op == group.Lead:
		small = slices.Concat(small, r.leadsOfAllLengths(), r.leadsWithBadBytes())
	case op.HasManyAnswers():
		small = slices.Concat(small, r.allShares(op), r.outdatedGroups(op), r.requests(op, r.mixedGroups()))
	}
	return append(inOrderOfSize(small), inOrderOfSize(r.requests(op, r.middleGroups()))...)
}

// Draw returns n random requests of an op. The same seed gives the same requests. They look like
// the requests in the feature files, but have names and numbers that a program cannot know
// beforehand.
func Draw(op group.Op, seed uint64, n int) []group.Request {
	r := newRandom(seed)
	drawn := make([]group.Request, 0, n)
	for len(drawn) < n {
		if op == group.Decode {
			drawn = append(drawn, group.Request{Op: op, Metadata: r.subscription()})
			continue
		}

		req := r.request(op, r.group(op))
		r.disturb(req)
		if Fair(req) {
			drawn = append(drawn, req)
		}
	}
	return drawn
}

// requests turns groups into requests of an op, and leaves out those that are not fair.
func (r random) requests(op group.Op, groups []group.Request) []group.Request {
	fair := make([]group.Request, 0, len(groups))
	for _, g := range groups {
		if req := r.request(op, g); Fair(req) {
			fair = append(fair, req)
		}
	}
	return fair
}

// request turns a group into a request of an op. It changes the members in place.
func (r random) request(op group.Op, req group.Request) group.Request {
	req.Op = op
	switch {
	case op == group.Lead:
		for i, m := range req.Members {
			req.Members[i].Metadata = r.validSubscription(m.Topics)
			req.Members[i].Topics = nil
		}
	case op.HasManyAnswers() && len(req.Members) > 0:
		r.addHistory(req)
	}
	return req
}
