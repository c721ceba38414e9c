package command

import (
	"cmp"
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
	fresh     bool

	store *class.Store

	// takenOver has the flags that this run has taken from the store, as a user would type them.
	takenOver []string
}

const (
	outFlag, defaultOut = "out", "results"

	freshUsage = "allow another seed, and remove the results on other terms that the export lacks"
)

func (c *classResults) addFlags(f *pflag.FlagSet) {
	f.StringVar(&c.out, outFlag, defaultOut, "write the results to this `folder`, which remembers how they are graded")

	g := &c.gradebook
	f.StringVar(&g.File, "gradebook", "", "fill in a copy of this CSV `file` from your platform")
	f.StringVar(&g.ID, "id", "", "the gradebook's `column` with the students' ids, if Muster does not find it")
	f.StringVar(&g.Grade, "grade", "", "the gradebook's `column` for the points, if Muster does not find it")
	f.Float64Var(&g.Maximum, "max", 0, "how many `points` the assignment is worth, if the gradebook does not say")
	f.BoolVar(&g.Lower, "lower", false, "in a regrade, also lower scores that Muster has written")
	f.BoolVar(&g.Overwrite, "overwrite", false, "also replace your own scores, but no locked or excused cell")
}

// openGradebook opens the gradebook, or returns nil if none was named. That completes what the run takes
// over from the store, so it then prints those flags.
func (c *classResults) openGradebook(w io.Writer, r export.Roster, e gradebook.Earlier) (*gradebook.Book, error) {
	if c.gradebook == (gradebook.Options{}) {
		printTakenOver(w, c.out, c.takenOver)
		return nil, nil
	}
	if c.gradebook.File == "" {
		return nil, errors.New("--id, --grade, --max, --lower and --overwrite need --gradebook FILE")
	}
	if maximum := c.gradebook.Maximum; maximum < 0 || math.IsNaN(maximum) || math.IsInf(maximum, 0) {
		return nil, errors.New("--max must be a positive number")
	}
	if c.store.Replaces(c.gradebook.File) {
		return nil, fmt.Errorf("the filled gradebook would replace %s: move it, or use --out", c.gradebook.File)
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

// admit lets a run into the store, and prints what that changes.
func (c *classResults) admit(w io.Writer, m *class.Manifest, book *gradebook.Book) error {
	admission, err := c.store.Admit(m, book, c.fresh)
	if err != nil {
		return err
	}

	if admission.Changes != nil {
		fmt.Fprint(w, "The terms have changed for everybody:\n", class.ListChanges(admission.Changes))
	}
	if admission.Removed != nil {
		text.WriteParagraphs(w, "Removed, since the export lacks them: "+strings.Join(admission.Removed, ", "))
	}
	if admission.Backup != "" {
		text.WriteParagraphs(w, "The earlier results, with any edits of yours, are kept in "+admission.Backup)
	}
	return nil
}

// summarize writes and prints the summary of a class. A wrong or unusable submission is not an
// error, but summarize does return an error if a failure of the grader has left a submission
// without a score. protections are flags for the commands that the summary suggests.
func (c *classResults) summarize(std cli.Streams, manifest class.Manifest, protections []string) error {
	result, err := c.store.Summarize(manifest, func(upload string) string {
		args := append(slices.Clone(protections), "--"+outFlag, c.out)
		if strings.HasPrefix(manifest.Export, "-") || strings.HasPrefix(upload, "-") {
			args = append(args, "--")
		}

		words := []string{cmp.Or(std.Invocation.Grader, "grader"), "appeal"}
		for _, arg := range append(args, manifest.Export, upload) {
			words = append(words, text.QuoteArgument(arg))
		}
		return text.EscapeLine(strings.Join(words, " "))
	})
	if err != nil {
		return err
	}

	write := summary.WriteTerminal
	if manifest.Shard != class.Whole {
		write = summary.WriteShard
	}
	if err := write(std.Out, result, c.out); err != nil {
		return err
	}

	for _, e := range result.Submissions {
		if e.Verdict == report.NotGraded && e.GraderError != "" && !e.IsSet {
			return errors.New(`fix what is listed under "Not graded", and grade again`)
		}
	}
	return nil
}
