package command

import (
	"context"
	"fmt"

	"muster/grader/internal/cli"
	"muster/grader/internal/course/scenario"
)

func defineSteps() cli.Command {
	return cli.Command{
		Name:  "steps",
		About: "list the Gherkin steps for scenarios",
		Run:   runSteps,
		Examples: []string{
			"grader steps",
		},
	}
}

// runSteps prints an example of every step that a scenario can use.
func runSteps(_ context.Context, std cli.Streams, _ []string) error {
	for _, s := range scenario.Steps() {
		fmt.Fprintf(std.Out, "%s\n\n", s.Example)
	}
	fmt.Fprintln(std.Out, scenario.WrongAnswerHelp)
	return nil
}
