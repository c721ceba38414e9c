package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// checkCommand tells an instructor whether the course is sound: every @mistake tag is
// true, the solution passes every check, bonus checks included, and the starter
// passes none. It lists the mistakes that no scenario catches: they are no mistakes
// in this course.
type checkCommand struct {
	settings
	jsonFile string
}

func (c *checkCommand) addFlags(f *pflag.FlagSet) {
	c.settings.addFlags(f)
	f.StringVar(&c.jsonFile, "json", "", "write which scenario catches which mistake to this file")
}

func (c *checkCommand) run(ctx context.Context, std cli.Streams, _ []string) error {
	course, err := c.prepare()
	if err != nil {
		return err
	}
	coverage := grading.Cover(course.Suite)
	printCoverage(std.Out, coverage)
	sound := len(coverage.Untrue) == 0
	if c.jsonFile != "" {
		if err := report.Save(c.jsonFile, text.WriteJSON, coverage); err != nil {
			return err
		}
	}
	for _, dir := range []string{"solution", "starter"} {
		r, err := grading.Grade(ctx, dir, course, c.Settings)
		if err != nil {
			return err
		}
		sound = printProgram(std.Out, r, dir == "solution") && sound
	}
	if !sound {
		return errors.New("the course is not sound")
	}
	fmt.Fprintf(std.Out, "The course is sound: %d scenarios and %d messages of real clients.\n", len(course.Suite.Scenarios), len(course.Fixtures))
	return nil
}

// printCoverage prints a line for each mistake, and then what needs attention.
func printCoverage(w io.Writer, c grading.Coverage) {
	for _, m := range mistake.Catalogue() {
		if len(m.Variants) == 0 {
			continue
		}
		by := c.By[m.ID]
		example := ""
		if len(by) > 0 {
			example = ", for example " + by[0]
		}
		fmt.Fprintf(w, "%-31s caught by %s%s\n", m.ID, text.Count(len(by), "scenario"), example)
	}
	fmt.Fprintln(w)
	list := func(problem string, names []string) {
		for _, name := range names {
			fmt.Fprintln(w, problem, name)
		}
	}
	list("Not a mistake in this course, since no scenario catches it:", c.Uncaught)
	list("This @mistake tag is not true:", c.Untrue)
	list("This scenario catches no mistake:", c.Idle)
	fmt.Fprintf(w, "%d of %d scenarios only catch what another one catches too.\n", len(c.Redundant), len(c.Scenarios))
}

// printProgram prints whether a program passes every check, or none, and
// reports whether it does.
func printProgram(w io.Writer, r *report.Report, mustPass bool) bool {
	want := "none"
	if mustPass {
		want = "every one"
	}
	if r.Verdict == report.Broken {
		fmt.Fprintf(w, "%s does not build: %s\n", r.Submission, r.Build.Output)
		return false
	}
	unwanted := slices.DeleteFunc(slices.Clone(r.Checks), func(c report.Check) bool { return (c.Status == report.Passed) == mustPass })
	if len(unwanted) == 0 {
		fmt.Fprintf(w, "%s passes %s of its checks, as it must.\n", r.Submission, want)
		return true
	}
	const most = 5
	for _, c := range unwanted[:min(most, len(unwanted))] {
		fmt.Fprintf(w, "%s must pass %s of its checks, but: %s %s (%s:%d) %s\n", r.Submission, want, c.Status, c.Name, c.File, c.Line, c.Message)
	}
	if len(unwanted) > most {
		fmt.Fprintf(w, "The same is true of %d more.", len(unwanted)-most)
		if !mustPass {
			fmt.Fprintf(w, " Did somebody do the exercise in %s? Put the unfinished files back.", r.Submission)
		}
		fmt.Fprintln(w)
	}
	return false
}
