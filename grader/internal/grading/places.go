package grading

import (
	"context"
	"slices"
	"time"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/line"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
)

// findPlace looks for the line of a Go program that a student should look at. It
// does so for the first op with wrong answers, if none of its mistakes has a name.
// A place is a help and no part of the verdict, so errors are ignored.
func (s Settings) findPlace(ctx context.Context, dir string, d mistake.Diagnosis) (*report.Place, group.Op) {
	const longest = 20 * time.Second // on a busy machine; the search is limited by what it tries
	op, ok := unnamed(d)
	if s.NoPlaces || !ok || op.HasManyAnswers() {
		return nil, ""
	}
	s.report("looking for the line in " + dir)
	ctx, cancel := context.WithTimeout(ctx, longest)
	defer cancel()
	isOther := func(e *evidence.Case) bool { return e.Question.Op != op || e.IsLarge() }
	cases := slices.DeleteFunc(slices.Clone(d.Evidence), isOther)
	p, err := line.Find(ctx, dir, s.Limits, cases)
	if err != nil || p == nil {
		return nil, ""
	}
	isWrong := func(e *evidence.Case) bool { return e.Wrong() && !e.Got.HasFault(group.TimedOut) }
	if p.Fixes == 0 && slices.ContainsFunc(cases, isWrong) {
		return nil, "" // the loop is not all that is wrong, or a consequence of it
	}
	p.Level = levelOf(op)
	return (*report.Place)(p), op
}

// unnamed returns the first op with wrong answers. It returns false if mistakes
// with a name explain all of them.
func unnamed(d mistake.Diagnosis) (group.Op, bool) {
	for _, op := range group.Ops {
		if slices.ContainsFunc(d.Unexplained, func(e *evidence.Case) bool { return e.Question.Op == op }) {
			return op, true
		}
		if i := slices.IndexFunc(d.Findings, func(f mistake.Finding) bool { return f.Op == op }); i >= 0 {
			return op, d.Findings[i].ID == mistake.Crash || d.Findings[i].ID == mistake.NoAnswer
		}
	}
	return "", false
}
