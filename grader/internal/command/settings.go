package command

import (
	"context"
	"errors"
	"fmt"
	"os"
	"strings"
	"sync"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/text"
)

// settings are the flags of every command that runs submissions.
type settings struct {
	grading.Settings
	sources course.Sources
	only    course.Selection

	// sandbox is the value of --sandbox: the lowest sandbox level that is acceptable.
	sandbox string

	seedOption *pflag.Flag

	// keepsLinks is true if a report's links are read in a repository on the web, and not on this machine.
	keepsLinks bool
}

// addFlags adds all flags of the settings.
func (s *settings) addFlags(f *pflag.FlagSet) {
	s.addTestFlags(f)
	s.addSelectionFlags(f)
	f.StringVar(&s.sandbox, sandboxFlag, "", "demand at least this sandbox `level`: full, restricted or portable")
}

// addTestFlags adds the flags that choose the tests and their limits. Every command that grades has
// these flags, so that hint, for example, can show the same failing case as grade did.
func (s *settings) addTestFlags(f *pflag.FlagSet) {
	f.StringVar(&s.sources.Features, featuresFlag, "",
		"the `folder` of the course (default: features here, unless --untrusted; or beside .bin; "+
			"or, for a learner, the built-in one)")
	f.StringVar(&s.sources.Golden, goldenFlag, "",
		"the `folder` of real clients' messages (default: golden, beside the course)")
	f.Uint64Var(&s.sources.Seed, seedFlag, 0,
		"the seed of the random tests; or set $"+class.SeedVariable)
	s.seedOption = f.Lookup(seedFlag)

	s.Limits = student.DefaultLimits()
	f.DurationVar(&s.Limits.Request, class.TestTimeoutFlag, s.Limits.Request, "time limit for one answer")
	f.DurationVar(&s.Limits.Rule, class.RuleTimeoutFlag, s.Limits.Rule, "time limit for all answers of one rule")
	cli.Keep(f, featuresFlag, goldenFlag, seedFlag, class.TestTimeoutFlag, class.RuleTimeoutFlag)
}

// addSelectionFlags adds the flags that leave out tests.
func (s *settings) addSelectionFlags(f *pflag.FlagSet) {
	f.StringArrayVar(&s.only.Names, scenarioFlag, nil,
		"run only the level, rule or test with this `name` (or a part of it), number, file or file:line; repeatable")
	f.Func(tagFlag, "run only the tests with these `tags`: @a, ~@a (not), @a && @b (and), @a,@b (or)", s.setTags)
}

func (s *settings) setTags(filter string) error {
	if s.only.Tags != "" {
		return errors.New(`give it only once, and join the tags with "&&" (and) or "," (or)`)
	}
	s.only.Tags = filter
	return nil
}

const scenarioFlag, tagFlag = "scenario", "tag"

// hideSelection hides --scenario and --tag from the help of a command that always grades the whole
// course. Such a command rejects these flags by calling checkWholeCourse.
func hideSelection(f *pflag.FlagSet) {
	_ = f.MarkHidden(scenarioFlag)
	_ = f.MarkHidden(tagFlag)
}

func (s *settings) checkWholeCourse() error {
	if s.only.IsAll() {
		return nil
	}
	return errors.New("scores and pages come from the whole course, so this command takes no --tag or --scenario. " +
		"To see why one program fails some tests, give that flag to the command grade")
}

// prepare is like start, but loads the course at once.
func (s *settings) prepare(in text.Invocation) (*course.Course, error) {
	load, err := s.start(in)
	if err != nil {
		return nil, err
	}
	return load()
}

// start checks the settings, and begins to look for the best sandbox. Its result loads the course.
func (s *settings) start(in text.Invocation) (grading.Loader, error) {
	s.sources.Invocation = in
	if s.Limits.Request <= 0 || s.Limits.Rule <= 0 {
		return nil, errors.New("--test-timeout and --rule-timeout must be more than 0")
	}
	if err := s.readSeed(); err != nil {
		return nil, err
	}

	level, err := sandbox.ParseLevel(s.sandbox)
	if err != nil {
		return nil, err
	}

	box, err := sandbox.Find(level)
	if lacking, ok := errors.AsType[*sandbox.LevelError](err); ok {
		return nil, &refusal{problem: err.Error(), needed: level, reasons: lacking.Reasons}
	} else if err != nil {
		return nil, err
	}
	s.Limits.Sandbox = box

	// Hide the grader's executable too, since it can compute every correct answer.
	self, _ := os.Executable()
	box.Hide(append(s.sources.Paths(), self)...)
	return sync.OnceValues(s.loadCourse), nil
}

// grade calls grading.GradeBest, and shows its progress on the terminal. The report is nil only if
// there is an error.
func (s *settings) grade(ctx context.Context, std cli.Streams, p pick, c grading.Loader) (*report.Report, error) {
	progress := cli.NewProgress(std.Err)
	defer progress.Done()

	s.showOn(progress)
	if s.Mode == grading.Practice {
		s.Limits.LastBinary, _ = ownFile("last-program") // Without a folder, each grading links anew.
	}
	r, err := grading.GradeBest(ctx, p.paths, c, s.Settings)
	if r != nil {
		r.Source = strings.TrimSpace(p.note() + " " + r.Source)
		r.Beside, r.OtherStarters = workBeside(std.Invocation), p.others
		r.ShowsHidden = s.only.ShowsHidden()
		if r.IsBuiltInCourse {
			r.Source = strings.TrimSpace(report.BuiltInNote + " " + r.Source)
		}
		if (r.IsPractice || r.IsBuiltInCourse) && !s.keepsLinks {
			loaded, _ := c() // There would be no report if this had failed.
			r.MoveLinks(linkRoot(loaded))
		}
	}
	if r != nil && r.IsPractice && !std.Invocation.Untrusted {
		r.Invocation = &std.Invocation
	}
	if r == nil && len(p.others) > 0 {
		std.Invocation.Folder = p.others[0]
		err = fmt.Errorf("%w\n\n%s %s", err, p.note(), "To take another folder, name it:")
		return nil, cli.WithCommand(err, std.Invocation.Command("grade"))
	}
	return r, offerLanguages(err, p.paths[0], std.Invocation)
}

// showOn makes a status line show each phase of grading, and when the program keeps the grader waiting.
func (s *settings) showOn(progress *cli.Progress) {
	s.Progress = progress.Start
	s.Limits.Waiting = func() func() { return progress.Await("waiting for your program, which has not answered yet") }
}

func (s *settings) loadCourse() (*course.Course, error) {
	loaded, err := grading.LoadCourse(s.sources)
	if err != nil {
		return nil, err
	}
	return loaded.Select(s.only)
}

// isSeedGiven reports whether the command line or the environment has a seed.
func (s *settings) isSeedGiven() bool {
	return s.seedOption.Changed || os.Getenv(class.SeedVariable) != ""
}

// readSeed takes the seed from the environment, unless the command line has one.
func (s *settings) readSeed() error {
	given := os.Getenv(class.SeedVariable)
	if given == "" || s.seedOption.Changed {
		return nil
	}

	if s.seedOption.Value.Set(given) != nil {
		return fmt.Errorf("%s must be a whole number of up to 19 digits", class.SeedVariable)
	}
	return nil
}
