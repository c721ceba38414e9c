package command

import (
	"context"
	"errors"
	"io"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain"
	"muster/grader/internal/report"
)

func defineHint() cli.Command {
	c := &hintCommand{settings: learnerSettings(), write: report.WriteHint}
	return cli.Command{
		Name:  "hint",
		Args:  cli.OwnFolder,
		About: "show your code on the failing case, and work out the answer",
		Flags: func(f *pflag.FlagSet) {
			c.addTestFlags(f)
			c.addSelectionFlags(f)
		},
		Run:      c.run,
		Examples: []string{"grader hint"},
	}
}

func defineReport() cli.Command {
	c := &hintCommand{settings: learnerSettings(), write: inBrowser("")}
	return cli.Command{
		Name:     "report",
		Args:     cli.OwnFolder,
		About:    "open the report in a browser",
		Flags:    c.addTestFlags,
		Run:      c.run,
		Examples: []string{"grader report"},
	}
}

// A view shows a report, or a part of it.
type view = func(io.Writer, *report.Report, report.Style) error

// inBrowser returns a view that saves the report as HTML (see savePage), and opens it in a browser.
func inBrowser(page string) view {
	return func(w io.Writer, r *report.Report, _ report.Style) error {
		address, err := savePage(page, r)
		if err != nil {
			return err
		}
		return cli.ShowPage(w, address)
	}
}

// hintCommand implements hint and report. It grades a submission, and shows more about the
// first problem. Grading is deterministic, so this is the same problem that the grade command has
// just shown.
type hintCommand struct {
	settings
	write view
}

func (h *hintCommand) run(ctx context.Context, std cli.Streams, _ []string) error {
	picked, err := findFolder(std)
	if err != nil {
		return err
	}
	course, err := h.start(std.Invocation)
	if err != nil {
		return err
	}

	h.Tracing = explain.TraceAll
	r, err := h.grade(ctx, std, picked, course)
	if r == nil {
		return err
	}

	saveReplay(r)
	if err := errors.Join(err, h.write(std.Out, r, styleFor(std))); err != nil {
		return err
	}
	if !r.HasRun() {
		return cli.ErrWrong
	}
	return nil
}
