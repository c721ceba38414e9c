package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime/debug"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/cli"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

func defineGrade() cli.Command {
	c := &gradeCommand{settings: learnerSettings()}
	return cli.Command{
		Name:  "grade",
		Args:  cli.OwnFolder,
		About: "grade your program, or the one in DIR",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader grade",
			"grader grade --json result.json submission.zip",
			"grader grade --junit junit.xml --disclose mistakes",
			`grader grade --scenario "Seven partitions"`,
		},
	}
}

// gradeCommand grades one submission.
type gradeCommand struct {
	settings
	outputs
	best      bool
	untrusted bool
	trust     trust
}

func (g *gradeCommand) addFlags(f *pflag.FlagSet) {
	g.settings.addFlags(f)
	g.outputs.addFlags(f)
	f.BoolVar(&g.best, "best", false, "try all starter folders as a class does, instead of taking the newest")
	f.BoolVar(&g.untrusted, untrustedFlag, false,
		"grade as class does: only source code, in a sandbox that hides the course, and with a secret seed")
	g.trust.addFlags(f)
}

// softMemoryLimit is the size in bytes, as in GOMEMLIMIT, near which the grader collects its own garbage
// more often. Otherwise gcPercent in package cli lets the heap grow to five times the size of a huge
// upload. Grading an ordinary program takes about a fifth of this limit. A course with very many random
// requests needs more, so the user's own GOMEMLIMIT wins.
const softMemoryLimit = 256 << 20

func (g *gradeCommand) run(ctx context.Context, std cli.Streams, _ []string) error {
	if os.Getenv("GOMEMLIMIT") == "" {
		debug.SetMemoryLimit(softMemoryLimit)
	}

	std.Invocation.Untrusted = g.untrusted
	if err := g.checkNames(std.Invocation); err != nil {
		return err
	}

	// The seed may be secret, and other people may read this output, so omit --seed from suggested
	// commands.
	if g.disclose != report.Full {
		isSeed := func(flag string) bool { return strings.HasPrefix(flag, "--"+seedFlag+"=") }
		std.Invocation.Flags = slices.DeleteFunc(std.Invocation.Flags, isSeed)
	}

	if g.untrusted {
		for _, file := range g.files {
			// report.Save also uses the cleaned folder, which differs if the name has "..".
			if err := cmp.Or(unlinkOutput(*file), unlinkOutput(filepath.Dir(*file)+"/")); err != nil {
				return err
			}
		}
	}
	if g.takesStandardOutput() {
		std.Out = std.Err
	}
	ctx, job, err := class.ReceiveJob(ctx)
	if err != nil {
		return err
	}
	r, err := g.gradeJob(ctx, std, job)
	if _, ok := errors.AsType[*scenario.InvalidFiles](err); ok && g.disclose != report.Full {
		err = errors.New("the course has an error, which --disclose keeps out of this log, since it may show " +
			"a hidden scenario. The instructor can see it with the command check")
	}

	// Write the output files even if there is no score, so that a platform does not pick up the
	// result of an earlier run.
	switch {
	case r == nil && job != nil && ctx.Err() != nil: // The class has ended, and has removed their folder.
		return err
	case r == nil && errors.Is(err, cli.ErrWrong): // findFolder has welcomed a student without a folder.
		r = report.New(".")
		r.Next = text.Capitalize(submission.ErrNotBegun.Error()) + "."
		return cmp.Or(g.save(g.stamp(r)), err)
	case r == nil:
		r = report.AfterError(cmp.Or(std.Invocation.Folder, "."))
		return errors.Join(err, g.save(g.stamp(r)))
	case err == nil && r.Verdict != report.Pass:
		return cli.ErrWrong
	}
	return err
}

// gradeJob grades, and writes the result. job is nil unless a class command has started this one.
func (g *gradeCommand) gradeJob(ctx context.Context, std cli.Streams, job *class.Job) (*report.Report, error) {
	if g.trust != (trust{}) && !g.untrusted {
		return nil, fmt.Errorf("--%s and --%s need --%s", scriptsFlag, unsafeFlag, untrustedFlag)
	}
	if g.untrusted && std.Invocation.Folder == "" {
		return nil, fmt.Errorf("--%s needs the folder or archive to grade", untrustedFlag)
	}

	find := findFolder
	if g.best {
		find = findAllFolders
	}
	picked, err := find(std)
	if err != nil {
		return nil, err
	}
	if g.untrusted {
		g.sources.Untrusted = true
		g.Limits.RuntimeDir = trustedRuntimeDir()
	}
	if job == nil { // A class sends its own secret seed with the job.
		g.chooseSeed(std.Err)
	}
	g.chooseMode()
	course, err := g.startJob(std.Invocation, job)
	if err != nil {
		return nil, err
	}

	if g.untrusted {
		if err := g.trust.secure(g.Limits); err != nil {
			return nil, err
		}
		g.SourceOnly = !g.trust.allowsScripts
	}

	g.TriesAll, g.keepsLinks = g.best, g.github
	r, err := g.grade(ctx, std, picked, course)
	if r == nil || job != nil && ctx.Err() != nil {
		return nil, cmp.Or(err, grading.ErrInterrupted)
	}

	// Without the program's own path, the commands that the report suggests could take another one.
	if r.Work != nil && r.Work.Programs != nil {
		std.Invocation.Folder = r.Graded.OnDisk()
		if r.Invocation != nil {
			r.Invocation = &std.Invocation
		}
	}

	// Update the replay, and the report page, which the student may have open in a browser. The user
	// has not asked for them, so errors, such as a read-only folder, are ignored.
	if !g.untrusted && !g.quiet {
		saveReplay(r.Disclosed(g.disclose))
		_, _ = savePage("", r.Disclosed(g.disclose))
	}

	// Show and save the score even if grading has also returned an error.
	return r, errors.Join(err, g.write(std, g.stamp(r)))
}

// chooseSeed draws a secret seed for untrusted work, unless the user has given one. For other work, it warns
// if the seed's variable is set but empty, as it is for a CI secret that does not exist.
func (g *gradeCommand) chooseSeed(w io.Writer) {
	// A script that reads the JSON's numbers as floating point gets a seed below this limit back exactly.
	const limit = 1 << 53

	seed, isSet := os.LookupEnv(class.SeedVariable)
	switch {
	case seed != "" || g.seedOption.Changed:
	case g.untrusted:
		g.sources.Seed = rand.Uint64N(limit)
	case isSet:
		fmt.Fprintln(w, class.SeedVariable+" is set but empty, so Muster uses the public random tests.")
	}
}

// stamp adds to a report what is needed to repeat its grading, and returns the report.
func (g *gradeCommand) stamp(r *report.Report) *report.Report {
	r.Version, r.Seed = cli.Version, &g.sources.Seed
	return r
}

// chooseMode sets the mode and the tracing that the outputs need.
func (g *gradeCommand) chooseMode() {
	if g.needsScore() || g.untrusted {
		g.Mode, g.sources.IsFinal = grading.Final, true
	}
	switch {
	case g.needsScore(), g.all, *g.files[textFlag] != "":
		g.Tracing = explain.TraceAll
	case !g.quiet, g.page() != "":
		g.Tracing = explain.TraceIfNeeded
	}
}
