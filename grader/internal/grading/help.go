package grading

import (
	"cmp"
	"context"
	"errors"
	"iter"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/panics"
	"muster/grader/internal/report"
)

// help is everything in a report that is not the score.
type help struct {
	problems []explain.Problem
	examples []report.TestResult

	// cases is set instead of problems when the user has selected only some of the tests.
	cases drawings
}

// drawings maps tests to the cases that are shown for them.
type drawings map[*testResult]drawing

// A drawing is a counterexample that is laid out for display, and the program's trace on it, if any.
type drawing struct {
	*explain.Drawing
	trace *trace.Trace
}

// explain uses the results of the visible rules to work out what the student should do next.
func (a *attempt) explain(ctx context.Context, results []*levelResult) (h help, err error) {
	a.progress("looking for mistakes in")

	if a.course.NotRun > 0 {
		err = panics.Try(func() error {
			h.cases = a.drawCases(ctx, results)
			return nil
		})
		return h, err
	}

	err = panics.Try(func() (err error) {
		h.examples, err = runExamples(ctx, a.target)
		return err
	})

	problems, problemsErr := explain.Problems(ctx, a.target, a.failingParts(results), a.Tracing)
	h.problems = problems

	traceErr := panics.Try(func() error {
		a.traceLostLevel(ctx, results, problems)
		return nil
	})
	return h, errors.Join(err, problemsErr, traceErr)
}

// traceLostLevel adds a trace to the problem that has cost a whole level in a final result, even if another
// problem comes before it. The instructor may give points for that program, and must read it first.
func (a *attempt) traceLostLevel(ctx context.Context, results []*levelResult, problems []explain.Problem) {
	if a.Mode != Final || a.Tracing != explain.TraceAll || a.target.Built == nil {
		return
	}

	hasPoints := map[string]bool{}
	for rule, level := range visible(results) {
		hasPoints[level.ID] = hasPoints[level.ID] || rule.score().Points > 0
	}

	i := slices.IndexFunc(problems, func(p explain.Problem) bool { return !hasPoints[p.Level] })
	if i > 0 && problems[i].CanBeTraced() { // The first problem has its trace already.
		problems[i].Trace = trace.Run(ctx, a.target.Built, a.target.Limits, problems[i].Case.Origin)
	}
}

// visible returns the rules that are not hidden, each with its level.
func visible(levels []*levelResult) iter.Seq2[*ruleResult, *levelResult] {
	return func(yield func(*ruleResult, *levelResult) bool) {
		for _, level := range levels {
			for _, rule := range level.rules {
				if !rule.Hidden && !yield(rule, level) {
					return
				}
			}
		}
	}
}

// failingParts returns an explain.Part (the student's code for one op) for each op that fails a
// visible rule. If a visible rule that counts has failed, only the rules that count are considered.
// Otherwise failingParts considers only the first level that the student has begun but not
// completed. It leaves out the rules that need the strategy of an earlier level that is not begun.
func (a *attempt) failingParts(results []*levelResult) []explain.Part {
	if !passesVisibleRules(results) {
		return a.partsOf(results, (*ruleResult).counts)
	}

	var unwritten []group.Op
	isWritten := func(r *ruleResult) bool { return !slices.Contains(unwritten, r.Tests[0].Op) }
	for i, level := range results {
		matters := func(r *ruleResult) bool { return isWritten(r) && slices.Contains(level.rules, r) }
		if parts := a.partsOf(results[:i+1], matters); level.isBegun() && parts != nil {
			return parts
		}
		if !level.isBegun() && level.Op().IsStrategy() {
			unwritten = append(unwritten, level.Op())
		}
	}
	return nil
}

func (a *attempt) partsOf(results []*levelResult, matters func(*ruleResult) bool) []explain.Part {
	var parts []explain.Part
	for _, op := range group.Ops {
		if part := a.partOf(results, op, matters); part != nil {
			parts = append(parts, *part)
		}
	}

	for rule := range visible(results) {
		for _, test := range rule.Tests {
			if i := blamedPart(parts, test.Op); test.WrongAnswer != nil && matters(rule) && i >= 0 {
				parts[i].Stated = append(parts[i].Stated, test)
			}
		}
	}
	return parts
}

// blamedPart returns the index of the failing part that a wrong answer to an op must come from, or -1
// if that is not known. A lead request runs both the decoder and the range assignor, so its answer is
// put down to one of them only if the other does not fail.
func blamedPart(parts []explain.Part, op group.Op) int {
	index := func(op group.Op) int {
		return slices.IndexFunc(parts, func(p explain.Part) bool { return p.Op == op })
	}

	decoder, assignor := index(group.Decode), index(group.Assign)
	switch {
	case op != group.Lead, decoder < 0 && assignor < 0:
		return index(op)
	case decoder >= 0 && assignor >= 0:
		return -1
	}
	return max(decoder, assignor)
}

// partOf collects the answers to one op in the visible rules for which matters is true. It returns
// nil if none of these rules has a failed test of the op. It also collects the answers of the other
// rules that pass, since a correct answer refutes a wrong diagnosis.
func (a *attempt) partOf(results []*levelResult, op group.Op, matters func(*ruleResult) bool) *explain.Part {
	fails := func(t *testResult) bool { return t.Op == op && t.failed() }

	var first *levelResult
	for rule, level := range visible(results) {
		if first == nil && matters(rule) && slices.ContainsFunc(rule.tests, fails) {
			first = level
		}
	}
	if first == nil {
		return nil
	}

	part := &explain.Part{Op: op, Course: a.course, IsFinal: a.Mode == Final}
	for rule, level := range visible(results) {
		if !matters(rule) && !rule.passed() {
			continue
		}

		all, failed := rule.cases(op)
		part.Cases = append(part.Cases, all...)
		if len(failed) > 0 {
			part.IsSlow = part.IsSlow || rule.cutShort
			part.Rules = append(part.Rules, explain.FailedRule{
				Level: level.ID, LevelNumber: level.Number, Rule: rule.Name, Failed: failed, Unsent: rule.unsent(op),
				Lesson: cmp.Or(rule.Lesson, explain.Exercise), Mistakes: rule.Mistakes(), Passes: a.ruleTest(rule.Rule),
			})
		}
	}

	if !first.isBegun() || isUnwritten(results, op) {
		if line := a.placeholderLeft(op); !line.IsKnown() {
			part.Task = a.task(op)
		} else if isPlaceholder(part.Rules[0].Failed.Smallest().Got) {
			part.Placeholder = line
		}
	}
	return part
}

// cases returns all of the rule's answers to requests of one op, and separately the answers that
// failed a test.
func (r *ruleResult) cases(op group.Op) (all, failed counterexample.Cases) {
	for _, test := range r.tests {
		if test.Op != op {
			continue
		}
		for _, answer := range test.answers {
			c := counterexample.New(answer.request, answer.Answer)
			c.IsPublished = answer.published
			c.Test = test.Test
			all = append(all, c)
			if answer.failed {
				failed = append(failed, c)
			}
		}
	}
	return all, failed
}

// ruleTest returns a function that runs the rule against a given leader, and reports whether that
// leader passes.
func (a *attempt) ruleTest(rule *course.Rule) func(context.Context, group.Leader) bool {
	return func(ctx context.Context, other group.Leader) bool {
		result, err := runRule(ctx, rule, other, a.Limits.Rule, Final)
		return err == nil && result.passed()
	}
}

// unsent returns the random requests of one op that were not sent because their test had already
// failed. It leaves out large requests, which are slow and explain little.
func (r *ruleResult) unsent(op group.Op) iter.Seq[group.Request] {
	return func(yield func(group.Request) bool) {
		for _, test := range r.tests {
			if test.Kind != course.Random || test.Op != op || test.passed() {
				continue
			}
			for _, request := range test.Requests()[test.sent:] {
				if !counterexample.IsLarge(request.Request) && !yield(request.Request) {
					return
				}
			}
		}
	}
}

// drawCases returns a drawing of the first wrong answer of each visible test. If the user has selected a
// single test and that passes, it draws the first answer. The requests are not shrunk.
func (a *attempt) drawCases(ctx context.Context, results []*levelResult) drawings {
	// Only the first few cases show what the program printed, since capturing that output requires
	// a new process for each case.
	const maxPrinted = 3

	isSingle := a.course.CountTests() == 1
	cases := drawings{}
	for rule := range visible(results) {
		for _, test := range rule.tests {
			var shown *answer
			switch {
			case test.failed():
				shown = test.lastAnswer()
			case isSingle && test.passed():
				shown = &test.answers[0]
			default:
				continue
			}

			c := counterexample.New(shown.request, shown.Answer)
			d := drawing{Drawing: explain.NewDrawing(c)}
			if len(cases) < maxPrinted {
				d.Printed, d.PrintsMore = a.target.Printed(ctx, a.Limits, c.Request)
			}
			if len(cases) == 0 && a.Tracing == explain.TraceAll && a.target.Built != nil && !c.IsTooSlow() {
				d.trace = trace.Run(ctx, a.target.Built, a.Limits, c)
			}
			cases[test] = d
		}
	}
	return cases
}
