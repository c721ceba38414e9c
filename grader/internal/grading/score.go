package grading

import (
	"context"
	"errors"

	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
)

// score turns results into a score. It is a pure function, and the only place that awards points and
// decides between pass and fail.
//
// A rule earns its points if all its tests pass, and none otherwise. A program passes if it
// passes every rule that counts.
func score(levels []*levelResult) report.Scorecard {
	scorecard := report.Scorecard{Verdict: report.Fail}
	for _, level := range levels {
		scored := report.Level{Number: level.Number, ID: level.ID, Title: level.Title, StoppedAt: level.stoppedAt}
		for _, rule := range level.rules {
			row := report.Rule{Number: rule.Number, Name: rule.ShownName(), Score: rule.score(), Hidden: rule.Hidden}
			row.Skipped = level.stoppedAt != "" && !rule.hasRun()
			if !rule.Hidden {
				row.Description, row.File = rule.Description, rule.File
				row.NotRun, row.StoppedBy, row.Limit = rule.count(report.NotRun), rule.stoppedBy, rule.limit
			}
			scored.Rules = append(scored.Rules, row)

			scored.Score = sum(scored.Score, row.Score)
			if rule.Counts {
				scorecard.Score = sum(scorecard.Score, row.Score)
			}
		}

		switch {
		case scored.IsFull():
			scored.State = report.Done
		case level.isBegun(), level.isBegunUnseen(levels):
			scored.State = report.Begun
		default:
			scored.State = report.Untouched
		}
		scorecard.Levels = append(scorecard.Levels, scored)
	}

	if scorecard.IsFull() {
		scorecard.Verdict = report.Pass
	}
	return scorecard
}

// score returns the points of a rule, and counts its tests. A hidden rule counts as one test, since
// a program could leak the hidden requests by failing some tests and passing others.
func (r *ruleResult) score() report.Score {
	s := report.Score{Total: len(r.tests), Of: r.Points}
	if r.Hidden {
		s.Total = 1
	}
	if r.IsPartial {
		s.Of = 0
	}

	if r.passed() {
		s.Passed, s.Points = s.Total, s.Of
	} else if !r.Hidden {
		s.Passed = r.count(report.Passed)
	}
	return s
}

func sum(a, b report.Score) report.Score {
	return report.Score{
		Passed: a.Passed + b.Passed,
		Total:  a.Total + b.Total,
		Points: a.Points + b.Points,
		Of:     a.Of + b.Of,
	}
}

// Score returns the score of an in-process leader, without explaining its failures. The leader must
// be safe for concurrent use.
func Score(ctx context.Context, l group.Leader, c *course.Course) (report.Scorecard, error) {
	a := newInProcess("", l, c)
	a.Mode = Final // In Practice mode, a timeout would end its level.
	results := newResults(c)
	counted, _ := splitLevels(results)

	err := errors.Join(a.runLevels(ctx, counted, visibleRules), a.runLevels(ctx, counted, hiddenRules))
	return score(results), err
}
