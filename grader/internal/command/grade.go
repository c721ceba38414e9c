package command

import (
	"context"
	"errors"
	"fmt"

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
	untrusted bool
	trust     trust
}

func (g *gradeCommand) addFlags(f *pflag.FlagSet) {
	g.settings.addFlags(f)
	g.addLineFlags(f)
	g.outputs.addFlags(f)
	g.addCIFlags(f)
	f.BoolVar(&g.untrusted, untrustedFlag, false,
		"as in class: grade only source code, and only where it cannot read the course")
	g.trust.addFlags(f)
}

func (g *gradeCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	r, err := g.gradeJob(ctx, std, args[0])
	switch {
	case r == nil: // a platform must not find the result of an earlier run
		return errors.Join(err, g.saveForPlatforms(report.AfterError(args[0])))
	case err == nil && r.Verdict != report.Pass:
		return cli.ErrWrong
	}
	return err
}

func (g *gradeCommand) gradeJob(ctx context.Context, std cli.Streams, path string) (*report.Report, error) {
	if g.trust != (trust{}) && !g.untrusted {
		return nil, fmt.Errorf("--%s and --%s need --%s", scriptsFlag, unsafeFlag, untrustedFlag)
	}

	ctx, job, err := class.ReceiveJob(ctx)
	if err != nil {
		return nil, err
	}
	course, err := g.startJob(job, path)
	if err != nil {
		return nil, err
	}

	if g.untrusted {
		if err := g.trust.secure(g.Limits.Sandbox); err != nil {
			return nil, err
		}
		g.SourceOnly = !g.trust.allowsScripts
	}

	g.Trace = !g.quiet || g.page() != "" || g.needsScore() // else nobody would see it
	return g.grade(ctx, std, path, course, func(*report.Report) {})
}

// grade grades a submission and writes the result, as much of it as possible at once. It
// calls begin before it prints the report. The report is nil only if there is an error.
func (g *gradeCommand) grade(
	ctx context.Context, std cli.Streams, path string, c grading.Loader, begin func(*report.Report),
) (*report.Report, error) {
	progress := cli.NewProgress(std.Err)
	g.previewed = false
	if g.needsScore() {
		g.Mode = grading.Final
	}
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
