package command

import (
	"context"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

func defineGolden() cli.Command {
	c := &goldenCommand{}
	return cli.Command{
		Name:     "golden",
		About:    "write the .golden file of each new or changed fixture",
		Flags:    c.addFlags,
		Run:      c.run,
		Examples: []string{"grader golden"},
	}
}

// goldenCommand describes fixtures for an instructor who has no Go, and so cannot run make golden.
type goldenCommand struct{ sources course.Sources }

func (g *goldenCommand) addFlags(f *pflag.FlagSet) {
	f.StringVar(&g.sources.Golden, goldenFlag, "", "the `folder` of the fixtures (default: golden, beside the course)")
}

func (g *goldenCommand) run(_ context.Context, std cli.Streams, _ []string) error {
	g.sources.Invocation = std.Invocation
	descriptions, err := course.DescribeFixtures(g.sources)
	if err != nil {
		return err
	}

	s := cli.ScreenFor(std.Out)
	for _, d := range descriptions {
		if err := report.SaveBytes(d.File, d.Content); err != nil {
			return err
		}
		s.Indent("", d.Name+":")
		s.Indent("  ", string(d.Content))
		s.Gap()
	}

	if descriptions == nil {
		s.Wrap("", "Every fixture already has its .golden file.")
	} else {
		s.Wrap("", "Wrote "+text.Count(len(descriptions), ".golden file")+". Students must give these answers.")
	}
	return s.Print(std.Out)
}
