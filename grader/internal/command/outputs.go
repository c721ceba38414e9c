package command

import (
	"errors"
	"fmt"
	"io"
	"os"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/report"
)

// outputs are the places that a result is written to.
type outputs struct {
	files    []output
	disclose report.Disclosure
	quiet    bool
	github   bool
	fromMake bool
	all      bool

	previewed bool // the first half of the report is on the terminal
}

// output is a file that a flag names.
type output struct {
	flag, about string
	write       func(io.Writer, *report.Report) error
	path        string // "" if the flag was not given
}

func (o *outputs) addFlags(f *pflag.FlagSet) {
	o.disclose, o.files = report.Full, []output{
		{flag: "json", write: report.WriteJSON,
			about: "write the complete result to this file, whatever --disclose says"},
		{flag: "junit", write: report.WriteJUnit,
			about: "write the result to this file as JUnit XML, for GitLab, Jenkins and others"},
		{flag: "gradescope", write: report.WriteGradescope,
			about: "write the result to this file for a Gradescope autograder (results/results.json)"},
		{flag: "html", write: report.WriteHTML,
			about: "write the result to this file as a single HTML page"},
	}
	for i := range o.files {
		out := &o.files[i]
		f.StringVar(&out.path, out.flag, "", out.about)
	}
	f.BoolVar(&o.quiet, "quiet", false, "print one line instead of the report")
	f.BoolVar(&o.all, "all", false, "show every check, and every mistake in full")
	f.BoolVar(&o.github, "github", os.Getenv("GITHUB_ACTIONS") == "true",
		"print annotations for GitHub Actions and write the summary of the step (default: on there)")
	f.Func("disclose", "the `level` of detail, where others can read it: full, which is the default; mistakes (no questions,\n"+
		"no answers, nothing that the program printed); or counts", o.disclose.Set)
	addMakeFlag(f, &o.fromMake)
}

// addMakeFlag adds the flag with which the Makefile asks for reports that suggest
// make commands.
func addMakeFlag(f *pflag.FlagSet, fromMake *bool) {
	f.BoolVar(fromMake, "make", false, "suggest make commands, not grader commands")
	f.MarkHidden("make")
}

// write writes the result to every output. If one fails, the others are still
// written.
func (o *outputs) write(std cli.Streams, r *report.Report) error {
	shown := r.Disclosed(o.disclose)
	errs := []error{o.show(std.Out, shown)}
	for _, out := range o.files {
		if out.path == "" {
			continue
		}
		content := shown
		if out.flag == "json" {
			content = r
		}
		err := cli.Try(func() error { return report.Save(out.path, out.write, content) })
		if err != nil {
			errs = append(errs, fmt.Errorf("--%s: %w", out.flag, err))
		} else if out.flag == "html" && !o.quiet {
			fmt.Fprintln(std.Out, "See it in your browser:", out.path)
		}
	}
	if o.github {
		errs = append(errs,
			cli.Try(func() error { return report.WriteGitHub(std.Out, shown) }),
			cli.Try(func() error { return appendSummary(shown) }))
	}
	return errors.Join(errs...)
}

// preview prints the first half of a report while the rest is being worked out. If that
// fails, show tries again and returns the error.
func (o *outputs) preview(w io.Writer, r *report.Report) {
	write := func() error { return report.WriteFindings(w, r.Disclosed(o.disclose), o.style(w)) }
	o.previewed = !o.quiet && cli.Try(write) == nil
}

// show prints the report, or what is left of it. If the drawing fails, it still prints the
// mark and the failing case.
func (o *outputs) show(w io.Writer, shown *report.Report) error {
	if o.quiet {
		return report.WriteQuiet(w, shown)
	}

	write := report.WriteTerminal
	if o.previewed {
		write = report.WriteAdvice
	}
	if err := cli.Try(func() error { return write(w, shown, o.style(w)) }); err != nil {
		return errors.Join(err, report.WriteBare(w, shown))
	}
	return nil
}

func (o *outputs) style(w io.Writer) report.Style {
	return report.Style{Style: cli.StyleFor(w), Make: o.fromMake, All: o.all}
}

// appendSummary appends to the summary of a GitHub step. It does nothing if
// there is no such step.
func appendSummary(r *report.Report) error {
	name := os.Getenv("GITHUB_STEP_SUMMARY")
	if name == "" {
		return nil
	}
	f, err := os.OpenFile(name, os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		return fmt.Errorf("the step's summary: %w", err)
	}
	files := os.ExpandEnv("$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_SHA/") // of the commit that is graded
	return errors.Join(report.WriteSummary(f, r, files), f.Close())
}
