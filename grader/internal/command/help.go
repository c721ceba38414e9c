package command

import (
	"context"
	"errors"
	"io"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
)

func defineHint() cli.Command {
	c := &helpCommand{write: report.WriteHint}
	return cli.Command{
		Name:     "hint",
		Args:     "DIR",
		About:    "work out the expected answer to the failing case",
		Flags:    c.addFlags,
		Run:      c.run,
		Examples: []string{"grader hint starter"},
	}
}

func defineTrace() cli.Command {
	c := &helpCommand{write: report.WriteTrace}
	c.Tracing = explain.TraceAll
	return cli.Command{
		Name:     "trace",
		Args:     "DIR",
		About:    "trace your code on the failing case",
		Flags:    c.addFlags,
		Run:      c.run,
		Examples: []string{"grader trace starter"},
	}
}

// helpCommand grades a submission, and shows more about its first problem. Grading is
// deterministic, so that is the problem which the student has just seen.
type helpCommand struct {
	settings
	audience
	write func(io.Writer, *report.Report, report.Style) error
}

func (h *helpCommand) addFlags(f *pflag.FlagSet) {
	h.settings.addFlags(f)
	h.audience.addFlags(f)
}

func (h *helpCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	course, err := h.start(args[0])
	if err != nil {
		return err
	}

	progress := cli.NewProgress(std.Err)
	h.Progress = progress.Start
	r, err := grading.Grade(ctx, args[0], course, h.Settings)
	progress.Done()
	if r == nil {
		return err
	}

	if err := errors.Join(err, h.write(std.Out, r.Disclosed(h.disclose), h.style(std.Out))); err != nil {
		return err
	}
	if !r.HasRun() {
		return cli.ErrWrong
	}
	return nil
}
