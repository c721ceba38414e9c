package mistake

import (
	"context"
	"math/rand/v2"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake/misread"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// A Session is a series of requests to a program. It starts a process at its first request.
type Session interface {
	group.Leader

	// Close ends the program's process. The next request goes to a new one.
	Close()
}

// Finding is a mistake that a program makes, and what is known about it.
type Finding struct {
	Mistake

	// Shows reports whether this mistake could have caused the wrong answer in a case.
	Shows func(*counterexample.Case) bool

	// Exact is true if the mistake alone reproduces every answer of the program.
	Exact bool

	// Case is the case that proves the mistake. If it is nil, any case that satisfies Shows will do.
	Case *counterexample.Case

	// Detail says in a sentence or two what Case shows. It may be empty.
	Detail string

	// Misreading, if not nil, says which bytes of Case the decoder takes for a field.
	Misreading *misread.Misreading

	// isChallenged is true if the mistake has reproduced the answers of withOtherOrders.
	isChallenged bool
}

// Diagnose returns the mistakes that a program makes in one op. It starts from cases, the program's
// correct and wrong answers so far, and may send further requests. Some wrong answers may remain
// unexplained.
func Diagnose(ctx context.Context, program Session, op group.Op, cases counterexample.Cases) []Finding {
	// After a huge allocation, the answers for null user data depend on how much memory is free. They
	// would be taken for signs of state or of chance, so the diagnosis starts again without them. No
	// such allocation can be found in the cases that remain.
	if f := findHugeAllocation(ctx, program, cases); f != nil {
		return append([]Finding{*f}, Diagnose(ctx, program, op, cases.Filter(not(f.Shows)))...)
	}

	// Check whether state left by earlier requests caused the first crash or hang. If so,
	// blaming the request that failed would be wrong.
	if i := slices.IndexFunc(cases, isLost); i > 0 {
		if f := findOldValues(ctx, program, cases[i:i+1], cases[:i]); f != nil {
			return []Finding{*f}
		}
	}

	findings := nameMistakes(ctx, program, op, cases)
	findings = withoutRefuted(ctx, program, op, cases, findings)
	findings = blameIDs(ctx, program, op, cases, findings)
	if op == group.Decode {
		findings = withMisreading(ctx, program, cases, findings)
	}

	// Name the remaining faults. If any small case is still unexplained, ignore the large cases: the
	// same bug often makes their answers too long or too slow.
	rest := unexplained(cases, findings)
	if small := rest.WithoutLarge(); len(small) > 0 {
		rest = small
	}
	for _, id := range []string{Crash, Unflushed, NoAnswer, TooMuch, WrongForm} {
		shows := func(c *counterexample.Case) bool { return c.Got.Fault != nil && nameOfFault(c) == id }
		if slices.ContainsFunc(rest, shows) {
			findings = append(findings, Finding{Mistake: Named(id), Shows: shows})
		}
	}
	return findings
}

// withoutRefuted removes the findings whose claim about every group one of the cases refutes. For a claim
// about the order of the members, it sends further requests, and removes the claim if time runs out.
func withoutRefuted(
	ctx context.Context, program group.Leader, op group.Op, cases counterexample.Cases, findings []Finding,
) []Finding {
	needsChallenge := func(f Finding) bool { return f.Always && f.AboutOrder && !f.isChallenged }
	if slices.ContainsFunc(findings, needsChallenge) {
		var inTime bool
		if cases, inTime = withOtherOrders(ctx, program, op, cases); !inTime {
			findings = slices.DeleteFunc(findings, needsChallenge)
		}
	}

	return slices.DeleteFunc(findings, func(f Finding) bool {
		return f.Always && slices.ContainsFunc(cases, f.isRefutedBy)
	})
}

// unexplained returns the wrong answers that none of the findings accounts for.
func unexplained(cases counterexample.Cases, findings []Finding) counterexample.Cases {
	rest := cases.Wrong()
	for _, f := range findings {
		rest = rest.Filter(not(f.Shows))
	}
	return rest
}

// nameOfFault returns the id of the mistake for the fault in c, which no other mistake explains.
// Printing alone cannot use up the time for a small request.
func nameOfFault(c *counterexample.Case) string {
	switch f := c.Got.Fault; {
	case f.Kind == group.Exited:
		return Crash
	case f.Kind == group.Malformed, f.Cause == group.Unreadable:
		return WrongForm
	case f.Cause == group.Unflushed:
		return Unflushed
	case f.Cause == group.Flood && c.IsTooSlow():
		return TooMuch
	}
	return NoAnswer
}

// nameMistakes tries to identify the mistakes behind the wrong answers. It looks for the following,
// from the most conclusive to the least:
//
//   - a hypothesis that reproduces all answers;
//   - answers that depend on a set's iteration order;
//   - a metamorphic relation that holds;
//   - answers that change when the requests are resent;
//   - memorised answers;
//   - a hypothesis that reproduces the answers for plain groups (see plainMatch).
func nameMistakes(ctx context.Context, program Session, op group.Op, cases counterexample.Cases) []Finding {
	anyAnswered := slices.ContainsFunc(cases, (*counterexample.Case).IsAnswered)
	if !slices.ContainsFunc(cases.Wrong(), canBeNamed) || !anyAnswered {
		return nil
	}

	if op.HasManyAnswers() {
		// A program may choose among the correct answers at random, so answers that change are a
		// mistake only if they depend on earlier requests.
		if f := findInstability(ctx, program, cases); f != nil && f.ID == OldValues {
			return []Finding{*f}
		}
		findings := runMetamorphicTests(ctx, program, op, cases)
		return append(findings, brokenInvariants(op, unexplained(cases, findings))...)
	}

	if f := matchAndChallenge(ctx, program, op, cases); f != nil {
		more := runMetamorphicTests(ctx, program, op, cases, *f)
		return append([]Finding{*f}, slices.DeleteFunc(more, func(other Finding) bool { return f.is(other.ID) })...)
	}

	if f := findHashOrder(ctx, program, cases); f != nil {
		return append(runMetamorphicTests(ctx, program, op, cases, *f), *f)
	}

	findings := runMetamorphicTests(ctx, program, op, cases)
	if f := findInstability(ctx, program, cases); f != nil {
		return append(findings, *f)
	}

	// Check for memorised answers only after findInstability. A program that breaks down after its
	// first few requests would also seem to have memorised the published ones.
	if isMemorised(cases) {
		return []Finding{{Mistake: Named(HardCoded), Shows: (*counterexample.Case).Wrong}}
	}
	return withPlainMatches(ctx, program, op, findings)
}

// withPlainMatches returns the findings of the metamorphic tests, with what plainMatch adds to them.
func withPlainMatches(ctx context.Context, program group.Leader, op group.Op, findings []Finding) []Finding {
	for i, f := range findings {
		switch f.ID {
		// If all members share one entry, the answers do not reveal how the program divides a topic.
		case sameEntryForAll:
			return findings
		case topicsNotIndependent:
			if named := plainMatch(ctx, program, op, true); named != nil {
				// Keep the metamorphic test's Shows, which accepts more cases. plainMatch has not
				// tested what the program does when members have different subscriptions.
				named.Shows = f.Shows
				findings[i] = *named
			}
		}
	}
	if f := plainMatch(ctx, program, op, false); f != nil {
		findings = append(findings, *f)
	}
	return findings
}

// isMemorised reports whether a program seems to have hard-coded answers: it answers nearly all
// published requests correctly, and hardly any others.
func isMemorised(cases counterexample.Cases) bool {
	const exceptions = 5 // Fewer than one case in five may be an exception.
	cases = cases.Filter(func(c *counterexample.Case) bool { return hasContent(c.Expected) })
	published := cases.Filter(func(c *counterexample.Case) bool { return c.IsPublished })
	unseen := cases.Without(published)

	correctUnseen := len(unseen) - len(unseen.Wrong())
	return exceptions*len(published.Wrong()) < len(published) && exceptions*correctUnseen < len(unseen)
}

// brokenInvariants returns a finding for each invariant of sticky assignments that a wrong answer breaks.
// Such a finding says what is wrong, but not why.
func brokenInvariants(op group.Op, wrong counterexample.Cases) []Finding {
	var findings []Finding
	for _, m := range stickyMistakes {
		shows := func(c *counterexample.Case) bool { return hasAssignment(c) && c.BrokenInvariant() == m.Breaks }
		if m.Breaks == reference.Unmoved && op == group.Sticky {
			m.Hint = whoTakesAndGives
		}
		if slices.Contains(m.Ops, op) && slices.ContainsFunc(wrong, shows) {
			findings = append(findings, Finding{Mistake: m, Shows: shows})
		}
	}
	return findings
}

// findInstability sends the answered requests again, in another order and to a new process. If an
// answer changes and one of its two versions is wrong, the program is either nondeterministic or
// keeps state from one request to the next. Otherwise findInstability returns nil. A request that
// times out when it is sent again is ignored.
func findInstability(ctx context.Context, program Session, history counterexample.Cases) *Finding {
	cases := toResend(history)
	program.Close()

	var changed counterexample.Cases
	for i, again := range counterexample.Send(ctx, program, cases.Requests()) {
		c := cases[i]
		if again.Got.HasFault(group.TimedOut) || group.Same(c.Got, again.Got) || !c.Wrong() && !again.Wrong() {
			continue
		}

		if !c.Wrong() {
			c, again = again, c
		}
		both := *c
		both.Again = &again.Got
		changed = append(changed, &both)
	}
	shown := changed.Clearest()
	if shown == nil {
		return nil
	}

	if isRandom(ctx, program, append(cases, slices.Repeat(counterexample.Cases{shown}, beyondChance)...)) {
		return changingOrder(shown)
	}

	if f := findOldValues(ctx, program, changed, slices.Concat(history[:1], cases)); f != nil {
		return f
	}

	// The answers change, but neither randomness nor earlier requests could be shown to be the cause.
	// For example, the program may be returning a memory address in place of a value. Since the cause
	// is unknown, Shows is always false, so that other mistakes are listed first.
	never := func(*counterexample.Case) bool { return false }
	return &Finding{Mistake: Named(Nondeterministic), Shows: never, Case: shown}
}

// A Rehasher is a Session that can run its program with a different hash seed.
type Rehasher interface {
	// Rehashed returns a new session with another seed, or nil if the seed has no effect.
	Rehashed() Session
}

// findHashOrder detects an assignment that depends on the iteration order of a Python set. That order
// normally changes from run to run, but the grader fixes the hash seed, which hides the bug. So
// findHashOrder resends the wrong cases with another seed. It returns nil if the answers stay the
// same.
func findHashOrder(ctx context.Context, program Session, cases counterexample.Cases) *Finding {
	rehasher, ok := program.(Rehasher)
	if !ok {
		return nil
	}
	other := rehasher.Rehashed()
	if other == nil {
		return nil
	}
	defer other.Close()

	suspects := toResend(cases.Wrong().Filter(hasAssignment).Filter(isShuffled))
	var changed counterexample.Cases
	for i, again := range counterexample.Send(ctx, other, suspects.Requests()) {
		if hasAssignment(again) && !group.Same(suspects[i].Got, again.Got) {
			changed = append(changed, suspects[i])
		}
	}
	if changed == nil {
		return nil
	}

	// Repeat the request in two new processes, to rule out earlier requests as the cause of the
	// difference.
	request := changed.Clearest().First
	shown, again := inNewProcess(ctx, program, request), inNewProcess(ctx, other, request)
	if shown == nil || again == nil || !shown.Wrong() || group.Same(shown.Got, again.Got) {
		return nil
	}
	shown.Again = &again.Got
	return changingOrder(shown)
}

// toResend returns the small, answered cases in a shuffled but reproducible order. The smallest wrong
// case comes first, so that no other request can have left state behind for it.
func toResend(cases counterexample.Cases) counterexample.Cases {
	// Limit the number of wrong cases, since a wrong program can be very slow to answer.
	const enoughWrong = 64

	cases = cases.WithoutLarge().Filter((*counterexample.Case).IsAnswered)
	rand.New(rand.NewPCG(1, 1)).Shuffle(len(cases), func(i, j int) { cases[i], cases[j] = cases[j], cases[i] })
	if i := slices.Index(cases, cases.Wrong().Smallest()); i > 0 {
		cases[0], cases[i] = cases[i], cases[0]
	}

	if wrong := cases.Wrong(); len(wrong) > enoughWrong {
		return cases[:slices.Index(cases, wrong[enoughWrong])]
	}
	return cases
}

// isRandom reports whether two new processes answer the same requests differently.
func isRandom(ctx context.Context, program Session, cases counterexample.Cases) bool {
	program.Close()
	first := counterexample.Send(ctx, program, cases.Requests())
	program.Close()
	second := counterexample.Send(ctx, program, first.Requests())

	for i, again := range second {
		if !group.Same(first[i].Got, again.Got) {
			return true
		}
	}
	return false
}

// isShuffled reports whether a random order of members or topics could explain the answer. Such an
// order changes who owns a partition, but not how many owners the partition has.
func isShuffled(c *counterexample.Case) bool {
	return c.IsAnswered() && c.HasExpectedOwnerCounts()
}
