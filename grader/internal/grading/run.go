package grading

import (
	"context"
	"errors"
	"fmt"
	"time"

	"golang.org/x/sync/errgroup"

	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/panics"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// runRule sends the requests of a rule's tests to a leader, and judges each answer. A test ends at
// its first wrong answer. A crash or a timeout ends the whole rule, and the remaining tests are not
// run. limit bounds the total time of all answers.
//
// In Practice mode, the tests after a wrong answer only help to explain that answer, since the
// rule's points are already lost. So these tests share one short timeout. When it expires, the
// remaining tests are marked as not run.
func runRule(
	ctx context.Context, rule *course.Rule, leader group.Leader, limit time.Duration, mode Mode,
) (*ruleResult, error) {
	result := newRuleResult(rule)

	for _, test := range result.tests {
		for _, request := range test.Requests() {
			// InRounds repeats a cooperative request until the group is stable, and sends any other
			// request once.
			answer, err := reference.InRounds{Leader: leader}.Send(ctx, request.Request)
			if errors.Is(err, student.ErrSlow) {
				test.status, result.cutShort = report.NotRun, true
				return result, nil
			} else if err != nil {
				return nil, err
			}
			result.took += answer.Took
			if result.took > limit {
				answer = tooSlow(limit)
			}

			result.record(test, request, answer)
			if answer.IsLost() {
				result.stoppedBy = report.Crash
				if answer.HasFault(group.TimedOut) {
					result.stoppedBy = report.Timeout
				}
				result.limit = runawayLimit(request, answer)
				return result, nil
			}
			if test.status != report.Passed {
				break
			}
		}

		// After the first failure, switch to the short timeout. The switch happens at most once,
		// since Hurried does not return a *student.Leader.
		if program, ok := leader.(*student.Leader); ok && mode == Practice && test.failed() {
			leader = program.Hurried()
		}
	}
	return result, nil
}

// runawayLimit returns the limit that a crashed or late program has reached, if it would probably reach it in
// each further rule too, or else NoLimit. That is not so if it has run out of memory on bytes that it must refuse:
// it has believed a false length, and may pass all rules with valid bytes.
func runawayLimit(request course.Request, answer group.Answer) report.Limit {
	switch {
	case answer.HasFault(group.TimedOut):
		return report.TimeLimit
	case !answer.Fault.OverLimit && !answer.Fault.FullHeap:
		return report.NoLimit
	case !answer.HasCause(group.OutOfMemory):
		return report.FileOrThreadLimit
	case request.AcceptsRefusal():
		return report.NoLimit
	}
	return report.MemoryLimit
}

func tooSlow(limit time.Duration) group.Answer {
	detail := fmt.Sprintf("your answers to the tests of one rule took more than %v together", limit)
	return group.Answer{Fault: &group.Fault{Kind: group.TimedOut, Cause: group.Slow, Detail: detail}}
}

// A ruleSet selects the rules to run.
type ruleSet int

const (
	visibleRules ruleSet = iota
	hiddenRules
)

func (s ruleSet) has(r *course.Rule) bool { return r.Hidden == (s == hiddenRules) }

// runLevel runs the visible or the hidden rules of a level, and stores their results in level.
//
// Starting a program can take longer than a whole rule, so the rules of a level share one process.
// The leader starts a new process only after a crash or a timeout. A wrong answer is never retried,
// even if its cause is state that the program has kept from an earlier rule.
func (a *attempt) runLevel(ctx context.Context, leader group.Leader, level *levelResult, rules ruleSet) error {
	for i, rule := range level.Rules {
		if !rules.has(rule) || level.stoppedAt != "" {
			continue
		}

		result, err := runRule(ctx, rule, leader, a.Limits.Rule, a.Mode)
		if err != nil {
			return err
		}

		level.rules[i] = result
		if a.stopsAt(level, result) {
			level.stoppedAt = rule.Name
		}
	}
	return nil
}

// stopsAt reports whether the result of a rule ends its level. In Practice mode a runaway program
// does, with two exceptions. One is a hidden rule, which could not be shown to the student. The other is
// a rule without points, if the level also has rules with points: those must still run.
func (a *attempt) stopsAt(level *levelResult, result *ruleResult) bool {
	isShown := !result.Hidden && result.Counts == level.Counts()
	return a.Mode == Practice && isShown && result.limit != report.NoLimit
}

// runLevels runs levels concurrently, each with its own process. The first error ends them all.
func (a *attempt) runLevels(ctx context.Context, levels []*levelResult, rules ruleSet) error {
	running, ctx := errgroup.WithContext(ctx)
	var strategies []*levelResult
	for _, level := range levels {
		if level.Op().IsStrategy() && rules == visibleRules {
			strategies = append(strategies, level)
			continue
		}
		running.Go(recovering(func() error {
			leader := a.target.Start(a.Limits)
			defer leader.Close()
			return a.runLevel(ctx, leader, level, rules)
		}))
	}
	if strategies != nil {
		running.Go(recovering(func() error { return a.runStrategies(ctx, strategies) }))
	}
	return running.Wait()
}

// recovering returns a function like f, which returns a panic as an error.
func recovering(f func() error) func() error {
	return func() error { return panics.Try(f) }
}

// splitLevels divides the levels into those with at least one rule that counts, and the rest.
func splitLevels(levels []*levelResult) (counted, optional []*levelResult) {
	for _, level := range levels {
		if level.Counts() {
			counted = append(counted, level)
		} else {
			optional = append(optional, level)
		}
	}
	return counted, optional
}
