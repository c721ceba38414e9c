package grading

import (
	"context"
	"strings"

	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
)

// This file tells code that is not written yet from code that is wrong. No score depends on it.

// isBegun reports whether the program has code for a level. It has none if no answer has a result
// and some answer is the starter's placeholder error, or if it ignores the level's strategy.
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

// isPlaceholder reports whether an answer is the error of a function that is not written.
// The exercise makes these words a part of the contract.
func isPlaceholder(a group.Answer) bool {
	return strings.Contains(a.Refusal, "not written yet") || strings.Contains(a.Refusal, "not implemented")
}

// Implements reports whether a program has code for an op, correct or not. It has none if it always
// answers with an error, or if its answers for a strategy are the same as its answers by range. If
// a request cannot be sent, Implements returns true, and the caller's next request meets the same
// error.
func Implements(ctx context.Context, program group.Leader, op group.Op) bool {
	const seed, groups = 1, 30 // enough that range and every other strategy differ on many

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
