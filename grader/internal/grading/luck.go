package grading

import (
	"context"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// This file keeps a flaky program from earning a rule by luck. A Go program that takes its members from a
// map, for example, has two of them in the correct order seven times out of eight. So it passes a rule with
// few such tests in one run, and fails it in the next. A final grading therefore repeats the rules that a
// flaky program has passed, like a stress test. A correct program has no wrong answer from which the search
// for flakiness could start, so it is sent nothing more.

const (
	// flakinessProbes is how many requests are sent to see whether the answers for one op vary.
	flakinessProbes = 24

	// luckRounds is how often a rule is repeated. With one lucky scenario and its renamed copy, the
	// program above passes all rounds about once in 600,000 gradings.
	luckRounds = 50

	// luckRequests ends the rounds early for a rule with many requests, where luck has less of a chance.
	luckRequests = 4000
)

// ruleOutLuck repeats the rules in the given set that count and pass, if they need code that is flaky.
// A rule gets the result of the first round that fails by the program's own fault.
func (a *attempt) ruleOutLuck(ctx context.Context, levels []*levelResult, rules ruleSet) error {
	for _, op := range group.Ops {
		var failed []*answer
		var passed []*ruleResult
		for _, level := range levels {
			for _, rule := range level.rules {
				failed = append(failed, rule.ownFailures(op)...)
				if rule.Counts && rules.has(rule.Rule) && rule.passed() && rule.needs(op) {
					passed = append(passed, rule)
				}
			}
		}
		if failed == nil || passed == nil {
			continue
		}

		if isFlaky, err := a.isFlaky(ctx, failed); err != nil {
			return err
		} else if !isFlaky {
			continue
		}
		for _, rule := range passed {
			if err := a.repeat(ctx, rule); err != nil {
				return err
			}
		}
	}
	return nil
}

// needs reports whether a test of the rule runs the student's code for op.
func (r *ruleResult) needs(op group.Op) bool {
	return slices.ContainsFunc(r.Tests, func(t *course.Test) bool {
		return t.Op == op || t.Op == group.Lead && op.IsHalfOfLead()
	})
}

// ownFailures returns the rule's failing answers for op that are worth asking for again: those of written
// code that are certainly the program's own, and whose requests are not large.
func (r *ruleResult) ownFailures(op group.Op) []*answer {
	var answers []*answer
	for _, test := range r.tests {
		if test.Op != op || !test.failed() {
			continue
		}
		last := test.lastAnswer()
		if !last.isDoubtful() && !isPlaceholder(last.Answer) && !counterexample.IsLarge(last.request) {
			answers = append(answers, last)
		}
	}
	return answers
}

// isFlaky reports whether the program's answers vary, as seen on some requests that have failed.
func (a *attempt) isFlaky(ctx context.Context, failed []*answer) (bool, error) {
	probes := probesFrom(failed)
	first, err := a.askAgain(ctx, probes)
	if err != nil || slices.EqualFunc(first, probes[:len(first)], isSameAnswer) {
		return false, err
	}

	// A program that keeps state differs from its earlier answers too. But then two new processes agree.
	second, err := a.askAgain(ctx, probes)
	return !slices.EqualFunc(first, second, isSameAnswer), err
}

// probesFrom returns flakinessProbes of the failed answers, spread evenly and repeated if there are too
// few. A crash ends its process, so crashes serve only if there is nothing else.
func probesFrom(failed []*answer) []*answer {
	if answered := slices.DeleteFunc(slices.Clone(failed), (*answer).IsLost); len(answered) > 0 {
		failed = answered
	}

	var probes []*answer
	for i := range flakinessProbes {
		probes = append(probes, failed[i*len(failed)/flakinessProbes])
	}
	return probes
}

// askAgain sends the requests of some answers to a new process, and returns its answers. It stops
// early after a timeout or a few crashes, which are slow.
func (a *attempt) askAgain(ctx context.Context, earlier []*answer) ([]*answer, error) {
	const maxProcesses = 4

	leader := a.target.Start(a.Limits)
	defer leader.Close()

	var answers []*answer
	ended := 0
	for _, e := range earlier {
		got, err := reference.InRounds{Leader: leader}.Send(ctx, e.request)
		if err != nil {
			return nil, err
		}
		answers = append(answers, &answer{Answer: got, request: e.request})

		if got.IsLost() {
			ended++
		}
		if ended == maxProcesses || got.HasFault(group.TimedOut) {
			break
		}
	}
	return answers, nil
}

// isSameAnswer reports whether two answers mean the same. All faults count as one answer.
func isSameAnswer(a, b *answer) bool {
	return a.Fault != nil && b.Fault != nil || group.Same(a.Answer, b.Answer)
}

// repeat runs a rule that has passed for up to luckRounds more rounds. All rounds together get about the
// time of one rule.
func (a *attempt) repeat(ctx context.Context, rule *ruleResult) error {
	leader := a.target.Start(a.Limits)
	defer leader.Close()

	requests := 0
	for _, test := range rule.tests {
		requests += test.sent
	}

	left := a.Limits.Rule
	for round := 0; round < luckRounds && round*requests < luckRequests && left > 0; round++ {
		again, err := runRule(ctx, rule.Rule, leader, a.Limits.Rule, Final)
		if err != nil {
			return err
		}
		if !again.passed() && again.doubtful() == nil {
			*rule = *again
			return nil
		}
		left -= again.took
	}
	return nil
}
