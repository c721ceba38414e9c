package command

import (
	"errors"
	"fmt"
	"io"
	"math"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/report"
)

// classResults are the flags that say where the results of a class go.
type classResults struct {
	store     class.Store
	gradebook gradebook.Options
}

func (c *classResults) addFlags(f *pflag.FlagSet) {
	f.StringVar(&c.store.Dir, "out", "results", "write the results to this `folder`")

	g := &c.gradebook
	f.StringVar(&g.File, "gradebook", "", "fill in a copy of this CSV `file` from your platform")
	f.StringVar(&g.ID, "id", "", "the gradebook's `column` with the students' ids, if Muster does not find it")
	f.StringVar(&g.Grade, "grade", "", "the gradebook's `column` for the points, if Muster does not find it")
	f.Float64Var(&g.Maximum, "max", 0, "how many `points` the assignment is worth, if the gradebook does not say")
	f.BoolVar(&g.Lower, "lower", false, "in a regrade, also lower scores that Muster has written")
	f.BoolVar(&g.Overwrite, "overwrite", false, "also replace your own scores and EX (excused), but no locked cell")
}

// openGradebook validates the gradebook's flags and opens the file. It returns nil if no gradebook
// was named.
func (c *classResults) openGradebook(roster export.Roster) (*gradebook.Book, error) {
	if c.gradebook == (gradebook.Options{}) {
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
	return gradebook.Open(c.gradebook, roster)
}

// summarize writes and prints the summary of a class. A wrong or unusable submission is not an
// error, but summarize does return an error if a failure of the grader has left a submission
// without a score.
func (c *classResults) summarize(w io.Writer, manifest class.Manifest) error {
	result, err := c.store.Summarize(manifest)
	if err != nil {
		return err
	}

	write := summary.WriteTerminal
	if manifest.Shard != class.Whole {
		write = summary.WriteShard
	}
	if err := write(w, result, c.store.Dir); err != nil {
		return err
	}

	for _, e := range result.Submissions {
		if e.Verdict == report.NotGraded && e.GraderError != "" {
			return errors.New(`fix what is listed under "Not graded", and grade again`)
		}
	}
	return nil
}
