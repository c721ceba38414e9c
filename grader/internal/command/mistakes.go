package command

import (
	"context"
	"fmt"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/report"
)

func defineMistakes() cli.Command {
	return cli.Command{
		Name:  "mistakes",
		Args:  "[ID...]",
		About: "list the mistakes that have a name, or explain some of them",
		Run:   runMistakes,
		Examples: []string{
			"grader mistakes",
			"grader mistakes arrival-order",
		},
	}
}

// runMistakes lists the mistakes that have a name, or explains some of them.
func runMistakes(_ context.Context, std cli.Streams, ids []string) error {
	if len(ids) == 0 {
		for _, m := range mistake.Catalogue() {
			fmt.Fprintf(std.Out, "%-31s %s\n", m.ID, m.Title)
		}
		return nil
	}
	for _, id := range ids {
		m, ok := mistake.ByID(id)
		if !ok {
			return fmt.Errorf("there is no mistake %q; grader mistakes lists them", id)
		}

		explained := explain.Describe(m)
		if c := m.Illustration(); c != nil {
			explained.Case = explain.NewCounterexample(c)
		}
		if err := report.WriteMistake(std.Out, explained, cli.StyleFor(std.Out)); err != nil {
			return err
		}
	}
	return nil
}
