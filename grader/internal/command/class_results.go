package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/cli"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// classResults are the flags that say where the results of a class go.
type classResults struct {
	out       string
	gradebook gradebook.Options

	lower, overwrite, fresh bool

	questioner cli.Questioner

	store *class.Store

	// takenOver has the flags that this run has taken from the store, as a user would type them.
	takenOver []string
}

const (
	outFlag, defaultOut = "out", "results"
	gradebookFlag       = "gradebook"

	freshUsage = "allow another seed, and remove the results on other terms that the export lacks"
)

func (c *classResults) addFlags(f *pflag.FlagSet) {
	f.StringVar(&c.out, outFlag, defaultOut, "write the results to this `folder`, which remembers how they are graded")

	g := &c.gradebook
	f.StringVar(&g.File, gradebookFlag, "", "fill in a copy of this CSV `file` from your platform")
	f.StringVar(&g.ID, class.IDFlag, "", "the gradebook's `column` with the students' ids, if Muster does not find it")
	f.StringVar(&g.Grade, class.GradeFlag, "", "the gradebook's `column` for the points, if Muster does not find it")
	f.Float64Var(&g.Maximum, class.MaxFlag, 0,
		"how many `points` the assignment is worth, if the gradebook does not say")
	f.BoolVar(&c.lower, "lower", false, "in a regrade, also lower scores that Muster has written")
	f.BoolVar(&c.overwrite, "overwrite", false, "also replace your own scores, but no locked or excused cell")
	c.questioner.AddFlag(f, class.Answers)
}

func (c *classResults) permissions() gradebook.Permissions {
	return gradebook.Permissions{
		Lower: c.lower, Overwrite: c.overwrite, Skipped: c.questioner.IsConfirmed(class.ConfirmSkipped),
	}
}

// openGradebook opens the gradebook, or returns nil if none was named. That completes what the run takes
// over from the store, so it then prints those flags.
func (c *classResults) openGradebook(w io.Writer, r export.Roster, e gradebook.Earlier) (*gradebook.Book, error) {
	if c.gradebook == (gradebook.Options{}) && c.permissions() == (gradebook.Permissions{}) {
		printTakenOver(w, c.out, c.takenOver)
		return nil, nil
	}
	if c.gradebook.File == "" {
		return nil, errors.New("--id, --grade, --max, --lower, --overwrite and --confirm skipped need --gradebook FILE")
	}
	if maximum := c.gradebook.Maximum; maximum < 0 || math.IsNaN(maximum) || math.IsInf(maximum, 0) {
		return nil, errors.New("--max must be a positive number")
	}
	if c.store.Replaces(c.gradebook.File) {
		return nil, fmt.Errorf("this run would replace %s: download the gradebook into another folder than %s",
			c.gradebook.File, c.out)
	}

	book, err := gradebook.Open(c.gradebook, r, e)
	if err != nil {
		return nil, err
	}
	printTakenOver(w, c.out, slices.Concat(book.TakenOver, c.takenOver))
	return book, nil
}

func printTakenOver(w io.Writer, dir string, flags []string) {
	if flags != nil {
		text.WriteLine(w, text.EscapeLine(fmt.Sprintf("Taken over from %s: %s", dir, strings.Join(flags, " "))))
	}
}

// admit lets a run into the store, and prints the terms that it changes.
func (c *classResults) admit(w io.Writer, m class.Manifest, book *gradebook.Book) (*class.Run, error) {
	run, err := c.store.Admit(m, book, c.fresh)
	if err == nil && run.Changes != nil {
		fmt.Fprint(w, "The terms have changed for everybody:\n", class.ListChanges(run.Changes))
	}
	return run, err
}

// publish asks the questions of a run that has its records, and then writes and prints its results. A wrong
// or unusable submission is not an error, but publish does return an error if a failure of the grader has
// left a submission without a score. protections are flags for the commands that the summary suggests.
func (c *classResults) publish(ctx context.Context, std cli.Streams, run *class.Run, protections []string) error {
	plan, err := c.confirmedPlan(ctx, std, run)
	if err != nil {
		return err
	}

	writing := cli.NewProgress(std.Err)
	writing.Start("writing the results")
	result, err := plan.Publish(func(upload string) string {
		return c.appealCommand(std.Invocation, protections, run.Manifest.Export, upload)
	})
	writing.Done()
	if err != nil {
		return err
	}

	if run.Removed != nil {
		text.WriteParagraphs(std.Out, "Removed, since the export lacks them: "+strings.Join(run.Removed, ", "))
	}
	write := summary.WriteTerminal
	if run.Manifest.Shard != class.Whole {
		write = summary.WriteShard
	}
	if err := write(std.Out, result, c.out); err != nil {
		return err
	}

	for _, e := range result.Submissions {
		if e.Verdict == report.NotGraded && e.GraderError != "" && !e.IsAbsent && !e.HasLeft {
			return errors.New(`fix what is listed under "Not graded", and grade again`)
		}
	}
	return nil
}

// confirmedPlan returns a plan whose questions were answered before it was made. So it has what the instructor
// has corrected while a question was waiting.
func (c *classResults) confirmedPlan(ctx context.Context, std cli.Streams, run *class.Run) (*class.Plan, error) {
	isOpen := func(q cli.Question) bool { return !c.questioner.IsConfirmed(q.Name) }
	for {
		plan, err := run.Plan(c.permissions())
		if err != nil || !slices.ContainsFunc(plan.Questions(), isOpen) {
			return plan, err
		}
		if err := c.questioner.Ask(ctx, std, plan.Questions()); err != nil {
			return nil, err
		}
	}
}

// appealCommand returns the command that shows the failing cases of an upload.
func (c *classResults) appealCommand(in text.Invocation, protections []string, exportPath, upload string) string {
	args := append(slices.Clone(protections), "--"+outFlag, c.out)
	if strings.HasPrefix(exportPath, "-") || strings.HasPrefix(upload, "-") {
		args = append(args, "--")
	}

	words := []string{cmp.Or(in.Grader, "grader"), "appeal"}
	for _, arg := range append(args, exportPath, upload) {
		words = append(words, text.QuoteArgument(arg))
	}
	return text.EscapeLine(strings.Join(words, " "))
}
