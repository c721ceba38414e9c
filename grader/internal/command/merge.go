package command

import (
	"cmp"
	"context"
	"io"

	"github.com/spf13/pflag"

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

func (m *mergeCommand) addFlags(f *pflag.FlagSet) {
	m.classResults.addFlags(f)
	f.BoolVar(&m.fresh, "fresh", false, freshUsage)
}

func (m *mergeCommand) run(ctx context.Context, std cli.Streams, dirs []string) error {
	build, err := cli.Build()
	if err != nil {
		return err
	}

	reading := cli.NewProgress(std.Err)
	reading.Start("reading the shards")
	manifests, err := class.ReadManifests(dirs, build)
	reading.Done()
	if err != nil {
		return err
	}

	if m.store, err = class.Open(m.out); err != nil {
		return err
	}
	defer m.store.Close()
	run, err := m.admitShards(std.Out, manifests)
	if err != nil {
		return err
	}
	if err := run.Merge(manifests); err != nil {
		return err
	}
	return m.publish(ctx, std, run, nil)
}

// admitShards returns the run of the whole class, once the results folder has admitted it.
func (m *mergeCommand) admitShards(w io.Writer, manifests class.Manifests) (*class.Run, error) {
	if err := m.store.CheckAdjustments(manifests); err != nil {
		return nil, err
	}

	whole := manifests.Whole()
	taken, err := m.store.TakeOver(&whole)
	if err != nil {
		return nil, err
	}
	for _, name := range taken {
		m.takenOver = append(m.takenOver, typedFlag(name, whole.Flags[name].Value))
	}

	// If the folder has not filled a gradebook yet, the shards may have checked one.
	earlier := m.store.Earlier(whole.Roster)
	earlier.Options = cmp.Or(earlier.Options, whole.Flags.Gradebook())
	book, err := m.openGradebook(w, whole.Roster, earlier)
	if err != nil {
		return nil, err
	}

	return m.admit(w, whole, book)
}
