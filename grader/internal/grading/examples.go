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
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

// exampleKind is the kind of a check that a student wrote.
const exampleKind course.Kind = "example"

// exampleChecks returns a student's examples as checks that do not count.
func exampleChecks(examples scenario.Feature) []*course.Check {
	var checks []*course.Check
	for _, s := range examples.Scenarios {
		probe := &course.Probe{Question: s.Question, Judge: s.Problems}
		check := &course.Check{Kind: exampleKind, Name: s.Name, File: s.File, Line: s.Line, Probe: probe}
		checks = append(checks, check)
	}
	return checks
}

// expectsWrongAnswer reports whether a right program fails an example.
func expectsWrongAnswer(example *course.Check) bool { return example.Catches(reference.Knobs{}) }

// ReviewExamples compares what a student's examples expect with the right answers, and
// finds out which mistakes of the course they catch.
func ReviewExamples(c *course.Course, examples scenario.Feature) *report.Examples {
	review := &report.Examples{File: examples.File}
	known := costlyMistakes(c)

	var right []*course.Check
	for _, example := range exampleChecks(examples) {
		if !expectsWrongAnswer(example) {
			right = append(right, example)
			continue
		}

		if passing := missedBy(known, example); review.Wrong == nil && passing != nil {
			review.Reason = explain.Describe(passing[0])
		}
		review.Wrong = append(review.Wrong, report.Check{
			Name:    text.EscapeLine(example.Name),
			Line:    example.Line,
			Message: rightAnswer(example.Probe.Question),
		})
	}

	missed := missedBy(known, right...)
	review.Right = len(right)
	review.Known = len(known)
	review.Caught = len(known) - len(missed)
	if missed != nil && missed[0].Example != "" {
		review.Missed = missed[0].Title
		review.Question = missed[0].Example
	}
	return review
}

func rightAnswer(q group.Question) string {
	answer := reference.Leader{}.Answer(q)
	if answer.Assignment != nil {
		return scenario.AssignmentTable(q.Topics, answer.Assignment)
	}
	return explain.DescribeAnswer(answer)
}

// costlyMistakes returns the known mistakes that cost points in a course. The frequent ones
// come first, and among them those about groups, since tables are easier to write than bytes.
func costlyMistakes(c *course.Course) []mistake.Mistake {
	var aboutGroups, aboutBytes, rare []mistake.Mistake
	for _, m := range mistake.Catalogue() {
		if len(m.Variants) == 0 || c.Tolerates(m.Variants[0]) {
			continue
		}

		switch level := c.Teaching(m.Ops[0]); {
		case level == nil || level.Points() == 0:
		case m.Example == "":
			rare = append(rare, m)
		case level.Teaches == group.Decode:
			aboutBytes = append(aboutBytes, m)
		default:
			aboutGroups = append(aboutGroups, m)
		}
	}
	return slices.Concat(aboutGroups, aboutBytes, rare)
}

// missedBy returns the mistakes with which a program passes all of the examples.
func missedBy(mistakes []mistake.Mistake, examples ...*course.Check) []mistake.Mistake {
	var missed []mistake.Mistake
	for _, m := range mistakes {
		if !slices.ContainsFunc(examples, func(c *course.Check) bool { return c.Catches(m.Variants[0]) }) {
			missed = append(missed, m)
		}
	}
	return missed
}

// askExamples asks a program the examples that came with it, if there are any. It leaves
// out those about functions that are not written yet. earlier is a session that has ended.
func askExamples(ctx context.Context, p program, earlier session) []report.Check {
	if p.examples() == nil {
		return nil
	}
	examples, faults := scenario.ParseExamples(student.ExamplesFile, p.examples())
	if len(faults) > 0 {
		file := &course.Check{Kind: exampleKind, File: student.ExamplesFile, Line: max(1, faults[0].Line)}
		unread := checkVerdict{Check: file, status: report.NotTried, reasons: []string{text.Escape(faults[0].Problem)}}
		return []report.Check{unread.reportCheck()}
	}

	var verdicts []*checkVerdict
	for _, example := range exampleChecks(examples) {
		verdict := &checkVerdict{Check: example, status: report.Passed}
		if expectsWrongAnswer(example) {
			verdict.fail(report.NotTried, "this example expects a wrong answer")
		}
		verdicts = append(verdicts, verdict)
	}

	leader := p.start(earlier)
	defer leader.Close()
	askPublished(ctx, leader, verdicts)

	var checks []report.Check
	for _, verdict := range verdicts {
		if !isPlaceholder(verdict.answers[0].Answer) {
			checks = append(checks, verdict.reportCheck())
		}
	}
	return checks
}
