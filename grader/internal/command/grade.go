package command

import (
	"context"
	"errors"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/cli"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
)

// gradeCommand grades one submission.
type gradeCommand struct {
	settings
	outputs
}

func (g *gradeCommand) addFlags(f *pflag.FlagSet) {
	g.settings.addFlags(f)
	g.outputs.addFlags(f)
	f.StringVar(&g.Only.Name, "scenario", "", "run only scenarios with this in their name, or the one at this file:line")
	f.StringVar(&g.Only.Tags, "tag", "", "run only scenarios with these tags: @a, ~@a, @a && @b, @a,@b (or)")
}

func (g *gradeCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	ctx = class.StopWithClass(ctx)
	course, err := g.prepare()
	if err != nil {
		return err
	}
	progress := cli.NewProgress(std.Err)
	g.Progress = progress.Start
	r, err := grading.Grade(ctx, args[0], course, g.Settings)
	progress.Done()
	if r == nil {
		return err
	}
	// The result is shown and saved even if something failed.
	if err = errors.Join(err, g.write(std, r)); err != nil {
		return err
	}
	if r.Verdict == report.Pass {
		return nil
	}
	return cli.ErrWrong
}
