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
			"grader grade --junit junit.xml --disclose mistakes solution",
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
	g.addLineFlags(f)
	g.outputs.addFlags(f)
	g.addCIFlags(f)
}

func (g *gradeCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	ctx, job, err := class.ReceiveJob(ctx)
	if err != nil {
		return err
	}
	course, err := g.startJob(job, args[0])
	if err != nil {
		return err
	}

	g.Trace = g.page() != ""
	r, err := g.grade(ctx, std, args[0], course, func(*report.Report) {})
	if err == nil && r.Verdict != report.Pass {
		return cli.ErrWrong
	}
	return err
}

// grade grades a submission and writes the result, as much of it as possible at once. It
// calls begin before it prints the report. The report is nil only if there is an error.
func (g *gradeCommand) grade(
	ctx context.Context, std cli.Streams, path string, c grading.Loader, begin func(*report.Report),
) (*report.Report, error) {
	progress := cli.NewProgress(std.Err)
	g.previewed = false
	g.StopAtTimeout = !g.needsScore()
	g.Progress = func(step string) { progress.Start(step) }
	g.Preview = func(r *report.Report) {
		progress.Done()
		begin(r)
		g.preview(std.Out, r)
		progress = cli.NewProgress(std.Err)
	}

	r, err := grading.Grade(ctx, path, c, g.Settings)
	progress.Done()
	if r == nil {
		return nil, err
	}

	// The score is shown and saved even if something failed.
	if !g.previewed {
		begin(r)
	}
	return r, errors.Join(err, g.write(std, r))
}
