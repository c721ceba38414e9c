package grading

import (
	"context"
	"strings"

	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
)

// This file distinguishes code that is not written yet from code that is wrong. No score depends on
// the distinction.

// isBegun reports whether the student has written code for a level. The level is not begun if the program
// ignores the level's strategy, or if no answer has a result and at least one answer is the
// starter's placeholder error.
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

// isPlaceholder reports whether an answer is the error of a function that is not written yet. The
// exercise specifies these two phrases, so the grader can rely on them.
func isPlaceholder(a group.Answer) bool {
	return strings.Contains(a.Refusal, "not written yet") || strings.Contains(a.Refusal, "not implemented")
}

// Implements reports whether a program has code for an op, correct or not. The program has no such
// code if it always answers with an error, or if it answers requests for another strategy exactly as
// it answers those for range. If a request cannot be sent, Implements returns true, and the caller's
// next request meets the same error.
func Implements(ctx context.Context, program group.Leader, op group.Op) bool {
	// Thirty random groups are enough for every other strategy to differ from range on many.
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
