package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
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

// gradeCommand grades one submission. What only --untrusted and a class's job need is in grade_untrusted.go.
type gradeCommand struct {
	settings
	outputs
	untrustedWork
	best bool
}

func (g *gradeCommand) addFlags(f *pflag.FlagSet) {
	g.settings.addFlags(f)
	g.outputs.addFlags(f)
	f.BoolVar(&g.best, "best", false, "try all starter folders as a class does, instead of taking the newest")
	g.untrustedWork.addFlags(f)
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

	std.Invocation = g.forSuggestions(std.Invocation)
	if err := g.checkNames(std.Invocation); err != nil {
		return err
	}
	if err := g.unlinkOutputs(); err != nil {
		return err
	}
	ctx, err := g.receiveJob(ctx)
	if err != nil {
		return err
	}
	if g.takesStandardOutput() {
		std.Out = std.Err
	}

	r, err := g.gradeProgram(ctx, std)
	err = g.disclosedError(err)
	switch {
	case r == nil:
		return g.writeAfterError(ctx, std, err)
	case err == nil && r.Verdict != report.Pass:
		return cli.ErrWrong
	}
	return err
}

// gradeProgram finds the program, loads the course, grades, and writes the result. If an error prevents
// a report, it writes nothing, and returns nil.
func (g *gradeCommand) gradeProgram(ctx context.Context, std cli.Streams) (*report.Report, error) {
	picked, err := g.findProgram(std)
	if err != nil {
		return nil, err
	}

	course, err := g.startLoading(std)
	if err != nil {
		return nil, err
	}

	r, err := g.grade(ctx, std, picked, course)
	if r == nil || g.hasClassEnded(ctx) {
		return nil, cmp.Or(err, grading.ErrInterrupted)
	}

	// Show and save the score even if grading has also returned an error.
	return r, errors.Join(err, g.writeReport(std, r))
}

// findProgram returns the folders or the archive to grade. It first checks the flags that say whose they are.
func (g *gradeCommand) findProgram(std cli.Streams) (pick, error) {
	if err := g.untrustedWork.check(std.Invocation); err != nil {
		return pick{}, err
	}
	if g.best {
		return findAllFolders(std)
	}
	return findFolder(std)
}

// startLoading chooses the mode, the seed and the sandbox. Its result loads the course, which grading does while it
// builds the program.
func (g *gradeCommand) startLoading(std cli.Streams) (grading.Loader, error) {
	g.chooseMode()
	g.TriesAll, g.keepsLinks = g.best, g.github
	if g.untrusted {
		return g.startUntrusted(std.Invocation)
	}

	g.warnOfEmptySeed(std.Err)
	return g.start(std.Invocation)
}

// writeReport writes a report to every output.
func (g *gradeCommand) writeReport(std cli.Streams, r *report.Report) error {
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
	return g.write(std, g.stamp(r))
}

// writeAfterError writes the output files although err has prevented a report, so that a platform does not pick up
// the result of an earlier run. It returns the error to show.
func (g *gradeCommand) writeAfterError(ctx context.Context, std cli.Streams, err error) error {
	switch {
	case g.hasClassEnded(ctx): // It has removed their folder.
		return err
	case errors.Is(err, cli.ErrWrong): // findFolder has welcomed a student without a folder.
		r := report.New(".")
		r.Next = text.Capitalize(submission.ErrNotBegun.Error()) + "."
		return cmp.Or(g.save(g.stamp(r)), err)
	}
	r := report.AfterError(cmp.Or(std.Invocation.Folder, "."))
	return errors.Join(err, g.save(g.stamp(r)))
}

// disclosedError returns as much of err as --disclose allows.
func (g *gradeCommand) disclosedError(err error) error {
	if _, ok := errors.AsType[*scenario.InvalidFiles](err); ok && g.disclose != report.Full {
		return errors.New("the course has an error, which --disclose keeps out of this log, since it may show " +
			"a hidden scenario. The instructor can see it with the command check")
	}
	return err
}

// forSuggestions returns the invocation from which to build suggested commands.
func (g *gradeCommand) forSuggestions(in text.Invocation) text.Invocation {
	in.Untrusted = g.untrusted

	// The seed may be secret, and other people may read this output.
	if g.disclose != report.Full {
		isSeed := func(flag string) bool { return strings.HasPrefix(flag, "--"+seedFlag+"=") }
		in.Flags = slices.DeleteFunc(in.Flags, isSeed)
	}
	return in
}

// warnOfEmptySeed warns if the seed's variable is set but empty, as it is for a CI secret that does not exist.
func (g *gradeCommand) warnOfEmptySeed(w io.Writer) {
	if _, isSet := os.LookupEnv(class.SeedVariable); isSet && !g.isSeedGiven() {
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
