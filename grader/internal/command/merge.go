package command

import (
	"context"

	"muster/grader/internal/class"
	"muster/grader/internal/cli"
)

func defineMerge() cli.Command {
	c := &mergeCommand{}
	return cli.Command{
		Name:  "merge",
		Args:  "DIR...",
		About: "merge the results of runs with --shard",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader merge --out results part-1 part-2",
			"grader merge --gradebook grades.csv part-1 part-2",
		},
	}
}

// mergeCommand joins the results of the shards of a class.
type mergeCommand struct{ classResults }

func (m *mergeCommand) run(_ context.Context, std cli.Streams, dirs []string) error {
	progress := cli.NewProgress(std.Err)
	defer progress.Done()
	progress.Start("merging the shards")

	build, err := cli.Build()
	if err != nil {
		return err
	}
	manifests, err := class.ReadManifests(dirs, build)
	if err != nil {
		return err
	}
	whole := manifests.Whole()
	book, err := m.openGradebook(whole.Roster)
	if err != nil {
		return err
	}

	unlock, err := m.store.Lock()
	if err != nil {
		return err
	}
	defer unlock()
	if err := m.store.Admit(whole, book); err != nil {
		return err
	}
	if err := m.store.Merge(manifests); err != nil {
		return err
	}

	progress.Done()
	return m.summarize(std.Out, whole)
}
