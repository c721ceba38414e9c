package mistake

import (
	"context"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// A metamorphicTest finds a mistake by comparing a program with itself.
//
// Metamorphic testing needs no expected answer. It sends a base request and a changed one, and checks
// a relation between the two answers. That helps when a program has several bugs, so that no single
// hypothesis reproduces its answers. Here each relation describes a mistake instead of correct
// behaviour. For example, c1 joins before c2 in one request, and after it in the other. If whoever
// joins first gets the same partitions both times, the program uses the order of arrival. That
// conclusion holds even if the program also computes its ranges incorrectly.
type metamorphicTest struct {
	id string // id identifies the mistake that the test detects.

	// relations are alternative ways to detect the mistake. It is enough that one of them holds.
	relations []relation

	// affects reports whether the mistake could have caused the wrong answer in a case. Wrong answers
	// that no detected mistake affects are left to other techniques.
	affects predicate

	// refutes reports whether an answer proves that the program does not make the mistake. It may be nil.
	refutes predicate

	// describe returns a sentence for the student that contrasts the two answers. It may be nil.
	describe func(base, changed *counterexample.Case) string
}

// A relation is a list of comparisons that must all hold. The student sees the first comparison;
// the others rule out chance and other causes.
type relation []comparison

// A comparison is a pair of requests that differ in one respect, and a condition on their answers.
type comparison struct {
	base, changed group.Request
	holds         outcome
}

// An outcome reports whether a pair of answers exhibits the mistake.
type outcome func(base, changed *counterexample.Case) bool

// metamorphicTestsFor returns the metamorphic tests that make sense for an op.
func metamorphicTestsFor(op group.Op) []metamorphicTest {
	if op == group.Decode {
		return decoderMetamorphicTests()
	}
	return slices.DeleteFunc(assignorMetamorphicTests(), func(test metamorphicTest) bool {
		return !slices.Contains(Named(test.id).Ops, op)
	})
}

// runMetamorphicTests returns a finding for each metamorphic test that detects its mistake. It runs
// only the tests whose mistake could explain a wrong answer that no known finding explains.
func runMetamorphicTests(
	ctx context.Context,
	program group.Leader,
	op group.Op,
	all counterexample.Cases,
	known ...Finding,
) []Finding {
	// A decoder that has never read a name has no correct answer to begin a comparison with. It is also
	// too early to speak of invalid bytes.
	if op == group.Decode && !slices.ContainsFunc(all, readsNames) {
		return nil
	}
	wrong := unexplained(all, known)

	var findings []Finding
	for _, test := range metamorphicTestsFor(op) {
		if !slices.ContainsFunc(wrong, test.affects) {
			continue
		}
		if test.refutes != nil && slices.ContainsFunc(all, test.refutes) {
			continue
		}
		if shown, detail := test.run(ctx, program, op); shown != nil {
			f := Finding{Mistake: Named(test.id), Shows: test.affects, Case: shown, Detail: detail}
			findings = append(findings, f)
		}
	}

	if op == group.Decode {
		return append(findings, invalidBytesFindings(unexplained(wrong, findings))...)
	}

	// A finding that only says when an assignor fails is a symptom: one bug can cause several such
	// failures. The decoder's tests have comparisons that rule out the other causes.
	for i, f := range findings {
		findings[i].Symptom = f.Symptom || f.OnlyFails
	}
	return findings
}

// run tries each relation until one holds. It returns the wrong answer that proves the mistake, and
// an optional sentence that describes it. If no relation holds, it returns nil.
func (test metamorphicTest) run(
	ctx context.Context,
	program group.Leader,
	op group.Op,
) (shown *counterexample.Case, detail string) {
	// Give up after a few crashes: each costs a new process, and leaves no answer to compare.
	const maxCrashes = 4
	crashed := 0

	for _, r := range test.relations {
		cases, holds := r.check(ctx, program, op)
		crashed += len(cases.WithFault(group.Exited))
		if holds && len(cases[:2].Wrong()) > 0 && isStable(ctx, program, cases) {
			base, changed := cases[0], cases[1]
			if test.describe != nil {
				detail = test.describe(base, changed)
			}
			return counterexample.Cases{changed, base}.Wrong()[0], detail
		}
		if crashed >= maxCrashes || len(cases.WithFault(group.TimedOut)) > 0 {
			break
		}
	}
	return nil, ""
}

// check sends the requests of each comparison until one does not hold, and returns all answers so
// far.
func (r relation) check(
	ctx context.Context,
	program group.Leader,
	op group.Op,
) (cases counterexample.Cases, holds bool) {
	for _, c := range r {
		both := counterexample.Send(ctx, program, []group.Request{asOp(op, c.base), asOp(op, c.changed)})
		cases = append(cases, both...)
		if len(both) < 2 || !c.holds(both[0], both[1]) {
			return cases, false
		}
	}
	return cases, true
}

// beyondChance is how many times a request is repeated to see whether its answer is random. Many
// repetitions are needed, because a loop over a small Go map can have the same order 7 times out of
// 8.
const beyondChance = 40

// isStable resends the first two cases beyondChance times each, and reports whether the answers stay
// the same. If one of the two ended in a fault, such as a crash, only the other is resent. Its
// answers may then vary, as long as none is a fault.
func isStable(ctx context.Context, program group.Leader, cases counterexample.Cases) bool {
	answered := cases[:2].Filter((*counterexample.Case).IsAnswered)

	// Send the requests one at a time, since Send would abandon a long batch on a busy machine.
	for _, c := range answered {
		for range beyondChance {
			again := counterexample.Send(ctx, program, []group.Request{c.First})
			if len(again) == 0 || !again[0].IsAnswered() || len(answered) > 1 && !group.Same(c.Got, again[0].Got) {
				return false
			}
		}
	}
	return true
}

// asOp returns req with its op set to op. For group.Lead, it replaces each member's list of topics by
// an encoded subscription.
func asOp(op group.Op, req group.Request) group.Request {
	req.Op = op
	if op == group.Lead {
		req.Members = slices.Clone(req.Members)
		for i, m := range req.Members {
			req.Members[i] = group.Member{
				ID:       m.ID,
				Metadata: wire.AppendHead(nil, group.Subscription{Topics: m.Topics}),
			}
		}
	}
	return req
}
