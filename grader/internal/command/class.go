package command

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime/debug"
	"slices"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/class/export"
	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/text"
)

func defineClass() cli.Command {
	c := &classCommand{shard: class.Whole, disclose: report.Full}
	return cli.Command{
		Name:  "class",
		Args:  "EXPORT",
		About: "grade what Canvas, Moodle or Gradescope has exported, or a folder of submissions",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader class submissions.zip",
			"grader class --gradebook grades.csv submissions.zip",
			`grader class --gradebook grades.csv --id Login --grade "Kafka leader" clones`,
			"grader class --shard 2/5 --out part-2 submissions.zip",
		},
	}
}

// classCommand grades every submission in an export and sums up the results.
type classCommand struct {
	settings
	classResults
	gradeFlags *pflag.FlagSet // those of settings, which the grade command has too
	shard      class.Shard
	disclose   report.Disclosure
	jobs       uint16
	fresh      bool
}

const seedFlag, featuresFlag, goldenFlag = "seed", "features", "golden"

// classMemory is when the garbage collector stops saving time, in bytes. Without it, a few
// huge uploads in a row would be left in memory together.
const classMemory = 256 << 20

func (c *classCommand) addFlags(f *pflag.FlagSet) {
	c.gradeFlags = pflag.NewFlagSet("grade", pflag.ContinueOnError)
	c.settings.addFlags(c.gradeFlags)
	c.addLineFlags(c.gradeFlags)
	c.seedOption.Usage += " (default: a secret one)"
	f.AddFlagSet(c.gradeFlags)
	c.classResults.addFlags(f)

	f.Func("shard", "grade only part `I/N` of the submissions; grader merge joins the results", c.shard.Set)
	f.Func("disclose", "the `level` of detail in the students' pages and notes: "+
		"full, which is the default, mistakes or counts", c.disclose.Set)
	f.Uint16Var(&c.jobs, "jobs", 0, "grade `N` submissions at a time (default: one per processor)")
	f.BoolVar(&c.fresh, "fresh", false, "also grade submissions that have not changed since they were graded")
}

func (c *classCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(classMemory))

	if c.shard != class.Whole && c.gradebook.File != "" {
		return errors.New("a shard has only some of the grades: give --gradebook to grader merge")
	}
	loaded, err := c.prepare(args[0])
	if err != nil {
		return err
	}
	c.warnOfVisibleSeed(std.Err)

	progress := cli.NewProgress(std.Err)
	defer progress.Done()
	progress.Start("reading the submissions")
	all, err := export.Open(args[0], c.store.Dir)
	if err != nil {
		return err
	}
	defer all.Close()

	book, err := c.openGradebook(all.Platform)
	if err != nil {
		return err
	}
	batch, err := c.newBatch(all.Roster, loaded)
	if err != nil {
		return err
	}

	progress.Update("grading the first submissions")
	counter := classProgress{log: std.Err, line: progress, total: len(batch.Part.Uploads), began: time.Now()}
	batch.Done = counter.show
	err = batch.Grade(ctx)
	progress.Done()

	switch {
	case ctx.Err() != nil:
		return errors.New("stopped; run the same command again to grade the other submissions")
	case err != nil:
		return err
	}
	return c.summarize(std.Out, batch.Part.Roster, book)
}

func (c *classCommand) warnOfVisibleSeed(w io.Writer) {
	if c.seedOption.Changed && c.Limits.Sandbox.Level == sandbox.Portable {
		text.WriteParagraphs(w, "In this machine's sandbox, a submission can read --seed in the command line. "+
			"To keep it secret, leave it out or set "+class.SeedVariable+".")
	}
}

// seed returns the instructor's seed, or else a secret one.
func (c *classCommand) seed() (uint64, error) {
	if c.seedOption.Changed || os.Getenv(class.SeedVariable) != "" {
		return c.sources.Seed, nil
	}
	return c.store.ChooseSeed(c.shard)
}

func (c *classCommand) newBatch(all export.Roster, loaded *course.Course) (class.Batch, error) {
	seed, err := c.seed()
	if err != nil {
		return class.Batch{}, err
	}
	self, err := os.Executable()
	if err != nil {
		return class.Batch{}, fmt.Errorf("finding the grader itself: %w", err)
	}
	tools, err := describeTools(self)
	if err != nil {
		return class.Batch{}, err
	}

	grade := class.Subprocess{
		Program: self,
		Args:    slices.Concat(c.gradeArgs(), folderArgs(loaded)),
		Seed:    seed,
		Course:  loaded.Sum,
		Timeout: c.timeout(loaded),
	}
	terms := fmt.Sprintf("%s %q %v %v", loaded.Sum, c.only, c.Limits.Request, c.Limits.Rule)
	batch := class.Batch{
		Part:     class.NewPart(all, c.shard, terms, seed, c.disclose),
		Store:    c.store,
		GradeOne: grade.Grade,
		Settings: fmt.Sprintln(tools, c.gradeArgs(), c.Limits.Sandbox.Level, placesOfTests(loaded)),
		Jobs:     int(c.jobs),
		Fresh:    c.fresh,
	}
	return batch, c.store.KeepSeed(seed)
}

// gradeArgs returns the arguments of the grade command. The seed and the folders of the course
// are not among them.
func (c *classCommand) gradeArgs() []string {
	args := []string{"grade", "--quiet", "--github=false"}
	c.gradeFlags.VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains([]string{seedFlag, featuresFlag, goldenFlag}, f.Name) {
			args = append(args, "--"+f.Name+"="+f.Value.String())
		}
	})
	return args
}

// folderArgs returns the arguments with which a grade command reads the same folders as the class.
func folderArgs(c *course.Course) []string {
	return []string{"--" + featuresFlag + "=" + c.Features, "--" + goldenFlag + "=" + c.Golden}
}

// timeout returns when a grade command counts as hung. It has limits of its own, so this is
// only a backstop.
func (c *classCommand) timeout(loaded *course.Course) time.Duration {
	const (
		runsOfARule = 2 // in a used process, and in a new one
		busyMachine = 2 // the limits count the program's own time, not that on the wall
	)

	sessions := len(group.Ops) // to explain
	for _, level := range loaded.Levels {
		sessions += runsOfARule * len(level.Rules)
	}
	return busyMachine * (c.Limits.Build + c.Limits.Rule*time.Duration(sessions) + c.Budget)
}

// describeTools identifies this grader and its Go. Other runtimes are not included.
func describeTools(self string) (string, error) {
	goVersion, _ := student.GoVersion() // without Go, the submissions that need it say so
	binary, err := os.ReadFile(self)
	return fmt.Sprintf("%s %x", goVersion, sha256.Sum256(binary)), err
}

// placesOfTests returns what reports show of a course, although no score depends on it.
func placesOfTests(c *course.Course) []string {
	var places []string
	for _, level := range c.Levels {
		places = append(places, level.Title, level.Lesson)
	}
	for _, test := range c.Tests() {
		places = append(places, fmt.Sprintln(test.File, test.Line, test.Tags))
	}
	return places
}

// startJob is start for a grade command, which a class may have given a job.
func (s *settings) startJob(job *class.Job, submission string) (grading.Loader, error) {
	if job == nil {
		return s.start(submission)
	}

	s.sources.Seed = job.Seed
	s.sources.AsHandedOut = s.only.Name == "" // --scenario may name a file by its real path
	if err := os.Chdir(job.Dir); err != nil {
		return nil, err
	}
	return s.start(submission)
}
