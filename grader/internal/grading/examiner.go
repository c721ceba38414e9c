package grading

import (
	"context"

	"muster/grader/internal/course"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// enoughWrongAnswers are all that the explanation of a level needs.
const enoughWrongAnswers = 80

// examiner asks rules of one program, and decides when to stop. Every check is asked until
// its verdict is known: its first wrong answer decides that. Further answers only help to
// explain, and a wrong program can be very slow, so they are asked for only while more are
// wanted.
type examiner struct {
	leader group.Leader
	wanted int // how many more wrong answers the explanation can use
}

// ask asks the checks of a rule. Bonus checks come last: a program that hangs is not
// asked the remaining questions of a call.
func (e *examiner) ask(ctx context.Context, r *ruleVerdict) group.Run {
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
		e.askPublished(ctx, checks)
		e.askUnseen(ctx, checks)
	}

	_, run := e.leader.Ask(ctx, nil)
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
func (e *examiner) askPublished(ctx context.Context, checks []*checkVerdict) {
	for _, check := range checks {
		if check.Probe != nil {
			check.waiting = []course.Probe{*check.Probe}
		}
	}
	e.askWaiting(ctx, checks)
}

// askUnseen asks the other questions of the checks that have not failed yet.
func (e *examiner) askUnseen(ctx context.Context, checks []*checkVerdict) {
	for _, check := range checks {
		if check.passed() {
			check.waiting = check.Unseen()
		}
	}
	e.askWaiting(ctx, checks)
}

// askWaiting asks the probes that are waiting, in growing portions, and records the answers.
func (e *examiner) askWaiting(ctx context.Context, checks []*checkVerdict) {
	const part = 4 // of the wanted answers: several checks contribute, and all answers may be wrong

	for portion := max(1, e.wanted/part); ; portion *= 2 {
		var owners []*checkVerdict
		var asked []group.Question
		for _, check := range checks {
			for _, probe := range e.nextProbes(check, portion) {
				owners = append(owners, check)
				asked = append(asked, probe.Question)
			}
		}
		if asked == nil {
			return
		}

		answers, _ := reference.InRounds{Leader: e.leader}.Ask(ctx, asked)
		for i, check := range owners {
			passes := check.record(answers[i])
			if !passes && !answers[i].HasFault(group.NotAsked) {
				e.wanted--
			}
		}
	}
}

// nextProbes returns up to n of the waiting probes of a check. It returns none if they are
// not needed, or if the program has used up its allowance for crashes and hangs.
func (e *examiner) nextProbes(c *checkVerdict, n int) []course.Probe {
	for _, a := range c.answers {
		if a.failed && e.wanted <= 0 || a.HasFault(group.NotAsked) {
			return nil
		}
	}
	return c.waiting[:min(n, len(c.waiting))]
}
