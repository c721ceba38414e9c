package command

import (
	"context"
	"fmt"
	"os"
	"path/filepath"

	"muster/grader/internal/cli"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

func defineExample() cli.Command {
	return cli.Command{
		Name:  "example",
		Args:  cli.OwnFolder,
		About: "check your own tests, and suggest the next one",
		Run:   runExample,
		Examples: []string{
			"grader example",
			"grader example starter/examples.feature",
		},
	}
}

// runExample tells a student whether the examples in a file expect the correct
// answers, and which example to write next.
func runExample(_ context.Context, std cli.Streams, _ []string) error {
	picked, err := findFolder(std)
	if err != nil {
		return err
	}
	file := picked.paths[0]
	if info, err := os.Stat(file); err == nil && info.IsDir() {
		file = filepath.ToSlash(filepath.Join(file, submission.ExamplesFile))
	}
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}

	examples, diagnostics := scenario.ParseExamples(file, content)
	if len(diagnostics) > 0 {
		why := diagnostics[0].For(std.Invocation)
		fmt.Fprintf(std.Out, "Your examples cannot be used yet:\n  %s\n", text.Escape(why))
		return cli.ErrWrong
	}

	c, err := grading.LoadCourse(ownSources(std.Invocation))
	if err != nil {
		return err
	}
	review := grading.ReviewExamples(c, examples)
	if c.IsBuiltIn {
		fmt.Fprintf(std.Out, "note: %s\n\n", report.BuiltInNote)
	}
	review.Reason.Lesson = report.LinkFrom(linkRoot(c), review.Reason.Lesson)
	if err := report.WriteExamples(std.Out, review, cli.StyleFor(std.Out)); err != nil {
		return err
	}
	if len(review.Wrong) > 0 {
		return cli.ErrWrong
	}
	return nil
}
