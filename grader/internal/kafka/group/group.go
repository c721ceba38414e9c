// Package group defines the types that all other packages share: the topics and members of a
// consumer group, the requests to a leader and its answers, and the Leader interface.
package group

import (
	"context"
	"slices"
	"strings"
	"time"

	"muster/grader/internal/text"
)

// Topic is a topic in the cluster metadata.
type Topic struct {
	Name       string
	Partitions int32 // Partitions counts the topic's partitions. It may be 0.
}

// Member is a member of a consumer group.
type Member struct {
	ID string

	// InstanceID is the group.instance.id of a static member. It is nil for other members.
	InstanceID *string

	// Topics lists the topics that the member subscribes to. A Lead request uses Metadata instead.
	Topics []string

	// Metadata is the member's encoded subscription. Only a Lead request uses it.
	Metadata []byte

	// Owned lists, by topic, the partitions that the member owned before the rebalance. Generation
	// says when it owned them: a higher number is more recent. Only Sticky and Cooperative requests
	// use these two fields.
	Owned      map[string][]int32
	Generation int32
}

// Subscription is what a member sends when it joins a group: the first fields
// of Kafka's ConsumerProtocolSubscription. The exercise ignores the others.
type Subscription struct {
	Version  int16
	Topics   []string
	UserData []byte // UserData is nil for null, which is not the same as empty.

	// Cut is set in the answer of a student's program. It has no bearing on whether the answer is correct.
	Cut Cut `json:"-"`
}

// Assignment says which partitions each member owns. It maps a member id, and then a topic name, to
// partition numbers.
type Assignment map[string]map[string][]int32

// Op is the kind of a request.
type Op string

// The kinds of requests.
const (
	// Decode asks the leader to decode the subscription in Request.Metadata.
	Decode Op = "decode"

	// Assign asks for a range assignment of Request.Topics. The subscriptions are in Member.Topics.
	Assign Op = "assign"

	// Lead is like Assign, but the subscriptions must first be decoded from Member.Metadata.
	Lead Op = "lead"

	// RoundRobin, Sticky and Cooperative are like Assign, but ask for the assignment strategy of
	// that name. Cooperative can take several rounds, each with a request of its own.
	RoundRobin  Op = "roundrobin"
	Sticky      Op = "sticky"
	Cooperative Op = "cooperative-sticky"
)

// Strategies are the kinds of requests that ask for an assignment strategy other than range. They
// are not part of the core exercise.
var Strategies = []Op{RoundRobin, Sticky, Cooperative}

// Ops are all kinds of requests, in the order in which a student learns to answer
// them.
var Ops = append([]Op{Decode, Assign, Lead}, Strategies...)

// IsStrategy reports whether op is one of the Strategies.
func (op Op) IsStrategy() bool { return slices.Contains(Strategies, op) }

// IsHalfOfLead reports whether op is one of the two steps that a Lead request combines.
func (op Op) IsHalfOfLead() bool { return op == Decode || op == Assign }

// HasManyAnswers reports whether a request can have more than one correct answer.
func (op Op) HasManyAnswers() bool { return op == Sticky || op == Cooperative }

// Request is one request to a leader.
type Request struct {
	Op Op

	// Metadata is the encoded subscription of a Decode request.
	Metadata []byte

	// Topics and Members describe the group, for every op except Decode. The topics are in any
	// order, and the members in order of arrival.
	Topics  []Topic
	Members []Member

	// Earlier is set from the second round of a Cooperative rebalance on. It holds what the members
	// owned before each of the earlier rounds, oldest first.
	Earlier []Assignment
}

// Answer is the answer to a request. Exactly one of the first four fields is set.
type Answer struct {
	// Subscription answers a Decode request.
	Subscription *Subscription

	// Assignment answers every other request. An empty assignment is an empty map, not nil.
	Assignment Assignment

	// Refusal is the leader's error message if it rejects the bytes as invalid.
	Refusal string

	// Fault says why there is no usable answer.
	Fault *Fault

	// IsDenied is true if Refusal passes on that the system has refused the program a file.
	IsDenied bool

	// Place is the line of the student's own code that crashed or raised the error of a Refusal, if
	// that line is known. Its file name is relative to the program's folder, and is safe to print.
	Place text.Place

	// LastRound is set if a Cooperative request took several rounds. It is the request of the last
	// round, to which this answer belongs.
	LastRound *Request

	// Took is the time that the program needed for the answer, as counted against its timeout. The
	// stopwatch advances in ticks, so Took is 0 for a quick answer.
	Took time.Duration
}

// HasFault reports whether there is no usable answer because of a fault of the
// given kind.
func (a Answer) HasFault(kind FaultKind) bool { return a.Fault != nil && a.Fault.Kind == kind }

// HasCause reports whether there is no usable answer for the given reason.
func (a Answer) HasCause(cause Cause) bool { return a.Fault != nil && a.Fault.Cause == cause }

// IsLost reports whether the program crashed or timed out, so that its process is gone.
func (a Answer) IsLost() bool { return a.HasFault(Exited) || a.HasFault(TimedOut) }

// ExceedsLimit reports whether the program was stopped for exceeding a limit, such as the timeout.
func (a Answer) ExceedsLimit() bool {
	return a.HasFault(TimedOut) || a.Fault != nil && a.Fault.OverLimit
}

// Fault says why there is no usable answer.
type Fault struct {
	Kind FaultKind

	// Detail describes the fault for the student, in one or more sentences that are safe to print.
	Detail string

	// Quote is the part of Detail that quotes the program's output. It may be empty.
	Quote string

	// Cause is empty if the cause is not known.
	Cause Cause

	// Limit states the limit which a crashed program has met, such as that on its memory. It may be "".
	Limit string

	// OverLimit is true if Muster stopped the program for exceeding that limit.
	OverLimit bool

	// Advice says what to change about an import on which the program has crashed. It may be "".
	Advice string

	// IsBug is true for a crash that no machine can cause, such as an index out of range.
	IsBug bool

	// FullHeap is true if the runtime has run out of memory, and says that its heap is full.
	FullHeap bool
}

// Message returns Detail, followed by any Limit and Advice.
func (f *Fault) Message() string {
	if more := strings.TrimSpace(f.Limit + " " + f.Advice); more != "" {
		return f.Detail + ". " + more
	}
	return f.Detail
}

// Cause is the specific reason for a fault. It does not depend on the programming language.
type Cause string

// The known causes of faults.
const (
	OutOfMemory Cause = "out of memory"
	Exhausted   Cause = "exhausted" // The program has met the limit on files or threads.
	Panicked    Cause = "panicked"  // A Go program ended with a panic.
	Finished    Cause = "finished"  // The program ended with exit status 0.

	Flood      Cause = "flood"      // The program timed out while printing a lot of output.
	Unflushed  Cause = "unflushed"  // The answer arrived only after the program's input was closed.
	Unreadable Cause = "unreadable" // The program printed a malformed answer, and then waited.
	Ignored    Cause = "ignored"    // The program read the request, printed no answer, and then waited.
	Slow       Cause = "slow"       // No single answer timed out, but a rule's answers together did.

	Oversized Cause = "oversized" // The answer was too long to be read.
	Missing   Cause = "missing"   // The starter cannot find the student's function for the request.
)

// FaultKind is the kind of a fault.
type FaultKind string

// The kinds of faults.
const (
	Exited    FaultKind = "ended"     // The program crashed or exited before it answered.
	TimedOut  FaultKind = "late"      // The program did not answer in time.
	Malformed FaultKind = "malformed" // The program's answer has the wrong form.
)

// Leader answers requests. A student's program, the reference and every known
// mistake are Leaders, so most code works with all of them.
type Leader interface {
	// Send returns the answer to one request. If the program crashes, times out or sends a
	// malformed answer, Send reports that in Answer.Fault, not as an error. An error means that the
	// request could not be sent, or that ctx has ended.
	Send(ctx context.Context, req Request) (Answer, error)
}
