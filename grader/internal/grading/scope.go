package grading

import (
	"context"
	"slices"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// scope is what a course is about. An instructor who deletes a feature file takes a
// rule out of it; a folder is a whole level. Then no other question may depend on
// that rule either.
type scope struct {
	ops     []group.Op
	ignored []reference.Knobs // mistakes that no scenario catches
}

// scopeOf finds out which mistakes the scenarios catch. Small scenarios are tried
// first, because they take the least time.
func scopeOf(suite scenario.Suite) scope {
	var s scope
	for _, q := range suite.Questions() {
		if !slices.Contains(s.ops, q.Op) {
			s.ops = append(s.ops, q.Op)
		}
	}
	bySize := slices.SortedStableFunc(slices.Values(suite.Scenarios), func(a, b scenario.Scenario) int {
		return len(a.Question.Members) - len(b.Question.Members)
	})
	for _, m := range mistake.Catalogue() {
		if m.Op().IsStrategy() && !slices.Contains(s.ops, m.Op()) {
			continue
		}
		for _, k := range m.Variants {
			if !isCaught(reference.Leader{Knobs: k}, bySize) {
				s.ignored = append(s.ignored, k)
			}
		}
	}
	return s
}

// isCaught reports whether a program answers one of the scenarios wrong.
func isCaught(program reference.Leader, scenarios []scenario.Scenario) bool {
	return slices.ContainsFunc(scenarios, func(s scenario.Scenario) bool { return s.Problems(program.Answer(s.Question)) != nil })
}

// includes reports whether the course says what the answer to a question is.
func (s scope) includes(q group.Question) bool {
	if !slices.Contains(s.ops, q.Op) {
		return false
	}
	if len(s.ignored) == 0 { // the usual case, in which nothing has to be worked out
		return true
	}
	right := reference.Leader{}.Answer(q)
	return !slices.ContainsFunc(s.ignored, func(k reference.Knobs) bool { return !group.Same(right, reference.Leader{Knobs: k}.Answer(q)) })
}

// inScope asks a program only what the course is about. It answers all other
// questions itself, and right.
type inScope struct {
	mistake.Subject
	scope scope
}

// Ask implements group.Leader.
func (l inScope) Ask(ctx context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	answers := make([]group.Answer, len(questions))
	run := askSome(ctx, l.Subject, questions, answers, func(i int) bool {
		if l.scope.includes(questions[i]) {
			return true
		}
		answers[i] = reference.Leader{}.Answer(questions[i])
		return false
	})
	return answers, run
}
