package mistake

import (
	"context"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

// maxTries limits how many suspects, and how many earlier requests, findOldValues tries. Each try
// starts a new process.
const maxTries = 8

// findOldValues detects state that a program keeps between requests, such as a global position that
// is never reset. suspects holds failures (wrong answers, crashes or hangs) of a process that had
// already served other requests. If a new process answers one of them better, earlier requests must
// be the cause. Otherwise findOldValues returns nil. history holds the cases to try as the earlier
// request, and begins with the first test.
func findOldValues(ctx context.Context, program Session, suspects, history counterexample.Cases) *Finding {
	used, alone := betterAlone(ctx, program, suspects)
	if used == nil {
		return nil
	}

	// Look for a single earlier request that triggers the failure, since a trace can replay only one
	// earlier request. Start with the simplest candidate: sending the first test twice.
	opening := inNewProcess(ctx, program, history[0].First)
	if second := worseAfter(ctx, program, history[0].First, opening); second != nil {
		return oldValuesIn(second, opening)
	}

	earlier := append(history.WithoutLarge(), used)
	slices.Reverse(earlier)
	earlier = earlier[:min(len(earlier), maxTries)]

	// If a lack of memory could explain the suspect, the state must also show in the first test.
	if mayOnlyLackMemory(alone, used) && !changesAfterAny(ctx, program, earlier, opening) {
		return nil
	}

	for _, first := range earlier {
		if second := worseAfter(ctx, program, first.First, alone); second != nil {
			return oldValuesIn(second, alone)
		}
	}

	f := oldValuesIn(used, alone)
	f.Detail += " It failed here after earlier requests."
	if isLost(used) { // Do not blame a variable: the cause could be leaked files, for example.
		f.Mistake, f.Shows = Named(nameOfFault(used)), isLost
	}
	return f
}

// oldValuesIn returns the OldValues finding for two answers to one request: used came after other
// requests, and alone came from a new process.
func oldValuesIn(used, alone *counterexample.Case) *Finding {
	detail := "As the first request after a start, this case passes."
	if alone.Wrong() {
		detail = "As the first request after a start, this case gets a better answer."
	}
	return &Finding{Mistake: Named(OldValues), Shows: (*counterexample.Case).Wrong, Case: used, Detail: detail}
}

// betterAlone returns a suspect that a new process answers better, and that better answer. Both are
// nil if it finds none.
func betterAlone(
	ctx context.Context, program Session, suspects counterexample.Cases,
) (used, alone *counterexample.Case) {
	for range min(maxTries, len(suspects)) {
		used = suspects.Clearest()
		if alone = inNewProcess(ctx, program, used.First); isBetter(alone, used) {
			return used, alone
		}
		suspects = suspects.Without(counterexample.Cases{used})
	}
	return nil, nil
}

// worseAfter checks whether the request first spoils the answer to a later request. alone is the
// later request's case when it was sent on its own. worseAfter sends both requests to a new process.
// If the second answer is worse than in alone, it returns that answer's case, with Earlier set to
// first. Otherwise, or if alone is nil, it returns nil.
func worseAfter(
	ctx context.Context, program Session, first group.Request, alone *counterexample.Case,
) *counterexample.Case {
	// Confirm a crash several times, since its real cause could be a set's iteration order, which can
	// differ between processes.
	const repetitions = 3

	if alone == nil {
		return nil
	}
	second := inNewProcess(ctx, program, first, alone.First)
	if !isBetter(alone, second) || len(second.Request.Earlier) > 0 || second.Got.HasCause(group.Finished) {
		return nil
	}
	for i := 0; i < repetitions && crashes(second); i++ {
		if !isBetter(inNewProcess(ctx, program, alone.First), inNewProcess(ctx, program, first, alone.First)) {
			return nil
		}
	}

	second.Earlier = &first
	return second
}

// mayOnlyLackMemory reports whether two answers to one request could differ although the program keeps
// nothing. A decoder that misreads the bytes, or gets invalid ones, may allocate for a false length.
// A new process has room for that buffer, but a used one may not.
func mayOnlyLackMemory(alone, used *counterexample.Case) bool {
	mayHaveFalseLength := alone.Request.Op == group.Decode && (alone.Wrong() || isInvalid(alone))
	return mayHaveFalseLength && used.Got.HasCause(group.OutOfMemory)
}

// changesAfterAny reports whether one of the earlier requests changes the answer that a new process has
// given in alone, which may be nil. Another message in an error is a change too, since an unfinished
// program may return only errors.
func changesAfterAny(
	ctx context.Context, program Session, earlier counterexample.Cases, alone *counterexample.Case,
) bool {
	if alone == nil {
		return false
	}
	for _, first := range earlier {
		second := inNewProcess(ctx, program, first.First, alone.First)
		if second != nil && (!group.Same(second.Got, alone.Got) || second.Got.Refusal != alone.Got.Refusal) {
			return true
		}
	}
	return false
}

// inNewProcess is like lastCase, but sends the requests to a new process.
func inNewProcess(ctx context.Context, program Session, requests ...group.Request) *counterexample.Case {
	program.Close()
	return lastCase(ctx, program, requests...)
}

// lastCase sends requests to a program. It returns the case of the last one, or nil if that could not
// be sent.
func lastCase(ctx context.Context, program Session, requests ...group.Request) *counterexample.Case {
	cases := counterexample.Send(ctx, program, requests)
	if len(cases) < len(requests) {
		return nil
	}
	return cases[len(cases)-1]
}

// isBetter reports whether a is a better answer than b to the same request. An unfinished program may
// have no correct answers, so a also counts as better if it avoids b's crash or timeout, or decodes
// more fields correctly. The result is false if either case is nil.
func isBetter(a, b *counterexample.Case) bool {
	if a == nil || b == nil || a.Got.IsLost() || !b.Wrong() {
		return false
	}
	return !a.Wrong() || b.Got.IsLost() || correctFields(a) > correctFields(b)
}

// correctFields returns how far a decoded subscription is correct: 0 if the version is wrong, 1 if
// the version is correct but the topics are not, and 2 if both are correct. It returns 0 if either
// answer is not a subscription.
func correctFields(c *counterexample.Case) int {
	want, got := c.Expected.Subscription, c.Got.Subscription
	switch {
	case want == nil || got == nil || got.Version != want.Version:
		return 0
	case !slices.Equal(got.Topics, want.Topics):
		return 1
	}
	return 2
}
