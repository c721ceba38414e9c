package grading

import (
	"context"
	"fmt"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
)

// score turns verdicts into a mark. It is a pure function, and the only one that knows
// about points, or about pass and fail.
//
// A rule whose checks all pass earns its points. Otherwise it earns at most half of them,
// in proportion to the checks that pass, rounded down. A program passes if it loses nothing.
func score(levels []*levelVerdict) report.Mark {
	mark := report.Mark{Verdict: report.Fail}
	for _, level := range levels {
		scored := report.Level{ID: level.ID, Title: level.Title}
		for i, rule := range level.rules {
			line := report.Rule{Score: rule.score(), Bonus: !slices.Contains(level.Required(), rule.Rule)}
			line.Name, line.File = level.shownName(i)
			scored.Rules = append(scored.Rules, line)

			if !line.Bonus {
				scored.Score = sum(scored.Score, line.Score)
			}
			if slices.ContainsFunc(rule.checks, (*checkVerdict).counts) {
				mark.Score = sum(mark.Score, line.Score)
			}
		}

		switch {
		case scored.IsFull():
			scored.State = report.Done
		case level.begun:
			scored.State = report.Begun
		default:
			scored.State = report.Untouched
		}
		mark.Levels = append(mark.Levels, scored)
	}

	if mark.IsFull() {
		mark.Verdict = report.Pass
	}
	return mark
}

func (r *ruleVerdict) score() report.Score {
	required := r.Required()
	s := report.Score{Total: len(required), Points: r.Points, Of: r.Points}
	for _, check := range r.checks {
		if check.passed() && slices.Contains(required, check.Check) {
			s.Passed++
		}
	}

	if !s.IsFull() {
		s.Points = s.Of * course.Points(s.Passed) / course.Points(2*s.Total)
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

// shownName returns what students may know of the name and the file of rule i.
func (l *levelVerdict) shownName(i int) (name, file string) {
	if rule := l.rules[i]; !rule.Hidden {
		return rule.Name, rule.File
	}
	return fmt.Sprintf("Hidden scenarios (rule %d)", i+1), ""
}

// Score returns the mark of a leader that needs no build, without explaining it. The
// leader must be safe for concurrent use.
func Score(ctx context.Context, l group.Leader, c *course.Course) (report.Mark, error) {
	verdicts, err := judge(ctx, inProcess{l}, c)
	return score(verdicts), err
}
