package grading

import (
	"context"
	"slices"
	"strings"

	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// This file distinguishes code that is not written yet from code that is wrong. No points depend on
// the distinction.

// isBegun reports whether the student has written code for a level. A level is not begun if it has not
// run, if the program ignores it, or if its answers show only the starter's placeholder. Answers to hidden
// rules do not count, since a program could leak a request by its choice of answer.
func (l *levelResult) isBegun() bool {
	var tests []*testResult
	for rule := range visible([]*levelResult{l}) {
		tests = append(tests, rule.tests...)
	}

	hasRun := slices.ContainsFunc(tests, func(t *testResult) bool { return len(t.answers) > 0 })
	return hasRun && !l.ignored && !showsPlaceholder(tests)
}

// isBegunUnseen is isBegun for a level that has only hidden rules. Such a level is begun if it has run, unless
// the visible rules of the other levels show only the starter's placeholder.
func (l *levelResult) isBegunUnseen(levels []*levelResult) bool {
	var tests []*testResult
	for rule, level := range visible(levels) {
		if level == l {
			return false
		}
		tests = append(tests, rule.tests...)
	}
	return !l.ignored && slices.ContainsFunc(l.rules, (*ruleResult).hasRun) && !showsPlaceholder(tests)
}

// showsPlaceholder reports whether the program has never returned a subscription or an assignment in the
// tests, and has returned the starter's placeholder error at least once.
func showsPlaceholder(tests []*testResult) bool {
	hasPlaceholder := false
	for _, test := range tests {
		for _, a := range test.answers {
			if a.Subscription != nil || a.Assignment != nil {
				return false
			}
			hasPlaceholder = hasPlaceholder || isPlaceholder(a.Answer)
		}
	}
	return hasPlaceholder
}

// isUnwritten reports whether the student's function for op is still the starter's placeholder. Lead
// requests have no such function. One level cannot tell: a level that mixes ops is begun with any of its
// functions, and the one about static members can be untouched although the assignor is written.
func isUnwritten(levels []*levelResult, op group.Op) bool {
	var tests []*testResult
	for rule := range visible(levels) {
		for _, test := range rule.tests {
			if test.Op == op {
				tests = append(tests, test)
			}
		}
	}
	return op != group.Lead && showsPlaceholder(tests)
}

// levelToOffer returns the first untouched level whose code the student has yet to write, and that task. The
// level is nil if there is none. An untouched level of a strategy may have no answers; see runLevel.
func (a *attempt) levelToOffer(r *report.Report, levels []*levelResult) (level *levelResult, task string) {
	for i, level := range levels {
		switch op := level.Op(); {
		case r.Levels[i].State != report.Untouched:
		case op.IsStrategy(), isUnwritten(levels, op):
			return level, a.task(op)
		case a.ignoresInstanceIDs(level):
			return level, "put static members first, sorted by their instance ids"
		}
	}
	return nil, ""
}

// markIgnored marks the optional levels that the student has not begun. A level such as the one
// about static members has no function of its own, so every correct program answers its requests. The
// student has reached it once the program passes one of its tests, or all earlier levels. Even then, it is not
// begun as long as the program ignores instance ids.
func (a *attempt) markIgnored(levels []*levelResult) {
	isNext := true
	for _, level := range levels {
		passesAny, passesAll := false, true
		for rule := range visible([]*levelResult{level}) {
			passesAny = passesAny || rule.count(report.Passed) > 0
			passesAll = passesAll && rule.passed()
		}

		if !level.Counts() && !level.Op().IsStrategy() {
			isReached := isNext || passesAny
			level.ignored = !isReached || a.ignoresInstanceIDs(level)
		}
		isNext = isNext && passesAll
	}
}

// ignoresInstanceIDs reports whether the program fails a level only because it does not look at instance ids:
// it answers as Kafka would without them, and its code never reads one. An attempt that has no effect gives
// the same answers, but needs a diagnosis.
func (a *attempt) ignoresInstanceIDs(level *levelResult) bool {
	fails := false
	for rule := range visible([]*levelResult{level}) {
		for _, test := range rule.tests {
			for _, got := range test.answers {
				if reference.Judge(withoutInstanceIDs(got.request), got.Answer) != nil {
					return false
				}
			}
			fails = fails || test.failed()
		}
	}

	built := a.target.Built
	return fails && (built == nil || !built.Language.ReadsInstanceID(built.OwnFiles()))
}

func withoutInstanceIDs(req group.Request) group.Request {
	req.Members = slices.Clone(req.Members)
	for i := range req.Members {
		req.Members[i].InstanceID = nil
	}
	return req
}

// isPlaceholder reports whether an answer is the error of a function that is not written yet. The
// exercise's contract specifies the words "not written yet" for that error; "not implemented" is
// accepted too.
func isPlaceholder(a group.Answer) bool {
	return strings.Contains(a.Refusal, "not written yet") || strings.Contains(a.Refusal, "not implemented")
}

// Implements reports whether a program has code for an op, correct or not. It returns false if the
// program answers every request with an error. For a strategy other than range, it also returns
// false if the program's answers are the same as its answers for range. If a request cannot be
// sent, Implements returns true, so that the caller runs into the same error on its next request.
func Implements(ctx context.Context, program group.Leader, op group.Op) bool {
	// Among thirty random groups, there are many on which any other strategy differs from range.
	const seed, groups = 1, 30

	for _, req := range generate.Draw(op, seed, groups) {
		answer, err := program.Send(ctx, req)
		switch {
		case answer.Refusal != "", answer.HasCause(group.Missing):
			continue
		case err != nil, answer.IsLost(), !op.IsStrategy():
			return true
		}

		req.Op = group.Assign
		if byRange, _ := program.Send(ctx, req); !group.Same(answer, byRange) {
			return true
		}
	}
	return false
}
