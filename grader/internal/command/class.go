package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

func defineClass() cli.Command {
	c := &classCommand{shard: class.Whole, disclose: report.Full}
	return cli.Command{
		Name:  "class",
		Args:  "EXPORT",
		About: "grade an LMS export, or a folder of submissions",
		Flags: c.addFlags,
		Run:   c.run,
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
	settings
	classResults
	trust trust

	// gradeFlags holds the flags that are shared with the grade command.
	gradeFlags *pflag.FlagSet

	shard    class.Shard
	disclose report.Disclosure
	jobs     uint16
	fresh    bool
}

const seedFlag, featuresFlag, goldenFlag, sandboxFlag = "seed", "features", "golden", "sandbox"

func (c *classCommand) addFlags(f *pflag.FlagSet) {
	c.gradeFlags = pflag.NewFlagSet("grade", pflag.ContinueOnError)
	c.settings.addFlags(c.gradeFlags)
	hideSelection(c.gradeFlags)
	c.seedOption.Usage += " (default: a secret one)"
	f.AddFlagSet(c.gradeFlags)
	c.classResults.addFlags(f)
	c.trust.addFlags(f)

	f.Func("shard", "grade only shard `I/N` of the submissions; grader merge joins the results, "+
		"and fills in the gradebook", c.shard.Set)
	f.Func("disclose", "the `level` of detail in the students' pages and notes: "+
		"full, mistakes or counts (default: full)", c.disclose.Set)
	f.Uint16Var(&c.jobs, "jobs", 0, "grade `N` submissions at a time (default: one per processor)")
	f.BoolVar(&c.fresh, "fresh", false, "grade every submission again, even with other points or another seed")
}

func (c *classCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	if err := cmp.Or(c.checkWholeCourse(), c.store.CheckShard(c.shard)); err != nil {
		return err
	}
	c.Limits.RuntimeDir = trustedRuntimeDir()
	loaded, err := c.prepare()
	if err != nil {
		return err
	}
	if isWithin(loaded.Features, args[0]) {
		return fmt.Errorf("the course %s is among the submissions. Go to the folder of your own course, "+
			"or name it with --%s", loaded.Features, featuresFlag)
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

	book, err := c.openGradebook(all.Roster)
	if err != nil {
		return err
	}
	// For a shard, the gradebook is opened only to validate it. The merge command fills it in.
	if c.shard != class.Whole {
		book = nil
	}
	unlock, err := c.store.Lock()
	if err != nil {
		return err
	}
	defer unlock()

	batch, err := c.newBatch(all.Roster, book, loaded, args[0])
	if err != nil {
		return err
	}

	counter := classProgress{log: std.Err, line: progress, began: time.Now()}
	for _, u := range batch.Manifest.Uploads {
		counter.waiting = append(counter.waiting, u.Name)
	}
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
	return c.summarize(std.Out, batch.Manifest)
}

func (c *classCommand) warnOfVisibleSeed(w io.Writer) {
	if c.seedOption.Changed && c.Limits.Sandbox.Level == sandbox.Portable {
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

// hideSecrets makes the sandbox hide the results, the gradebook and the other students' work from
// submissions. It returns the absolute paths of what it has hidden.
func (c *classCommand) hideSecrets(exportPath string, all export.Roster) ([]string, error) {
	names := append(c.store.Neighbours(), exportPath, c.gradebook.File)
	for _, u := range all.Uploads {
		// A symbolic link can lead out of the export, so such an upload is hidden separately.
		if _, err := os.Readlink(u.Path); err == nil {
			names = append(names, u.Path)
		}
	}

	var secrets []string
	for _, name := range names {
		if absolute, err := filepath.Abs(name); err == nil && name != "" {
			secrets = append(secrets, absolute)
		}
	}

	c.Limits.Sandbox.Hide(secrets...)
	return secrets, c.trust.secure(c.Limits)
}

func (c *classCommand) newBatch(
	all export.Roster, book *gradebook.Book, loaded *course.Course, path string,
) (*class.Batch, error) {
	secrets, err := c.hideSecrets(path, all)
	if err != nil {
		return nil, err
	}
	seed, err := c.seed()
	if err != nil {
		return nil, err
	}
	self, selfErr := os.Executable()
	build, buildErr := cli.Build()
	if err := cmp.Or(selfErr, buildErr); err != nil {
		return nil, fmt.Errorf("finding the grader itself: %w", err)
	}

	grade := class.Subprocess{
		Program: self,
		Args:    append(c.gradeArgs(), "--"+featuresFlag+"="+loaded.Features, "--"+goldenFlag+"="+loaded.Golden),
		Seed:    seed,
		Secrets: slices.Concat(secrets, c.sources.Paths()),
		Course:  loaded.Sum,
		Timeout: c.timeout(loaded),
	}
	terms := class.Terms{
		Grader:   build,
		Course:   fmt.Sprint(loaded.Sum, " ", c.Limits.Request, c.Limits.Rule, c.trust.allowsScripts),
		Seed:     class.SeedSum(seed),
		Disclose: c.disclose,
	}

	manifest := class.NewManifest(all, c.shard, terms, fmt.Sprintln(c.gradeArgs(), wordsOfCourse(loaded)))
	manifest.SetCourse(loaded)
	if err := c.store.Admit(manifest, book); err != nil {
		return nil, err
	}
	if err := errors.Join(c.checkSeed(manifest), c.store.CheckPoints(manifest)); err != nil && !c.fresh {
		return nil, err
	}

	batch := &class.Batch{
		Manifest: manifest,
		Store:    c.store,
		GradeOne: grade.Grade,
		Jobs:     int(c.jobs),
		Fresh:    c.fresh,
	}
	return batch, c.store.KeepSeed(seed)
}

// checkSeed returns an error if the results folder was graded with another seed than the manifest's.
func (c *classCommand) checkSeed(manifest class.Manifest) error {
	if !c.store.HasOtherSeed(manifest) {
		return nil
	}
	return fmt.Errorf("%s has results of another seed. To go on with it, give the same one, or leave out "+
		"--seed and %s. To replace that seed and all results, add --fresh; or choose another folder with --out",
		c.store.Dir, class.SeedVariable)
}

// runtimes returns a function for Batch.Runtime. That function looks up the version of each runtime
// once, when it is first needed.
func (c *classCommand) runtimes(ctx context.Context) func(language string) string {
	found := map[string]func() string{}
	for l := range submission.Other + 1 {
		found[l.String()] = sync.OnceValue(func() string { return student.Runtime(ctx, l, c.Limits) })
	}

	return func(language string) string {
		if find := found[language]; find != nil {
			return find()
		}
		return "" // Only a damaged record names an unknown language.
	}
}

// gradeArgs returns the arguments of the grade command that runs for each upload, except for the
// seed and the folders of the course. The arguments require the same sandbox level that the class
// command detected. Otherwise a transient failure could make a grade command fall back to a weaker
// sandbox.
func (c *classCommand) gradeArgs() []string {
	args := []string{"grade", "--quiet", "--github=false", "--" + sandboxFlag + "=" + c.Limits.Sandbox.Level.String()}
	c.gradeFlags.VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains([]string{seedFlag, featuresFlag, goldenFlag, sandboxFlag}, f.Name) {
			args = append(args, "--"+f.Name+"="+f.Value.String())
		}
	})
	return append(args, c.trust.args()...)
}

// timeout returns the time after which a grade command counts as hung. The command enforces limits
// of its own, so this timeout is only a backstop.
func (c *classCommand) timeout(loaded *course.Course) time.Duration {
	const (
		// runsOfARule counts the first run, and three repetitions to confirm a crash.
		runsOfARule = 4

		// builds allows for two builds of the student's program, and three of the control.
		builds = 5

		// busyMachine is a safety factor: the limits count the program's own time, and the
		// wall-clock time can be longer.
		busyMachine = 2
	)

	// Explaining the failures takes one more session for each op.
	sessions := len(group.Ops)
	for _, level := range loaded.Levels {
		sessions += runsOfARule * len(level.Rules)
	}
	oneProgram := builds*c.Limits.Build + c.Limits.Rule*time.Duration(sessions)
	return busyMachine * submission.MaxPrograms * oneProgram
}

// wordsOfCourse returns the texts of a course that appear in reports but affect no score, such as
// titles and hints. These texts are part of each record's key, so that editing one causes the
// reports to be regenerated.
func wordsOfCourse(c *course.Course) []string {
	words := []string{fmt.Sprint(c.Mistakes)}
	for _, level := range c.Levels {
		words = append(words, level.Title, level.Lesson)
		for _, rule := range level.Rules {
			words = append(words, rule.Description, rule.Lesson)
		}
	}
	for rule, test := range c.Tests() {
		words = append(words, fmt.Sprintln(test.File, test.Line, test.Tags, test.Description, rule.Hint))
		if test.WrongAnswer != nil {
			words = append(words, test.WrongAnswer.Steps)
		}
	}
	return words
}

// startJob is like start, but first applies the job that a class command has sent to this grade
// command. job is nil if no class command has started this process.
func (s *settings) startJob(job *class.Job) (grading.Loader, error) {
	if job == nil {
		return s.start()
	}

	s.sources.Seed = job.Seed
	s.sources.AsHandedOut = true
	if err := os.Chdir(job.Dir); err != nil {
		return nil, err
	}

	load, err := s.start()
	if err == nil {
		s.Limits.Sandbox.Hide(job.Secrets...)
	}
	return load, err
}
