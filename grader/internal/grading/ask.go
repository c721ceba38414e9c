package grading

import (
	"context"

	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// ask asks the checks of a rule until their verdicts are known: the first wrong answer decides
// that. Bonus checks come last, since a program that hangs is not asked the remaining
// questions of a call.
func (r *ruleVerdict) ask(ctx context.Context, leader group.Leader) group.Run {
	var required, bonus []*checkVerdict
	for _, check := range r.checks {
		check.status = report.Passed // until a probe fails
		if check.Bonus {
			bonus = append(bonus, check)
		} else {
			required = append(required, check)
		}
	}

	for _, checks := range [][]*checkVerdict{required, bonus} {
		askPublished(ctx, leader, checks)
		askUnseen(ctx, leader, checks)
	}

	_, run := leader.Ask(ctx, nil)
	for _, check := range r.checks {
		if check.Conduct && run.Unflushed {
			check.fail(report.Failed, "your answers come only after the input has ended")
		}
		if check.Conduct && run.EarlyExit != "" {
			check.fail(report.Failed, "your program stopped although its input had not ended")
		}
	}
	return run
}

// askPublished asks the published question of each check that has one.
func askPublished(ctx context.Context, leader group.Leader, checks []*checkVerdict) {
	for _, check := range checks {
		if check.Probe != nil {
			check.waiting = []course.Probe{*check.Probe}
		}
	}
	askPortion(ctx, leader, checks, 1)
}

// askUnseen asks the other questions of the checks that have not failed yet. A generated check
// has so many that it could use up the allowance for crashes and hangs, so it is asked alone.
func askUnseen(ctx context.Context, leader group.Leader, checks []*checkVerdict) {
	for _, check := range checks {
		if check.passed() {
			check.waiting = check.Unseen()
		}
		if check.Kind == course.Generated {
			askWhile(ctx, leader, []*checkVerdict{check}, (*checkVerdict).passed)
		}
	}

	askWhile(ctx, leader, checks, (*checkVerdict).passed)
}

// enoughWrongAnswers are all that an explanation needs, and a wrong program can be very slow.
const enoughWrongAnswers = 120

// askForEvidence asks the remaining questions of checks that have failed, until the checks
// together have enough wrong answers. It changes no verdict. A check is left alone once a
// question of it was not asked, because of too many crashes or a hang.
func askForEvidence(ctx context.Context, leader group.Leader, checks []*checkVerdict) {
	isWrong := func(a answer) bool { return a.failed && !a.wasNotAsked() }

	askWhile(ctx, leader, checks, func(c *checkVerdict) bool {
		wrong := 0
		for _, check := range checks {
			wrong += check.count(isWrong)
		}
		return wrong < enoughWrongAnswers && c.count(answer.wasNotAsked) == 0
	})
}

// firstPortion is how many probes of a check are asked before their answers are judged.
const firstPortion = 16

// askWhile asks the waiting probes of each check, in growing portions, while it is open.
func askWhile(ctx context.Context, leader group.Leader, checks []*checkVerdict, isOpen func(*checkVerdict) bool) {
	for portion := firstPortion; ; portion *= 2 {
		var open []*checkVerdict
		for _, check := range checks {
			if len(check.waiting) > 0 && isOpen(check) {
				open = append(open, check)
			}
		}
		if open == nil {
			return
		}
		askPortion(ctx, leader, open, portion)
	}
}

// askPortion asks up to n waiting probes of each check in one call, and records the answers.
func askPortion(ctx context.Context, leader group.Leader, checks []*checkVerdict, n int) {
	var owners []*checkVerdict
	var asked []group.Question
	for _, check := range checks {
		for _, probe := range check.waiting[:min(n, len(check.waiting))] {
			owners = append(owners, check)
			asked = append(asked, probe.Question)
		}
	}

	answers, _ := reference.InRounds{Leader: leader}.Ask(ctx, asked)
	for i, check := range owners {
		check.record(answers[i])
	}
}
