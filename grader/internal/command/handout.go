package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/spf13/pflag"
	"golang.org/x/sync/errgroup"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/course/builtin"
	"muster/grader/internal/grading"
	"muster/grader/internal/handout"
	"muster/grader/internal/panics"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

func defineHandout() cli.Command {
	c := &handoutCommand{Handout: handout.Handout{Source: "."}}
	return cli.Command{
		Name:  "handout",
		Args:  "DIR",
		About: "create or update the students' repository",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader handout ../handout",
			"grader handout --programs ../dist ../handout",
			"grader handout --url https://example.edu/kafka ../handout",
			"grader handout --systems linux-amd64,darwin-arm64 ../handout",
		},
	}
}

// handoutCommand makes a handout from the course in the working directory.
type handoutCommand struct {
	handout.Handout
	programs programsOption
}

func (h *handoutCommand) addFlags(f *pflag.FlagSet) {
	f.StringVar(&h.programs.given, programsFlag, "",
		"take the students' programs from this `folder`, which has the packages of make dist (default: as last time)")
	f.StringVar(&h.URL, "url", "",
		"the `address` of a folder in which you will publish the programs, to keep them out of the repository")
	f.StringSliceVar(&h.Systems, "systems", nil, "serve all systems, or only some of "+
		strings.Join(handout.AllSystems, ", ")+" (default: as in the last handout)")
}

func (h *handoutCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	h.Dir = args[0]
	if h.Dir == "" {
		return errors.New("name a folder: make handout OUT=../handout")
	}
	if course.IsInHandout() {
		return errStudentsGrader
	}
	if err := checkOutsideCourse(h.Dir); err != nil {
		return err
	}

	h.URL = cmp.Or(h.URL, h.LastURL())
	if err := h.programs.open(); err != nil {
		return err
	}
	h.Systems = h.programs.systems(h.Systems, h.LastSystems())
	if err := h.Check(); err != nil {
		return err
	}

	progress := cli.NewProgress(std.Err)
	s := cli.ScreenFor(std.Out)
	err := h.writeRepository(ctx, std.Invocation, s, progress)
	progress.Done()
	return errors.Join(s.Print(std.Out), err)
}

// checkOutsideCourse returns an error if a handout in dir would become a part of the course.
func checkOutsideCourse(dir string) error {
	absolute, _ := filepath.Abs(dir) // This fails only without a working directory, where there is no course.
	for _, part := range []string{"features", "golden", "starter", builtin.FrameFolder} {
		folder, _ := filepath.Abs(part)
		if below, err := filepath.Rel(folder, absolute); err == nil && filepath.IsLocal(below) {
			return fmt.Errorf("a handout in %s would become a part of your course: name another folder, "+
				"such as ../handout", part)
		}
	}
	return nil
}

func (h *handoutCommand) writeRepository(
	ctx context.Context, in text.Invocation, s *text.Screen, progress *cli.Progress,
) error {
	if !course.HasRules(os.DirFS("features")) {
		create := text.Invocation{Grader: in.Grader, Folder: "course"}.Command("init")
		return fmt.Errorf("no folder features here has a rule with @points. Go to the folder of your course. "+
			"If you have none yet, write Muster's own into a folder:\n  %s", create)
	}

	progress.Start("checking the course")
	whole, err := grading.LoadCourse(course.Sources{Features: "features", Invocation: in})
	if err != nil {
		return err
	}
	if whole.AskedOps() == nil {
		return errors.New(noHandout + " Nothing was changed")
	}

	// Gathering the programs writes nothing but temporary files, so it need not wait for the checks.
	var programs handout.Programs
	var gathering errgroup.Group
	ctx, stop := context.WithCancel(ctx)
	defer func() { stop(); _ = gathering.Wait() }()
	gathering.Go(func() error {
		return panics.Try(func() (err error) {
			programs, err = h.GatherPrograms(ctx, h.programs.supply, func(system string) {
				progress.Start("preparing the programs for " + system)
			})
			return err
		})
	})

	if err := checkUnsolved(ctx, s, whole); err != nil {
		return err
	}
	if err := cmp.Or(submission.CheckStarters(h.Source), submission.CheckBuiltInStarters()); err != nil {
		return err
	}
	coverage, err := grading.Cover(ctx, whole)
	if err != nil {
		return err
	}
	if err := gathering.Wait(); err != nil || len(programs) == 0 {
		return h.programs.explain(err)
	}

	isPublished := programs.Build() == h.LastBuild() && strings.TrimRight(h.URL, "/") == h.LastURL()
	earlier := h.earlierHandouts(whole)
	written, err := h.WriteRepository(whole, programs)
	if written.Backup != "" { // After an error, the next run would no longer know of it.
		s.Wrap("", "The earlier handout had no list of its files. Those that the update replaces or deletes, "+
			"with any edits of yours, are kept in "+written.Backup)
		s.Gap()
	}
	if err != nil {
		return err
	}
	public, err := h.loadPublished()
	if err != nil {
		return fmt.Errorf("the handout does not work without the hidden rules: %w", err)
	}
	if err := cmp.Or(h.programs.remember(), whole.WriteHandouts(earlier.With(whole))); err != nil {
		s.Wrap("", text.EscapeLine(fmt.Sprintf("The handout is complete, but Muster could not remember it for later "+
			"runs of handout and class: %v. Repeat the command when that file can be written.", err)))
		s.Gap()
	}

	s.Wrap("", fmt.Sprintf("%s is the students' repository: course %s, %v points.", h.Dir, public.Sum, public.Points()))
	if whole.HasHiddenRules() {
		s.Wrap("", fmt.Sprintf("With its hidden rules, your course has %v points.", whole.Points()))
	}

	s.Wrap("", "For students without Git, the handout is packed in "+h.Archive())

	if written.Others != nil {
		s.Gap()
		s.Wrap("", "These files of yours are in the folder, but not in the archive:")
		s.Wrap("  ", text.EscapeLine(strings.Join(written.Others, ", ")))
	}

	s.Gap()
	h.programs.describe(s, h.Systems)
	switch {
	case h.URL == "":
		s.Wrap("", "The handout has the grader and the lab in it. Publish only the repository or the archive.")
	case isPublished:
		s.Wrap("", "The programs have not changed. If "+h.URL+" already has the files in "+h.ProgramsDir()+
			", publish only the repository or the archive.")
	default:
		s.Wrap("", "The programs are new. First add the files in "+h.ProgramsDir()+" to "+h.URL+
			", and keep the older ones there. Then publish the repository or the archive.")
	}

	printWarnings(s, rubricWarnings(whole, coverage))
	printEarlyWarning(s, coverage.Early)
	return nil
}

// loadPublished returns the course that the handout has.
func (h *handoutCommand) loadPublished() (*course.Course, error) {
	return grading.LoadCourse(course.Sources{Features: filepath.Join(h.Dir, "features")})
}

// earlierHandouts returns the courses that the students of this handout may have had before. A new handout is for
// another class, which has had none. If the course's folder remembers none, the handout itself may still show the last.
func (h *handoutCommand) earlierHandouts(whole *course.Course) course.Handouts {
	if h.LastBuild() == "" { // A run that was killed may have begun the handout, but none has finished it.
		return nil
	}

	earlier := whole.ReadHandouts()
	if earlier == nil && h.IsComplete() {
		if last, err := h.loadPublished(); err == nil {
			return earlier.With(last)
		}
	}
	return earlier
}

// checkUnsolved returns an error if somebody has done a part of the exercise in the Go starter. Only Muster's
// source has that. Without Go, the checks of its text have to do.
func checkUnsolved(ctx context.Context, s *text.Screen, c *course.Course) (err error) {
	if !canGrade(".", goStarter) {
		return nil
	}

	limits := student.DefaultLimits()
	if limits.Sandbox, err = sandbox.Find(sandbox.Portable); err != nil {
		return err
	}

	settings := grading.Settings{Mode: grading.Final, Limits: limits}
	r, err := grading.Grade(ctx, "starter", grading.Loaded(c), settings)
	if err == nil && !checkProgram(s, r, false) {
		return errors.New("the starter cannot be handed out like this")
	}
	return err
}
