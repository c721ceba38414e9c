package command

import (
	"context"

	"muster/grader/internal/cli"
)

func defineMerge() cli.Command {
	c := &mergeCommand{}
	return cli.Command{
		Name:  "merge",
		Args:  "DIR...",
		About: "join the results of the parts of a class",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader merge --out results part-1 part-2",
			"grader merge --gradebook grades.csv part-1 part-2",
		},
	}
}

// mergeCommand joins the results of the parts of a class.
type mergeCommand struct{ classResults }

func (m *mergeCommand) run(_ context.Context, std cli.Streams, parts []string) error {
	progress := cli.NewProgress(std.Err)
	progress.Start("joining the parts")
	roster, err := m.store.Merge(parts)
	progress.Done()
	if err != nil {
		return err
	}

	book, err := m.openGradebook(roster.Platform)
	if err != nil {
		return err
	}
	return m.summarize(std.Out, roster, book)
}
