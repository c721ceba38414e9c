package command

import (
	"context"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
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
		},
	}
}

// mergeCommand joins the results of the parts of a class.
type mergeCommand struct {
	out       string
	gradebook class.Gradebook
}

func (m *mergeCommand) addFlags(f *pflag.FlagSet) {
	f.StringVar(&m.out, "out", "results", "write the joined results to this folder")
	addGradebookFlags(f, &m.gradebook)
}

func (m *mergeCommand) run(_ context.Context, std cli.Streams, parts []string) error {
	if err := m.gradebook.Check(); err != nil {
		return err
	}
	summary, err := class.Store{Dir: m.out}.Merge(parts)
	if err != nil {
		return err
	}
	return finishClass(std, summary, m.out, m.gradebook)
}
