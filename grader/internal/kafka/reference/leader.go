// Package reference provides the leader that programs are compared with. It answers as Kafka does.
// Its knobs are options that make it commit known mistakes.
//
// To learn the algorithms, read solution/assign.go and solution/decode.go, which implement them
// without knobs. In this package, each step has its own file, and knobs that make it go wrong:
//
//	decode.go       read a member's subscription
//	assign.go       assign the partitions by range, with these steps:
//	order.go          1. sort the members
//	subscribers.go    2. find the subscribers of each topic
//	ranges.go         3. divide the topic into a range for each of them
//	roundrobin.go   assign them by round-robin, with the same first steps
//	sticky.go       assign them so that few of them move
//	invariants.go     check the invariants of every sticky answer
//
// The zero value of every knob selects the correct behaviour.
package reference

import (
	"context"

	"muster/grader/internal/kafka/group"
)

// Leader is a group.Leader that commits the mistakes that its Knobs select. The zero Leader is
// correct. A Leader is safe for concurrent use.
type Leader struct{ Knobs }

// Send implements group.Leader. It returns an error only if ctx has ended.
func (l Leader) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	return l.Answer(req), context.Cause(ctx)
}

// Answer returns the answer to one request. For group.Lead it is a refusal if
// the bytes of any member are invalid.
func (l Leader) Answer(req group.Request) group.Answer {
	k := &l.Knobs
	switch req.Op {
	case group.Decode:
		return k.decode(req.Metadata)
	case group.Assign:
		return k.assign(req.Topics, req.Members, (*assigner).assignTopics)
	case group.RoundRobin:
		return k.assign(req.Topics, req.Members, (*assigner).assignInTurn)
	case group.Sticky, group.Cooperative:
		return k.assignSticky(req)
	}

	members := make([]group.Member, len(req.Members))
	for i, m := range req.Members {
		decoded := k.decode(m.Metadata)
		if decoded.Subscription == nil {
			return decoded
		}
		members[i] = group.Member{ID: m.ID, InstanceID: m.InstanceID, Topics: decoded.Subscription.Topics}
	}
	return k.assign(req.Topics, members, (*assigner).assignTopics)
}

var (
	refused = group.Answer{Refusal: "the bytes are invalid"}
	crashed = group.Answer{Fault: &group.Fault{Kind: group.Exited, Detail: "the program crashes"}}
)
