package command

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/spf13/pflag"
	"golang.org/x/mod/sumdb/dirhash"

	"muster/grader/internal/class"
	"muster/grader/internal/cli"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/text"
)

func defineClass() cli.Command {
	c := &classCommand{}
	return cli.Command{
		Name:  "class",
		Args:  "DIR",
		About: "grade every folder in DIR and sum up the results",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader class submissions",
			"grader class --out results --jobs 4 submissions",
			"grader class --shard 2/5 submissions",
			`grader class --gradebook grades.csv --id Login --grade "Kafka leader" submissions`,
		},
	}
}

// classCommand grades every submission in a folder and sums up the results.
type classCommand struct {
	settings
	gradeFlags *pflag.FlagSet // those of settings, which the grade command has too
	shard      class.Shard
	out        string
	jobs       int
	fresh      bool
	gradebook  class.Gradebook
}

func (c *classCommand) addFlags(f *pflag.FlagSet) {
	c.gradeFlags = pflag.NewFlagSet("grade", pflag.ContinueOnError)
	c.settings.addFlags(c.gradeFlags)
	f.AddFlagSet(c.gradeFlags)
	c.shard = class.Shard{Index: 1, Count: 1}
	f.Func("shard", "grade only part `I/N` of the submissions; grader merge joins the results", c.shard.Set)
	f.StringVar(&c.out, "out", "results", "write the results to this folder")
	f.IntVar(&c.jobs, "jobs", 0, "grade this many submissions at a time (0: one per processor)")
	f.BoolVar(&c.fresh, "fresh", false, "also grade submissions that have not changed since they were graded")
	addGradebookFlags(f, &c.gradebook)
}

func addGradebookFlags(f *pflag.FlagSet, g *class.Gradebook) {
	f.StringVar(&g.File, "gradebook", "", "write the points into this CSV file, which Canvas, Moodle or another platform exported")
	f.StringVar(&g.ID, "id", "", "the column of the gradebook with the ids that the folders are named after")
	f.StringVar(&g.Grade, "grade", "", "the column of the gradebook for the points")
}

// run grades a class. A wrong submission is a result like any other; the exit code
// only says whether all could be graded.
func (c *classCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	all, err := class.Find(args[0], c.out)
	if err != nil {
		return err
	}
	if err := c.gradebook.Check(); err != nil {
		return err
	}
	batch, err := c.newBatch(c.shard.Of(all))
	if err != nil {
		return err
	}
	progress := cli.NewProgress(std.Err)
	progress.Start("grading the first submissions")
	batch.Done = showResults(std.Err, progress, len(batch.Submissions))
	err = batch.Grade(ctx)
	progress.Done()
	if ctx.Err() != nil {
		return errors.New("stopped; run the same command again to grade the other submissions")
	}
	if err != nil {
		return err
	}
	summary, err := batch.Store.Summarize(all) // other parts may have their results in the same folder
	if err != nil {
		return err
	}
	return finishClass(std, summary, c.out, c.gradebook)
}

// newBatch prepares the grading of submissions. It returns an error if the
// settings are wrong, so that each submission does not report it again.
func (c *classCommand) newBatch(submissions []class.Submission) (class.Batch, error) {
	if _, err := c.prepare(); err != nil {
		return class.Batch{}, err
	}
	self, err := os.Executable()
	if err != nil {
		return class.Batch{}, fmt.Errorf("finding the grader itself: %w", err)
	}
	args := []string{"grade", "--quiet", "--github=false"}
	c.gradeFlags.VisitAll(func(f *pflag.Flag) {
		if f.Changed {
			args = append(args, "--"+f.Name+"="+f.Value.String())
		}
	})
	settings, err := c.describe(self, args)
	const slack = 30 * time.Second
	grade := class.Command{Args: append([]string{self}, args...), Timeout: c.Limits.Build + c.Limits.Run + slack}
	return class.Batch{Submissions: submissions, Store: class.Store{Dir: c.out}, GradeOne: grade.Grade,
		Settings: settings, Jobs: c.jobs, Fresh: c.fresh}, err
}

// describe returns everything but the submission that a result depends on: the
// settings, the course, this grader and its Go. Other runtimes are not included.
func (c *classCommand) describe(self string, args []string) (string, error) {
	goVersion, err := student.GoVersion()
	if err != nil {
		return "", err
	}
	binary, err := os.ReadFile(self)
	if err != nil {
		return "", err
	}
	out := fmt.Sprintf("%q %v %q %x", args, c.Limits.Sandbox.Level, goVersion, sha256.Sum256(binary))
	for _, dir := range []string{c.sources.Features, c.sources.Golden} {
		if dir == "" { // built in, so the binary has it
			continue
		}
		if dir, err = filepath.EvalSymlinks(dir); err != nil {
			return "", err
		}
		sum, err := dirhash.HashDir(dir, "", dirhash.DefaultHash)
		if err != nil {
			return "", err
		}
		out += " " + sum
	}
	return out, nil
}

// finishClass prints the summary of a class whose results are in dir, fills in the
// gradebook if there is one, and returns the exit code.
func finishClass(std cli.Streams, summary *report.Class, dir string, gradebook class.Gradebook) error {
	if err := report.WriteClassTerminal(std.Out, summary, dir); err != nil {
		return err
	}
	if gradebook.File != "" {
		said, err := gradebook.Fill(summary)
		if err != nil {
			return err
		}
		for _, sentence := range said {
			text.WriteLine(std.Out, sentence)
		}
	}
	if slices.ContainsFunc(summary.Submissions, func(e report.ClassEntry) bool { return e.Verdict == report.NotGraded }) {
		return errors.New("some submissions were not graded")
	}
	return nil
}
