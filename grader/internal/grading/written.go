package grading

import (
	"context"
	"strings"

	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
)

// This file distinguishes code that is not written yet from code that is wrong. No points depend on
// the distinction.

// isBegun reports whether the student has written code for a level. A level is not begun if the
// program ignores it. Nor is it begun if the program has never returned a subscription or an
// assignment, and has returned the starter's placeholder error at least once.
func (l *levelResult) isBegun() bool {
	hasRun, hasPlaceholder := false, false
	for _, rule := range l.rules {
		for _, test := range rule.tests {
			for _, a := range test.answers {
				if a.Subscription != nil || a.Assignment != nil {
					return !l.ignored
				}
				hasRun = true
				hasPlaceholder = hasPlaceholder || isPlaceholder(a.Answer)
			}
		}
	}
	return hasRun && !hasPlaceholder && !l.ignored
}

// markIgnored marks the optional levels that the student has not reached. A level such as the one
// about static members has no function of its own, so every correct program answers its requests. The
// student has reached it once the program passes one of its tests, or all earlier levels.
func markIgnored(levels []*levelResult) {
	isNext := true
	for _, level := range levels {
		passesAny, passesAll := false, true
		for rule := range visible([]*levelResult{level}) {
			passesAny = passesAny || rule.count(report.Passed) > 0
			passesAll = passesAll && rule.passed()
		}

		if !isNext && !passesAny && !level.Counts() && !level.Op().IsStrategy() {
			level.ignored = true
		}
		isNext = isNext && passesAll
	}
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
