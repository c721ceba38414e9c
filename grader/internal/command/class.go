package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/class/export"
	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/report"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/text"
)

func defineClass() cli.Command {
	c := &classCommand{shard: class.Whole, disclose: report.Full}
	return cli.Command{
		Name:  "class",
		Args:  "EXPORT",
		About: "grade an LMS export, or a folder of submissions",
		Flags: c.addFlags,
		Run:   c.offeringContainer(c.run),
		Examples: []string{
			"grader class submissions.zip",
			"grader class --gradebook grades.csv submissions.zip",
			`grader class --gradebook g.csv --id Login --grade HW1 --max 10 clones`,
			"grader class --shard 2/5 --out part-2 submissions.zip",
		},
	}
}

// classCommand grades every submission in an export and sums up the results.
type classCommand struct {
	classGrader
	classResults

	shard    class.Shard
	disclose report.Disclosure
	jobs     uint16
}

func (c *classCommand) addFlags(f *pflag.FlagSet) {
	c.classGrader.addFlags(f)
	c.seedOption.Usage += " (default: a secret one)"
	c.classResults.addFlags(f)

	f.Func("shard", "grade only shard `I/N` of the submissions; grader merge joins the results, "+
		"and fills in the gradebook", c.shard.Set)
	f.Func(class.DiscloseFlag, "the `level` of detail in the students' pages and notes: "+
		"full, mistakes or counts (default: full)", c.disclose.Set)
	f.Uint16Var(&c.jobs, "jobs", 0, "grade `N` submissions at a time (default: one per processor)")
	f.BoolVar(&c.fresh, "fresh", false, "grade every submission again; "+freshUsage)
}

func (c *classCommand) run(ctx context.Context, std cli.Streams, args []string) (err error) {
	if c.store, err = class.Open(c.out); err != nil {
		return err
	}
	defer c.store.Close()

	if c.takenOver, err = c.takeOver(c.store); err != nil {
		return err
	}
	loaded, err := c.load(std.Invocation, args[0])
	if err != nil {
		return err
	}
	c.warnOfVisibleSeed(std.Err)

	reading := cli.NewProgress(std.Err)
	reading.Start("reading the submissions")
	all, err := export.Open(args[0], c.out)
	reading.Done()
	if errors.Is(err, fs.ErrNotExist) && std.Invocation.Make {
		return fmt.Errorf("%w, as in SUBMISSIONS=export.zip", err)
	} else if err != nil {
		return err
	}
	defer all.Close()

	batch, err := c.newBatch(std.Out, all, loaded, args[0])
	if err != nil {
		return err
	}

	// Whoever can answer now need not wait for the grading. Otherwise one error has all questions.
	if cli.CanAsk(std) {
		if err := c.questioner.Ask(ctx, std, batch.Run.Questions()); err != nil {
			return err
		}
	}

	progress := cli.NewProgress(std.Err)
	defer progress.Done()
	counter := classProgress{log: std.Err, line: progress, began: time.Now(), waiting: batch.Run.Manifest.Names()}
	progress.Start("")
	counter.update()
	batch.Done = counter.show
	batch.Runtime = c.runtimes(ctx)
	err = batch.Grade(ctx)
	progress.Done()

	switch {
	case ctx.Err() != nil:
		return errors.New("stopped; run the same command again to grade the other submissions")
	case err != nil:
		return err
	}
	return c.publish(ctx, std, batch.Run, c.protections())
}

func (c *classCommand) warnOfVisibleSeed(w io.Writer) {
	if c.seedOption.Changed && c.Limits.Sandbox.Level() == sandbox.Portable {
		text.WriteParagraphs(w, "In this machine's sandbox, a submission can read --seed in the command line. "+
			"To keep it secret, leave it out or set "+class.SeedVariable+".")
	}
}

// seed returns the seed that the instructor has given, or else a secret seed from the store.
func (c *classCommand) seed() (uint64, error) {
	if c.seedOption.Changed || os.Getenv(class.SeedVariable) != "" {
		return c.sources.Seed, nil
	}
	return c.store.ChooseSeed(c.shard)
}

// protections returns the flags that say how far this run is confined. A results folder does not remember
// them, so a suggested command has to repeat them.
func (c *classCommand) protections() []string {
	var flags []string
	if c.sandbox != "" {
		flags = append(flags, "--"+sandboxFlag, c.sandbox)
	}
	if c.trust.isUnsafe {
		flags = append(flags, "--"+unsafeFlag)
	}
	return flags
}

// newBatch returns the batch of an export, once the results folder has admitted it.
func (c *classCommand) newBatch(
	w io.Writer, e *export.Export, loaded *course.Course, exportPath string,
) (*class.Batch, error) {
	all := e.Roster
	book, err := c.openGradebook(w, all, c.store.Earlier(all))
	if err != nil {
		return nil, err
	}
	seed, err := c.seed()
	if err != nil {
		return nil, err
	}
	build, err := cli.Build()
	if err != nil {
		return nil, fmt.Errorf("finding the grader itself: %w", err)
	}

	secrets := append(c.store.Neighbours(), exportPath, c.gradebook.File)
	grade, err := c.subprocess(gradeWords, loaded, seed, all, secrets)
	if err != nil {
		return nil, err
	}
	grade.Args = append(grade.Args, "--quiet")

	settings := fmt.Sprintln(c.jobArgs(gradeWords), wordsOfCourse(loaded, c.sources))
	manifest := class.NewManifest(all, c.shard, c.terms(loaded, seed, c.disclose), build, settings)
	manifest.Export, manifest.Exercise, manifest.Handouts = exportPath, loaded.Exercise, loaded.ReadHandouts()
	if e.HasClones() {
		manifest.Clones = exportPath
	}

	run, err := c.admit(w, manifest, book)
	if err != nil {
		return nil, err
	}
	return &class.Batch{Run: run, GradeOne: grade.Grade, Jobs: int(c.jobs)}, run.KeepSeed(seed)
}

// wordsOfCourse returns the texts of a course that appear in reports but affect no score, such as
// titles and hints. These texts are part of each record's key, so that editing one causes the
// reports to be regenerated.
func wordsOfCourse(c *course.Course, from course.Sources) []string {
	words := []string{fmt.Sprint(c.Mistakes)}
	for _, level := range c.Levels {
		words = append(words, level.Title, level.Lesson)
		for _, rule := range level.Rules {
			words = append(words, rule.Description, rule.Lesson)
		}
	}
	for rule, test := range c.Tests() {
		file := handedOutFile(test, from)
		words = append(words, fmt.Sprintln(file, test.Line, test.Tags, test.Description, rule.Hint))
		if test.WrongAnswer != nil {
			words = append(words, test.WrongAnswer.Steps)
		}
	}
	return words
}

// handedOutFile returns the path of a test's file as a report has it. Unlike test.File, it stays the same when
// the course moves, or a flag spells its folder in another way.
func handedOutFile(test *course.Test, from course.Sources) string {
	folder, given := featuresFlag, from.Features
	if test.Kind == course.Fixture {
		folder, given = goldenFlag, from.Golden
	}

	below, err := filepath.Rel(given, test.File)
	if given == "" || err != nil {
		return test.File
	}
	return path.Join(folder, filepath.ToSlash(below))
}
