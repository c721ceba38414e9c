package grading

import (
	"cmp"
	"context"
	"path/filepath"
	"slices"
	"time"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// ReadExamples reads the scenarios that a student wrote. Unlike those of a course,
// they may expect wrong answers.
func ReadExamples(name string, content []byte) (scenario.Suite, []scenario.Fault) {
	feature, faults := scenario.ParseExamples(name, content)
	return scenario.Suite{Scenarios: feature.Scenarios}, faults
}

// ReviewExamples compares what a student's examples expect with the right answers,
// and finds out which mistakes of the course they catch.
func (c Course) ReviewExamples(file string, examples scenario.Suite) *report.Examples {
	out := &report.Examples{File: file}
	var right []scenario.Scenario
	for _, s := range examples.Scenarios {
		answer := reference.Leader{}.Answer(s.Question)
		if s.Problems(answer) == nil {
			right = append(right, s)
			continue
		}
		wrong := report.Check{Name: text.EscapeLine(s.Name), Line: s.Line, Message: describeAnswer(answer)}
		if answer.Assignment != nil {
			wrong.Message = scenario.AssignmentTable(s.Question.Topics, answer.Assignment)
		}
		out.Wrong = append(out.Wrong, wrong)
		if _, passing := c.missedBy(s); len(out.Wrong) == 1 && len(passing) > 0 {
			out.Reason = DescribeMistake(passing[0])
		}
	}
	known, missed := c.missedBy(right...)
	out.Right, out.Known, out.Caught = len(right), known, known-len(missed)
	for _, next := range nextExamples {
		if len(missed) > 0 && next.id == missed[0].ID {
			out.Missed, out.Question = missed[0].Title, next.question
		}
	}
	return out
}

// missedBy returns the number of mistakes that the course knows, and those with which
// a program passes all of the examples. Frequent mistakes come first.
func (c Course) missedBy(examples ...scenario.Scenario) (known int, missed []mistake.Mistake) {
	for _, m := range mistake.Catalogue() {
		if len(m.Variants) == 0 || m.Op().IsStrategy() || slices.Contains(c.scope.ignored, m.Variants[0]) {
			continue
		}
		known++
		if !isCaught(reference.Leader{Knobs: m.Variants[0]}, examples) {
			missed = append(missed, m)
		}
	}
	place := func(m mistake.Mistake) uint { // a mistake that is not in the list gets the highest
		return uint(slices.IndexFunc(nextExamples, func(next nextExample) bool { return next.id == m.ID }))
	}
	slices.SortStableFunc(missed, func(a, b mistake.Mistake) int { return cmp.Compare(place(a), place(b)) })
	return known, missed
}

// askExamples asks a program the examples in its own folder, if there are any. They
// do not count, so they get a process and limits of their own.
func askExamples(ctx context.Context, dir string, program *student.Program, limits student.Limits) []report.Check {
	if program.Examples == nil {
		return nil
	}
	name := filepath.ToSlash(filepath.Join(dir, student.ExamplesFile))
	suite, faults := ReadExamples(name, program.Examples)
	if len(faults) > 0 {
		return []report.Check{{Kind: "example", File: name, Line: max(1, faults[0].Line), Status: report.NotTried, Message: text.Escape(faults[0].Problem)}}
	}
	limits.Run = min(limits.Run, 10*time.Second)
	l := program.Leader(limits)
	defer l.Close()
	answers, _ := l.Ask(ctx, suite.Questions())
	var checks []report.Check
	for i, s := range suite.Scenarios {
		c := report.Check{Kind: "example", Name: text.EscapeLine(s.Name), File: name, Line: s.Line}
		if s.Problems(reference.Leader{}.Answer(s.Question)) != nil {
			c.Status, c.Message = report.NotTried, "this example expects a wrong answer"
		} else {
			c = verdict(c, s.Question.Op, answers[i], s.Problems(answers[i]), nil)
		}
		if !mistake.IsNotWritten(answers[i]) {
			checks = append(checks, c)
		}
	}
	return checks
}
