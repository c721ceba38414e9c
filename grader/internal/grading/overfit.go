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

	failed := failedKinds(results)
	if len(failed[course.Scenario])+len(failed[course.Fixture]) > 0 {
		return nil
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
		if isExplained[op] || !slices.Contains(failed[course.Generated], op) {
			continue
		}

		wrong := a.countWrong(ctx, generate.Draw(op, a.course.Seed, sampleSize))
		if 2*wrong > sampleSize {
			found = append(found, report.Overfit{Op: op, Wrong: wrong, Of: sampleSize})
		}
	}
	return found
}

// failedKinds returns the op of each visible test that counts and has not passed, by the kind of
// the test.
func failedKinds(results []*levelResult) map[course.Kind][]group.Op {
	failed := map[course.Kind][]group.Op{}
	for rule := range visible(results) {
		for _, test := range rule.tests {
			if rule.Counts && !test.passed() {
				failed[test.Kind] = append(failed[test.Kind], test.Op)
			}
		}
	}
	return failed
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
