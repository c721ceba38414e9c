package mistake

import (
	"bytes"
	"context"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

// An Unhurrier is a Session whose timeout may be shorter than in the tests.
type Unhurrier interface {
	// Unhurried returns a session with the timeout of the tests, and with a process and a total time of
	// its own. The caller must close it.
	Unhurried() Session
}

// findHugeAllocation detects a decoder that reads the length -1 without its sign, and allocates 4 GiB
// for null user data. Otherwise it returns nil.
//
// Python cannot allocate that much. JavaScript can, and returns the buffer. Go can do it only once in a
// process, so its answer depends on earlier requests although the program keeps nothing. That is why
// this is no metamorphicTest, which needs stable answers.
func findHugeAllocation(ctx context.Context, program Session, cases counterexample.Cases) *Finding {
	// The test costs a process, which a draft that has never returned a subscription is spared.
	if !slices.ContainsFunc(cases, mayAllocateForNull) || !slices.ContainsFunc(cases, hasSubscription) {
		return nil
	}

	// If Go reuses the first buffer, it clears it until the memory is full. That outlasts a short timeout.
	if unhurrier, ok := program.(Unhurrier); ok {
		program = unhurrier.Unhurried()
		defer program.Close()
	}

	for _, version := range []int16{0, newestVersion} { // Another mistake may refuse one of them.
		base := subscription(version, someData, laterFields(version), "a")
		null := subscription(version, nil, laterFields(version), "a")

		baseline := stableAnswer(ctx, program, base)
		if baseline == nil {
			return nil
		}
		if shown := provokeAllocation(ctx, program, baseline, null); shown != nil {
			return &Finding{Mistake: Named("unsigned-lengths"), Shows: hasNullLength, Case: shown}
		}
	}
	return nil
}

// stableAnswer sends a request several times, and returns its case. It returns nil if the answer
// changes or has a fault, as with a program that keeps state or allocates too much for every request.
func stableAnswer(ctx context.Context, program Session, req group.Request) *counterexample.Case {
	// A decoder that takes a topic's name for a length allocates about 1.5 GiB, which fits three times.
	const repetitions = 4

	var last *counterexample.Case
	for range repetitions {
		c := lastCase(ctx, program, req)
		if c == nil || !c.IsAnswered() || last != nil && !group.Same(last.Got, c.Got) {
			return nil
		}
		last = c
	}
	return last
}

// provokeAllocation sends the request null up to two times. If the answers show a huge allocation, it
// returns the first wrong one, and otherwise nil. baseline is the same subscription with user data,
// which is sent again in between.
func provokeAllocation(
	ctx context.Context, program Session, baseline *counterexample.Case, null group.Request,
) *counterexample.Case {
	first := lastCase(ctx, program, null)
	switch {
	case first == nil:
		return nil
	case failsToAllocate(first), isCorrect(baseline) && returnsExcessData(first):
		return first
	case !first.IsAnswered():
		return nil
	}

	// State that only null user data leaves behind would also change the answer to the baseline.
	if again := lastCase(ctx, program, baseline.First); again == nil || !group.Same(again.Got, baseline.Got) {
		return nil
	}
	second := lastCase(ctx, program, null)
	if second == nil || !second.Got.HasCause(group.OutOfMemory) {
		return nil
	}

	if first.Wrong() {
		return first
	}
	second.Earlier = &null
	return second
}

// hasNullLength reports whether a decoder may come upon the length -1 in the request. A decoder that
// lacks a check, such as that of the version, also gets that far in invalid bytes.
func hasNullLength(c *counterexample.Case) bool {
	return hasNullUserData(c) || isInvalid(c) && bytes.Contains(c.Request.Metadata, []byte("\xff\xff\xff\xff"))
}

// mayAllocateForNull reports whether a huge buffer for null user data could have led to the answer.
func mayAllocateForNull(c *counterexample.Case) bool {
	return hasNullUserData(c) && (c.Got.HasCause(group.OutOfMemory) || returnsExcessData(c) || refusesNull(c))
}

// failsToAllocate reports whether the program has asked for more memory than it can get. An endless loop
// fills the memory instead, until the sandbox stops it, or Java or Node report that their heap is full.
func failsToAllocate(c *counterexample.Case) bool {
	return c.Got.HasCause(group.OutOfMemory) && !c.Got.ExceedsLimit() && !c.Got.Fault.FullHeap
}

// returnsExcessData reports whether the user data is longer than the whole request. Its true length is
// unknown, since the starters print only the beginning.
func returnsExcessData(c *counterexample.Case) bool {
	return hasSubscription(c) && len(c.Got.Subscription.UserData) > len(c.Request.Metadata)
}
