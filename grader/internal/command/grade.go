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

func defineGrade() cli.Command {
	c := &gradeCommand{}
	return cli.Command{
		Name:  "grade",
		Args:  "DIR",
		About: "grade one submission",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader grade starter",
			"grader grade --json result.json solution",
			"grader grade --junit junit.xml --gradescope results.json --disclose mistakes solution",
			`grader grade --scenario "Seven partitions" starter`,
		},
	}
}

// gradeCommand grades one submission.
type gradeCommand struct {
	settings
	outputs
}

func (g *gradeCommand) addFlags(f *pflag.FlagSet) {
	g.settings.addFlags(f)
	g.outputs.addFlags(f)
}

func (g *gradeCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	ctx = class.StopWithClass(ctx)
	course, err := g.prepare()
	if err != nil {
		return err
	}

	progress := cli.NewProgress(std.Err)
	g.Progress = func(step string) { progress.Start(step) }
	g.Preview = func(r *report.Report) {
		progress.Done()
		g.preview(std.Out, r)
		progress = cli.NewProgress(std.Err)
	}
	r, err := grading.Grade(ctx, args[0], course, g.Settings)
	progress.Done()
	if r == nil {
		return err
	}

	// The mark is shown and saved even if something failed.
	if err := errors.Join(err, g.write(std, r)); err != nil {
		return err
	}
	if r.Verdict != report.Pass {
		return cli.ErrWrong
	}
	return nil
}
