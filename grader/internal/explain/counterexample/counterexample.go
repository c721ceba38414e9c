// Package counterexample records the requests sent to a program together with its answers, and
// shrinks a failing case to a small one. Every technique for explaining a wrong program starts from a
// Case.
package counterexample

import (
	"context"
	"iter"
	"maps"
	"slices"
	"time"

	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// A Case is a request together with a correct answer and the answer that the program gave.
type Case struct {
	Request group.Request

	// First is the request that started a rebalance of several rounds, in which case Request belongs
	// to the last round. If there is only one round, First equals Request.
	First group.Request

	// Expected is Kafka's answer. If the request has many correct answers and Got is one of them,
	// Expected equals Got.
	Expected group.Answer

	// Got is the program's answer.
	Got group.Answer

	// IsPublished is true if students can read the request in a scenario or a fixture.
	IsPublished bool

	// Again is the program's second answer to the same request, if that answer differed from Got.
	Again *group.Answer

	// Earlier is usually nil. It is set if the program answers with Got only after the same process
	// has handled this other request.
	Earlier *group.Request

	// Test is the test that sent the request. It is nil if the request was sent only to explain a
	// failure.
	Test *course.Test
}

// Conversation returns the requests to send to a new process, in order, to reproduce Got as its last
// answer.
func (c *Case) Conversation() []group.Request {
	if c.Earlier == nil {
		return []group.Request{c.Request}
	}
	return []group.Request{*c.Earlier, c.Request}
}

// New returns the Case for a request and the program's answer got, and computes the expected answer.
// If the request took several rounds, the case is about the last round.
func New(req group.Request, got group.Answer) *Case {
	first := req
	if got.LastRound != nil {
		req = *got.LastRound
		got.LastRound = nil
	}

	c := &Case{Request: req, First: first, Expected: got, Got: got}
	if !req.Op.HasManyAnswers() || c.BrokenInvariant() != reference.NoInvariant {
		c.Expected = reference.Leader{}.Answer(req)
	}
	return c
}

// Wrong reports whether the program's answer is wrong or missing.
func (c *Case) Wrong() bool { return !group.Same(c.Expected, c.Got) }

// IsAnswered reports whether the program has given a usable answer, whether correct or not.
func (c *Case) IsAnswered() bool { return c.Got.Fault == nil }

// BrokenInvariant returns the first invariant that the program's answer breaks, or
// reference.NoInvariant. It applies to requests with many correct answers, such as sticky ones.
func (c *Case) BrokenInvariant() reference.Invariant {
	invariant, _ := reference.BrokenInvariant(c.Request, c.Got)
	return invariant
}

// Strangers returns the ids in the program's answer that are not in the group, sorted.
func (c *Case) Strangers() []string {
	others := maps.Clone(c.Got.Assignment)
	for _, m := range c.Request.Members {
		delete(others, m.ID)
	}
	return slices.Sorted(maps.Keys(others))
}

// MissingMembers returns the ids of the members that have no entry in the program's answer.
func (c *Case) MissingMembers() []string {
	var ids []string
	for _, m := range c.Request.Members {
		if _, isThere := c.Got.Assignment[m.ID]; !isThere {
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// HasExpectedOwnerCounts reports whether each partition has as many owners as it should have,
// whoever the owners are.
func (c *Case) HasExpectedOwnerCounts() bool {
	sameCount := func(a, b []string) bool { return len(a) == len(b) }
	for _, t := range c.Request.Topics {
		if !maps.EqualFunc(c.Got.Assignment.Owners(t.Name), c.Expected.Assignment.Owners(t.Name), sameCount) {
			return false
		}
	}
	return true
}

// Cases is a list of cases. Its methods do not change it.
type Cases []*Case

// Send abandons a batch of requests when the batch gets expensive, so that time is left for
// shrinking. A program that answers at ordinary speed does not reach these limits.
const (
	maxCrashes = 12 // Restarting a process takes as long as thousands of answers.
	maxTook    = 300 * time.Millisecond
)

// Send sends requests to a program, and returns a case for each, in order. It stops early after
// maxCrashes crashes, once the answers have taken more than maxTook in total, when the program runs
// out of time or memory, or when a request cannot be sent.
func Send(ctx context.Context, program group.Leader, requests []group.Request) Cases {
	cases, _ := SendInTime(ctx, program, requests)
	return cases
}

// SendInTime is like Send, and also reports whether the program's time and memory have sufficed: all
// requests were sent, or only the number of crashes has ended the batch.
func SendInTime(ctx context.Context, program group.Leader, requests []group.Request) (cases Cases, inTime bool) {
	cases, crashes := sendUntil(ctx, program, slices.Values(requests), func(*Case) bool { return false })
	return cases, len(cases) == len(requests) || crashes == maxCrashes
}

// Gather is like Send, but also stops when there are enough wrong answers for an explanation, and at a
// crash on invalid bytes. Students write the checks for such bytes last, so nearly every draft would go
// on to crash maxCrashes times and show nothing new. In Java, that is a fifth of the student's wait.
func Gather(ctx context.Context, program group.Leader, requests iter.Seq[group.Request]) Cases {
	const enoughWrong = 120

	wrong := 0
	cases, _ := sendUntil(ctx, program, requests, func(c *Case) bool {
		if c.Wrong() {
			wrong++
		}
		return wrong == enoughWrong || c.Expected.Refusal != "" && c.Got.HasFault(group.Exited)
	})
	return cases
}

// sendUntil is like Send, but also stops after a case that satisfies isLast, and counts the crashes.
func sendUntil(
	ctx context.Context, program group.Leader, requests iter.Seq[group.Request], isLast func(*Case) bool,
) (cases Cases, crashes int) {
	var took time.Duration

	// The time of a process's first answer is not counted, since its runtime may still be loading code.
	isWarm := false
	for req := range requests {
		answer, err := program.Send(ctx, req)
		if err != nil {
			break
		}
		c := New(req, answer)
		cases = append(cases, c)

		if answer.HasFault(group.Exited) {
			crashes++
		}
		if isWarm {
			took += answer.Took
		}
		isWarm = !answer.IsLost()

		if isLast(c) || crashes == maxCrashes || took > maxTook || c.IsSlowFailure() {
			break
		}
	}
	return cases, crashes
}

// IsSlowFailure reports whether the program has used up its time or its memory.
func (c *Case) IsSlowFailure() bool {
	return c.Got.HasFault(group.TimedOut) || c.Got.HasCause(group.OutOfMemory)
}

// Filter returns the cases for which keep returns true.
func (cases Cases) Filter(keep func(*Case) bool) Cases {
	var kept Cases
	for _, c := range cases {
		if keep(c) {
			kept = append(kept, c)
		}
	}
	return kept
}

// Contains reports whether c itself is one of the cases.
func (cases Cases) Contains(c *Case) bool { return slices.Contains(cases, c) }

// Wrong returns the cases with a wrong or missing answer.
func (cases Cases) Wrong() Cases { return cases.Filter((*Case).Wrong) }

// WithFault returns the cases in which the program gave no usable answer because of a fault of the
// given kind.
func (cases Cases) WithFault(kind group.FaultKind) Cases {
	return cases.Filter(func(c *Case) bool { return c.Got.HasFault(kind) })
}

// Without returns the cases that are not among the others.
func (cases Cases) Without(others Cases) Cases {
	isOther := make(map[*Case]bool, len(others))
	for _, c := range others {
		isOther[c] = true
	}
	return cases.Filter(func(c *Case) bool { return !isOther[c] })
}

// Requests returns the first-round request (Case.First) of each case.
func (cases Cases) Requests() []group.Request {
	requests := make([]group.Request, len(cases))
	for i, c := range cases {
		requests[i] = c.First
	}
	return requests
}
