package grading

import (
	"context"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// exampleKind is the kind of a test that a student wrote.
const exampleKind course.Kind = "example"

// exampleTests returns a student's examples as tests of one request each.
func exampleTests(examples scenario.Feature) []*course.Test {
	var tests []*course.Test
	for _, s := range examples.Scenarios {
		request := course.Request{Request: s.Request, Judge: s.Judge}
		tests = append(tests, &course.Test{
			Kind:      exampleKind,
			Name:      s.Name,
			File:      s.File,
			Line:      s.Line,
			Published: &request,
			Requests:  func() []course.Request { return []course.Request{request} },
		})
	}
	return tests
}

// expectsWrongAnswer reports whether a student's example is itself wrong, so that even a correct
// program fails it.
func expectsWrongAnswer(example *course.Test) bool { return example.Catches(reference.Knobs{}) }

// ReviewExamples compares what a student's examples expect with the correct answers, and finds out
// which of the known mistakes the examples would catch.
func ReviewExamples(c *course.Course, examples scenario.Feature) *report.Examples {
	review := &report.Examples{File: examples.File}
	known := costlyMistakes(c)

	var correct []*course.Test
	for _, example := range exampleTests(examples) {
		if !expectsWrongAnswer(example) {
			correct = append(correct, example)
			continue
		}

		if passing := missedBy(known, example); review.Wrong == nil && passing != nil {
			review.Reason = explain.Describe(c, passing[0])
		}
		review.Wrong = append(review.Wrong, report.TestResult{
			Name:    text.EscapeLine(example.Name),
			Place:   text.Place{File: examples.File, Line: example.Line},
			Message: correctAnswer(example.Published.Request),
		})
	}

	missed := missedBy(known, correct...)
	review.Correct = len(correct)
	review.Known = len(known)
	review.Caught = len(known) - len(missed)
	if missed != nil && missed[0].Example != "" {
		review.Missed = explain.Describe(c, missed[0]).Title
		review.Question = missed[0].Example
	}
	return review
}

func correctAnswer(req group.Request) string {
	answer := reference.Leader{}.Answer(req)
	if answer.Assignment != nil {
		return scenario.AssignmentTable(req.Topics, answer.Assignment)
	}
	return explain.DescribeAnswer(answer)
}

// costlyMistakes returns the known mistakes that cost points in a course. Frequent mistakes come
// first. Among those, assignment mistakes precede decoding mistakes, since it is easier to write an
// example as a table than as bytes.
func costlyMistakes(c *course.Course) []mistake.Mistake {
	var aboutGroups, aboutBytes, rare []mistake.Mistake
	for _, m := range mistake.Catalogue() {
		if len(m.Variants) == 0 || !isCaught(c, m.Variants[0]) {
			continue
		}

		switch {
		case m.Example == "":
			rare = append(rare, m)
		case m.Ops[0] == group.Decode:
			aboutBytes = append(aboutBytes, m)
		default:
			aboutGroups = append(aboutGroups, m)
		}
	}
	return slices.Concat(aboutGroups, aboutBytes, rare)
}

// isCaught reports whether the reference with these knobs fails a published request of a rule that
// counts for the score.
func isCaught(c *course.Course, knobs reference.Knobs) bool {
	for rule, test := range c.Tests() {
		if rule.Counts && test.Catches(knobs) {
			return true
		}
	}
	return false
}

// missedBy returns the mistakes that none of the examples catches.
func missedBy(mistakes []mistake.Mistake, examples ...*course.Test) []mistake.Mistake {
	var missed []mistake.Mistake
	for _, m := range mistakes {
		if !slices.ContainsFunc(examples, func(t *course.Test) bool { return t.Catches(m.Variants[0]) }) {
			missed = append(missed, m)
		}
	}
	return missed
}

// runExamples runs the student's own examples as one rule, if the student has written any. The
// results leave out the examples for functions that are not written yet.
func runExamples(ctx context.Context, t explain.Target) ([]report.TestResult, error) {
	if t.Built == nil || !t.Built.HasOwnExamples() {
		return nil, nil
	}
	examples, diagnostics := scenario.ParseExamples(submission.ExamplesFile, t.Built.Examples)
	if len(diagnostics) > 0 {
		file := &course.Test{Kind: exampleKind, File: submission.ExamplesFile, Line: max(1, diagnostics[0].Line)}
		return []report.TestResult{notRun(file, text.Escape(diagnostics[0].Problem))}, nil
	}

	leader := t.Start(t.Limits)
	defer leader.Close()
	result, err := runRule(ctx, &course.Rule{Tests: exampleTests(examples)}, leader, t.Limits.Rule, Final)
	if err != nil {
		return nil, err
	}

	var tests []report.TestResult
	for _, test := range result.tests {
		switch {
		case test.status == report.NotRun:
			tests = append(tests, notRun(test.Test, "your program crashed or timed out in an earlier example"))
		case isPlaceholder(test.answers[0].Answer):
		case expectsWrongAnswer(test.Test):
			tests = append(tests, notRun(test.Test, "this example expects a wrong answer"))
		default:
			tests = append(tests, test.exampleTest())
		}
	}
	return tests, nil
}

func notRun(example *course.Test, reason string) report.TestResult {
	return (&testResult{Test: example, status: report.NotRun, reasons: []string{reason}}).exampleTest()
}

func (t *testResult) exampleTest() report.TestResult {
	test := t.reportTest()
	test.Optional = true // The student's own examples do not count for the score.
	return test
}
