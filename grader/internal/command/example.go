package command

import (
	"cmp"
	"context"
	"fmt"
	"os"

	"muster/grader/internal/cli"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// runExample tells a student whether the examples in a file expect the right
// answers, and which example to write next.
func runExample(_ context.Context, std cli.Streams, args []string) error {
	file := "starter/examples.feature"
	if len(args) == 1 {
		file = args[0]
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	suite, faults := grading.ReadExamples(file, content)
	if len(faults) > 0 {
		fmt.Fprintf(std.Out, "Your examples cannot be used yet:\n  %s\n", text.Escape(faults[0].Error()))
		return cli.ErrWrong
	}
	course, err := grading.LoadCourse(grading.Sources{})
	if err != nil {
		return err
	}
	examples := course.ReviewExamples(file, suite)
	if len(examples.Wrong) > 0 {
		return cmp.Or(report.WriteExamples(std.Out, examples, report.Style{Style: cli.StyleFor(std.Out)}), cli.ErrWrong)
	}
	return report.WriteExamples(std.Out, examples, report.Style{Style: cli.StyleFor(std.Out)})
}
