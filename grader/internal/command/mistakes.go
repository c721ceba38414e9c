package command

import (
	"context"
	"fmt"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

func defineMistakes() cli.Command {
	return cli.Command{
		Name:  "mistakes",
		Args:  "[ID...]",
		About: "list or explain the mistakes that Muster knows",
		Run:   runMistakes,
		Examples: []string{
			"grader mistakes",
			"grader mistakes arrival-order",
		},
	}
}

// runMistakes lists the catalogue of known mistakes, or explains the mistakes with the given ids.
func runMistakes(_ context.Context, std cli.Streams, ids []string) error {
	if len(ids) == 0 {
		s := text.NewScreen(cli.StyleFor(std.Out))
		for _, m := range mistake.Catalogue() {
			s.Wrap(fmt.Sprintf("%-31s ", m.ID), m.Title)
		}
		return s.Print(std.Out)
	}

	for _, id := range ids {
		m, ok := mistake.ByID(id)
		if !ok {
			return fmt.Errorf("there is no mistake %q; %s lists them", id, std.Invocation.Command("mistakes"))
		}

		explained := explain.Describe(m)
		if c := m.SmallCase(); c != nil {
			explained.Case = explain.NewDrawing(c)
		}
		if err := report.WriteMistake(std.Out, explained, cli.StyleFor(std.Out)); err != nil {
			return err
		}
	}
	return nil
}
