package command

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"sync"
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
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// classGrader grades the uploads of an export on the terms of a results folder. The commands class,
// appeal and quiz share it, so that they run a program alike.
type classGrader struct {
	settings
	trust trust

	// flags holds all flags of the command, and gradeFlags those that are shared with the grade command.
	flags, gradeFlags *pflag.FlagSet

	// exportPaths are the first arguments of the command, which name its exports. load sets them.
	exportPaths []string
}

const seedFlag, featuresFlag, goldenFlag, sandboxFlag = "seed", class.FeaturesFlag, class.GoldenFlag, "sandbox"

func (c *classGrader) addFlags(f *pflag.FlagSet) {
	c.flags, c.gradeFlags = f, pflag.NewFlagSet("grade", pflag.ContinueOnError)
	c.settings.addFlags(c.gradeFlags)
	hideSelection(c.gradeFlags)
	f.AddFlagSet(c.gradeFlags)
	c.trust.addFlags(f)
}

// takeOver sets the flags that a store remembers, unless the command line has them. It returns them as
// a user would type them.
func (c *classGrader) takeOver(store *class.Store) ([]string, error) {
	var taken []string
	for _, name := range store.Flags().Chosen() {
		if flag := c.flags.Lookup(name); flag == nil || flag.Changed {
			continue
		}

		value := store.Flags()[name].Value
		err := c.flags.Set(name, value)
		if slices.Contains(class.PathFlags, name) {
			_, err = os.Stat(value)
		}
		if err != nil {
			return nil, fmt.Errorf("%s was graded with %s, but: %w. Give that flag again",
				store.Dir, typedFlag(name, value), err)
		}
		taken = append(taken, typedFlag(name, value))
	}
	return taken, nil
}

// typedFlag returns a flag with its value, as a user would type it.
func typedFlag(name, value string) string {
	switch {
	case name != scriptsFlag:
		return "--" + name + " " + text.QuoteArgument(value)
	case value == "true":
		return "--" + name
	}
	return "--" + name + "=" + value
}

// load returns the course with which the given exports are graded.
func (c *classGrader) load(in text.Invocation, exportPaths ...string) (*course.Course, error) {
	if err := c.checkWholeCourse(); err != nil {
		return nil, err
	}

	c.exportPaths = exportPaths
	c.Limits.RuntimeDir, c.sources.IsFinal = trustedRuntimeDir(), true
	loaded, err := c.prepare(in)
	hasCourse := func(exportPath string) bool { return isWithin(loaded.Features, exportPath) }
	if err == nil && slices.ContainsFunc(exportPaths, hasCourse) {
		return nil, fmt.Errorf("the course %s is among the submissions. Go to the folder of your own course, "+
			"or name it with --%s", loaded.Features, featuresFlag)
	}
	return loaded, err
}

// storedSeed returns the seed of the results. One from the environment counts only if they have lost theirs.
func (c *classGrader) storedSeed(store *class.Store) (uint64, error) {
	seed, err := store.ReadSeed()
	isMissing := errors.Is(err, fs.ErrNotExist)
	switch {
	case c.seedOption.Changed, isMissing && os.Getenv(class.SeedVariable) != "":
		return c.sources.Seed, nil
	case isMissing:
		return 0, fmt.Errorf("%s lacks the seed of its random tests: set %s to it", store.Dir, class.SeedVariable)
	}
	return seed, err
}

// terms returns the terms of this run, without those of the gradebook.
func (c *classGrader) terms(loaded *course.Course, seed uint64, disclose report.Disclosure) class.Terms {
	flags := class.Flags{}
	for name, value := range map[string]string{
		class.DiscloseFlag:    string(disclose),
		class.TestTimeoutFlag: c.Limits.Request.String(),
		class.RuleTimeoutFlag: c.Limits.Rule.String(),
		scriptsFlag:           strconv.FormatBool(c.trust.allowsScripts),
		featuresFlag:          c.sources.Features,
		goldenFlag:            c.sources.Golden,
	} {
		if value != "" {
			flags[name] = class.Flag{Value: value, IsChosen: c.flags.Changed(name)}
		}
	}

	return class.Terms{
		Version:      cli.Version,
		Course:       loaded.Sum,
		Points:       class.PointsOf(loaded),
		PublicCourse: loaded.PublicSum(),
		Seed:         class.SeedSum(seed),
		Flags:        flags,
	}
}

// subprocess returns what runs a command, such as gradeWords, on one upload of an export. secrets names the
// files that no upload may read, besides the course and the other uploads.
func (c *classGrader) subprocess(
	command []string, loaded *course.Course, seed uint64, all export.Roster, secrets []string,
) (class.Subprocess, error) {
	secrets, err := c.hideSecrets(secrets, all)
	if err != nil {
		return class.Subprocess{}, err
	}
	self, err := os.Executable()
	if err != nil {
		return class.Subprocess{}, fmt.Errorf("finding the grader itself: %w", err)
	}

	return class.Subprocess{
		Program: self,
		Args:    append(c.jobArgs(command), "--"+featuresFlag+"="+loaded.Features, "--"+goldenFlag+"="+loaded.Golden),
		Seed:    seed,
		Secrets: slices.Concat(secrets, c.sources.Paths()),
		Course:  loaded.Sum,
		Timeout: c.timeout(loaded),
	}, nil
}

// hideSecrets makes the sandbox hide the named files and the other students' work from
// submissions. It returns the absolute paths of what it has hidden.
func (c *classGrader) hideSecrets(names []string, all export.Roster) ([]string, error) {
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

// runtimes returns a function for Batch.Runtime. That function looks up the version of each runtime
// once, when it is first needed.
func (c *classGrader) runtimes(ctx context.Context) func(language string) string {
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

// gradeWords begin the command line that grades an upload.
var gradeWords = []string{"grade", "--github=false"}

// jobArgs returns the arguments of a command that runs for each upload, except for the
// seed and the folders of the course. The arguments require the same sandbox level that the class
// command detected. Otherwise a transient failure could make that command fall back to a weaker
// sandbox.
func (c *classGrader) jobArgs(command []string) []string {
	args := append(slices.Clone(command), "--"+sandboxFlag+"="+c.Limits.Sandbox.Level().String())
	c.gradeFlags.VisitAll(func(f *pflag.Flag) {
		if f.Changed && !slices.Contains([]string{seedFlag, featuresFlag, goldenFlag, sandboxFlag}, f.Name) {
			args = append(args, "--"+f.Name+"="+f.Value.String())
		}
	})
	return append(args, c.trust.args()...)
}

// timeout returns the time after which a grade command counts as hung. The command enforces limits
// of its own, so this timeout is only a backstop.
func (c *classGrader) timeout(loaded *course.Course) time.Duration {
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

// startJob is like start, but first applies the job that a class command has sent to this grade
// command. job is nil if no class command has started this process.
func (s *settings) startJob(in text.Invocation, job *class.Job) (grading.Loader, error) {
	if job == nil {
		return s.start(in)
	}

	s.sources.Seed = job.Seed
	s.sources.AsHandedOut = true
	if err := os.Chdir(job.Dir); err != nil {
		return nil, err
	}

	load, err := s.start(in)
	if err == nil {
		s.Limits.Sandbox.Hide(job.Secrets...)
	}
	return load, err
}
