package grading

import (
	"context"
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/student"
)

// inRounds asks a program about cooperative-sticky as a group does: again and again,
// until every partition has an owner.
type inRounds struct{ *student.Leader }

// Ask implements group.Leader.
func (l inRounds) Ask(ctx context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	return reference.InRounds{Leader: l.Leader}.Ask(ctx, questions)
}

// askSome asks the questions with those indexes for which include is true, and puts the
// answers into their places.
func askSome(ctx context.Context, l group.Leader, questions []group.Question, answers []group.Answer, include func(int) bool) group.Run {
	var asked []group.Question
	var at []int
	for i, q := range questions {
		if include(i) {
			asked, at = append(asked, q), append(at, i)
		}
	}
	got, run := l.Ask(ctx, asked)
	for i, a := range got {
		answers[at[i]] = a
	}
	return run
}

// dropUnknown replaces the answers about strategies that the program does not know:
// it answers with an error, or as if the request had no strategy.
func (l inRounds) dropUnknown(ctx context.Context, questions []group.Question, answers []group.Answer) {
	byRange, same := slices.Clone(questions), make([]group.Answer, len(questions))
	for i := range byRange {
		byRange[i].Op = group.Assign
	}
	askSome(ctx, l, byRange, same, func(i int) bool { return questions[i].Op.IsStrategy() })
	known := map[group.Op]bool{}
	isLate := func(a group.Answer) bool { return a.HasFault(group.TimedOut) || a.HasFault(group.NotAsked) } // the machine may be slow
	for i, q := range questions {
		isOwn := answers[i].Refusal == "" && !isLate(answers[i]) && !isLate(same[i]) && !group.Same(answers[i], same[i])
		known[q.Op] = known[q.Op] || !q.Op.IsStrategy() || isOwn
	}
	for i, q := range questions {
		if !known[q.Op] {
			answers[i] = group.Answer{Fault: &group.Fault{Kind: group.NotAsked,
				Detail: "your program does not know the strategy " + string(q.Op) + " yet: it answers with an error, or by range"}}
		}
	}
}
