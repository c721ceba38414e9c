package grading

import (
	"context"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
)

// overfitted returns the ops for which a program that passes every public scenario fails most plain
// random requests. Unless a known mistake explains that, the program may look up the published
// answers in a table. The result changes no score; it only tells the instructor where to look.
func (a *attempt) overfitted(
	ctx context.Context, results []*levelResult, problems []explain.Problem,
) []report.Overfit {
	const sampleSize = 50

	hasScenario, failsRandom := map[group.Op]bool{}, map[group.Op]bool{}
	for rule := range visible(results) {
		for _, test := range rule.tests {
			switch {
			case !rule.Counts:
			case test.Kind == course.Generated:
				failsRandom[test.Op] = failsRandom[test.Op] || test.failed()
			case !test.passed():
				return nil
			default:
				hasScenario[test.Op] = true
			}
		}
	}

	isExplained := map[group.Op]bool{}
	for _, p := range problems {
		if slices.Contains(mistake.IDs().Catchable, p.ID) && p.Case != nil {
			isExplained[p.Case.Origin.Request.Op] = true
			isExplained[group.Lead] = true // which is decoding and assigning
		}
	}

	var found []report.Overfit
	for _, op := range group.Ops {
		if isExplained[op] || !hasScenario[op] || !failsRandom[op] {
			continue
		}

		wrong := a.countWrong(ctx, generate.Draw(op, a.course.Seed, sampleSize))
		if 2*wrong > sampleSize {
			found = append(found, report.Overfit{Op: op, Wrong: wrong, Of: sampleSize})
		}
	}
	return found
}

// countWrong returns how many of the requests get a wrong answer. It stops at the first timeout.
func (a *attempt) countWrong(ctx context.Context, requests []group.Request) int {
	leader := a.target.Start(a.Limits)
	defer leader.Close()

	wrong := 0
	for _, req := range requests {
		answer, err := reference.InRounds{Leader: leader}.Send(ctx, req)
		if err != nil || answer.HasFault(group.TimedOut) {
			break
		}
		if reference.Judge(req, answer) != nil {
			wrong++
		}
	}
	return wrong
}
