package command

import (
	"context"
	"errors"
	"fmt"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/cli"
	"muster/grader/internal/explain"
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
		if err := g.trust.secure(&g.Limits); err != nil {
			return nil, err
		}
		g.SourceOnly = !g.trust.allowsScripts
	}

	r, err := g.grade(ctx, std, path, course)
	if r == nil {
		return nil, err
	}
	return r, errors.Join(err, g.write(std, r)) // the score is shown and saved even if something failed
}

// grade grades a submission as the outputs need it. The report is nil only if there is an error.
func (g *gradeCommand) grade(
	ctx context.Context, std cli.Streams, path string, c grading.Loader,
) (*report.Report, error) {
	if g.needsScore() {
		g.Mode = grading.Final
	}
	switch {
	case g.needsScore(), g.all:
		g.Tracing = explain.TraceAll
	case !g.quiet, g.page() != "":
		g.Tracing = explain.TraceSymptoms
	}

	progress := cli.NewProgress(std.Err)
	defer progress.Done()
	g.Progress = progress.Start
	return grading.Grade(ctx, path, c, g.Settings)
}
