// Package group has the types that all other packages share: the topics and
// members of a consumer group, the requests to a leader and its answers, and
// the Leader interface.
package group

import (
	"context"
	"slices"
	"time"

	"muster/grader/internal/text"
)

// Topic is a topic in the cluster metadata.
type Topic struct {
	Name       string
	Partitions int32 // number of partitions, 0 or more
}

// Member is a member of a consumer group.
type Member struct {
	ID         string
	InstanceID *string  // group.instance.id of a static member, or nil
	Topics     []string // the topics it subscribes to; not for Lead
	Metadata   []byte   // its subscription as bytes; only for Lead

	// For Sticky and Cooperative:
	Owned      map[string][]int32 // the partitions of each topic that it had before
	Generation int32              // when it had them: higher is later
}

// Subscription is what a member sends when it joins a group: the first fields
// of Kafka's ConsumerProtocolSubscription. The exercise ignores the others.
type Subscription struct {
	Version  int16
	Topics   []string
	UserData []byte // nil for null, which is not the same as empty
}

// Assignment says which partitions each member owns: the keys are member ids,
// then topics.
type Assignment map[string]map[string][]int32

// Op is the kind of a request.
type Op string

// The kinds of requests.
const (
	Decode Op = "decode" // decode Request.Metadata
	Assign Op = "assign" // assign Request.Topics to Members, by their Topics
	Lead   Op = "lead"   // the same, by their Metadata

	RoundRobin  Op = "roundrobin"         // the same as Assign, with the strategy of this name
	Sticky      Op = "sticky"             // the same
	Cooperative Op = "cooperative-sticky" // the same, in rounds
)

// Strategies are the kinds of requests that ask for another strategy than range.
// They go beyond the lesson.
var Strategies = []Op{RoundRobin, Sticky, Cooperative}

// Ops are all kinds of requests, in the order in which a student learns to answer
// them.
var Ops = append([]Op{Decode, Assign, Lead}, Strategies...)

// IsStrategy reports whether op is one of the Strategies.
func (op Op) IsStrategy() bool { return slices.Contains(Strategies, op) }

// HasManyAnswers reports whether a request can have more than one correct answer.
func (op Op) HasManyAnswers() bool { return op == Sticky || op == Cooperative }

// Request is one request to a leader.
type Request struct {
	Op       Op
	Metadata []byte       // for Decode
	Topics   []Topic      // for Assign and Lead, in any order
	Members  []Member     // for Assign and Lead, in order of arrival
	Earlier  []Assignment // for Cooperative: what the members had before the rounds until now
}

// Answer is the answer to a request. Exactly one of the first four fields is set.
type Answer struct {
	Subscription *Subscription // to Decode
	Assignment   Assignment    // to Assign and Lead; not nil, even if it is empty
	Refusal      string        // the leader's error message for invalid bytes
	Fault        *Fault        // why there is no usable answer

	// Place is the line of the student's own code that has crashed, or that has raised the error of
	// a Refusal, if that is known. Its file is relative to the program's folder, and safe to print.
	Place text.Place

	// LastRound is the request of the last round of Cooperative, which this answers.
	// It is nil if there was only one round.
	LastRound *Request

	// Took is the own time that a program needed for the answer. It is 0 for a quick one.
	Took time.Duration
}

// HasFault reports whether there is no usable answer because of a fault of the
// given kind.
func (a Answer) HasFault(kind FaultKind) bool { return a.Fault != nil && a.Fault.Kind == kind }

// HasCause reports whether there is no usable answer for the given reason.
func (a Answer) HasCause(cause Cause) bool { return a.Fault != nil && a.Fault.Cause == cause }

// IsLost reports whether the program crashed or timed out, so that its process is gone.
func (a Answer) IsLost() bool { return a.HasFault(Exited) || a.HasFault(TimedOut) }

// ExceedsLimit reports whether the grader has measured that the program takes too much time or memory.
func (a Answer) ExceedsLimit() bool {
	return a.HasFault(TimedOut) || a.Fault != nil && a.Fault.OverLimit
}

// Fault says why there is no usable answer.
type Fault struct {
	Kind   FaultKind
	Detail string // for the student: one or more sentences that are safe to print
	Quote  string // the part of Detail that the program has printed, or ""
	Cause  Cause  // "" if it is not known

	// OverLimit says that the sandbox has measured too much memory, and has stopped the program.
	OverLimit bool
}

// Cause is what is known about the reason for a fault, in any language.
type Cause string

// The causes.
const (
	OutOfMemory Cause = "out of memory"
	Finished    Cause = "finished" // the program ended with exit status 0

	Flood      Cause = "flood"      // until the timeout, it printed and printed
	Unflushed  Cause = "unflushed"  // the answer comes only after the input has ended
	Unreadable Cause = "unreadable" // it printed something like an answer, and then waited
	Slow       Cause = "slow"       // no single answer was late, but all of a rule together

	Oversized Cause = "oversized" // the answer was too long to be read
	Missing   Cause = "missing"   // the starter does not find the function for the request
)

// FaultKind is the kind of a fault.
type FaultKind string

// The kinds of faults.
const (
	Exited    FaultKind = "ended"     // the program crashed or ended before it answered
	TimedOut  FaultKind = "late"      // it did not answer in time
	Malformed FaultKind = "malformed" // its answer has the wrong form
)

// Leader answers requests. A student's program, the reference and every known
// mistake are Leaders, so most code works with all of them.
type Leader interface {
	// Send returns the answer to one request. What the program does wrong is a Fault in the
	// answer. An error means that the request could not be sent, or that ctx has ended.
	Send(ctx context.Context, req Request) (Answer, error)
}
