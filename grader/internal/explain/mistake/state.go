package mistake

import (
	"context"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

// maxTries is how many suspects, and how many earlier requests, findOldValues tries. Each try takes
// a new process.
const maxTries = 8

// findOldValues detects state that a program keeps between requests, such as a global position that
// is never reset. The suspects are wrong answers, crashes or hangs of a used process. If a new
// process does better on one of them, earlier requests are the cause. findOldValues then looks for
// a single request that brings the failure back, the suspect's own or one of earlier, so that the
// student gets a case that can be traced. It returns nil if a new process fails in the same way.
func findOldValues(ctx context.Context, program Session, suspects, earlier counterexample.Cases) *Finding {
	used, alone := betterAlone(ctx, program, suspects)
	if used == nil {
		return nil
	}

	f := &Finding{Mistake: Named(OldValues), Shows: (*counterexample.Case).Wrong, Case: used}
	f.Detail = "As the first request after a start, this case passes."
	if alone.Wrong() {
		f.Detail = "As the first request after a start, your program gets further in this case."
	}

	candidates := slices.Concat(counterexample.Cases{used}, earlier)
	for _, first := range candidates[:min(len(candidates), maxTries)] {
		if second := worseAfter(ctx, program, first.First, alone); second != nil {
			f.Case = second
			return f
		}
	}

	// A used process can also end for another reason than a variable, such as too many open files.
	if isLost(used) {
		f.Mistake, f.Shows = Named(nameOfFault(used.Got.Fault)), isLost
	}
	return f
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

// worseAfter sends the request of alone to a new process after another request. If the answer is
// worse than alone, it returns that case, with Earlier set. Otherwise it returns nil.
func worseAfter(
	ctx context.Context, program Session, first group.Request, alone *counterexample.Case,
) *counterexample.Case {
	const repetitions = 3 // a crash can also depend on the order of a set, which differs in each process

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

// inNewProcess sends requests to a new process. It returns the case of the last one, or nil if that
// could not be sent.
func inNewProcess(ctx context.Context, program Session, requests ...group.Request) *counterexample.Case {
	program.Close()
	cases := counterexample.Send(ctx, program, requests)
	if len(cases) < len(requests) {
		return nil
	}
	return cases[len(cases)-1]
}

// isBetter reports whether a is a better answer than b to the same request. An unfinished program
// has no correct answer yet, so it is also better not to crash, or to decode more fields correctly.
// The result is false if either case is nil.
func isBetter(a, b *counterexample.Case) bool {
	if a == nil || b == nil || a.Got.IsLost() || !b.Wrong() {
		return false
	}
	return !a.Wrong() || b.Got.IsLost() || correctFields(a) > correctFields(b)
}

// correctFields counts the fields before the user data that an answer has correct, up to the first
// wrong one. It returns 0 for an answer that is no subscription.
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
