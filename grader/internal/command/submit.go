package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

func defineSubmit() cli.Command {
	c := &submitCommand{settings: learnerSettings()}
	return cli.Command{
		Name:  "submit",
		Args:  cli.OwnFolder,
		About: "write the zip to hand in, and grade it as in class",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader submit",
		},
	}
}

// submitCommand packs a program, grades what it has packed, and adds a record of that run to the zip.
type submitCommand struct {
	settings
	out           string
	allowsScripts bool
}

func (s *submitCommand) addFlags(f *pflag.FlagSet) {
	s.settings.addFlags(f)
	hideSelection(f)
	f.StringVar(&s.out, "out", "", "write the zip to this `file` (default: "+submission.ZipFile+")")
	f.BoolVar(&s.allowsScripts, scriptsFlag, false, "accept a run script, if your instructor allows one")
}

func (s *submitCommand) run(ctx context.Context, std cli.Streams, _ []string) error {
	if kindOfWork(s.out) != uploadFile { // This command is meant to write an upload.
		if err := checkOutputName(std.Invocation, "out", s.out, submission.ZipFile); err != nil {
			return err
		}
	}

	if err := s.checkWholeCourse(); err != nil {
		return err
	}
	s.out = cmp.Or(s.out, submission.BesideStarters(submission.ZipFile))
	s.sources.IsFinal = true
	load, err := s.start(std.Invocation)
	if err != nil {
		return err
	}

	picked, err := findFolder(std)
	if err != nil {
		return err
	}
	paths := append(picked.paths, picked.others...) // The folder that grade takes goes first, and so wins a tie.

	screen := cli.ScreenFor(std.Out)
	upload, choice, err := s.findWork(ctx, std, paths, load)
	if missing, ok := errors.AsType[*submission.NoProgram](err); ok {
		screen.Wrap("", "Nothing to hand in: "+missing.Reason+".")
		if choice != nil {
			screen.Wrap("", choice.Best.OverrideNote())
		}
		if _, err := os.Stat(s.out); err == nil {
			screen.Wrap("", s.out+" is from an earlier run, and has not changed.")
		}
		offerWorkBeside(screen, workBeside(std.Invocation), std.Invocation)
		if choice != nil && s.lacksOnlyPermission(choice.Best) {
			screen.Gap()
			screen.Line("Remove run if you do not need it. If your instructor allows run scripts, use:")
			screen.Paste("  " + std.Invocation.Command("submit", "--"+scriptsFlag))
		}
		return cmp.Or(screen.Print(std.Out), cli.ErrWrong)
	} else if err != nil {
		return offerEachStarter(err, std.Invocation)
	}
	if err := report.Save(s.out, submission.WriteZip, choice.Best); err != nil {
		return err
	}

	s.Mode = grading.Final
	r, err := s.grade(ctx, std, pick{paths: []string{s.out}}, load)
	if r == nil {
		return fmt.Errorf("%s is written, but could not be tested: %w", s.out, err)
	}

	c, _ := load() // There would be no report if this had failed.
	if r.Graded != nil {
		choice.Best.Record = grading.NewSubmitRecord(cli.Version, c, r)
	}
	if err := report.Save(s.out, submission.WriteZip, choice.Best); err != nil {
		return err
	}

	beaten := beatenWork(upload, choice, paths)
	if beaten != nil {
		screen.Wrap("", screen.Bold(fmt.Sprintf("Packed %s, since it earns more than %s.",
			text.EscapeLine(choice.Best.Dir), text.EscapeLine(beaten.Dir))))
		screen.Gap()
	}

	s.describe(screen, upload, choice, r, std.Invocation)
	if r.Verdict != report.NotGraded {
		if beaten != nil && upload.CompareDates(beaten, choice.Best) >= 0 {
			offerNewestWork(screen, beaten, std.Invocation)
		} else if r.Verdict != report.Pass {
			offerRepair(screen, upload, choice, r, c, std.Invocation)
		}

		screen.Gap()
		screen.Line("If you have uploaded other files before, remove them.")
		screen.Paste("Hand in this file: " + s.out)
	}

	if err := errors.Join(err, screen.Print(std.Out)); err != nil || r.Verdict == report.Pass {
		return err
	}
	return cli.ErrWrong
}

// findWork returns the student's work and its best program. If that program must not be packed, findWork
// returns it together with the error.
func (s *submitCommand) findWork(
	ctx context.Context, std cli.Streams, paths []string, load grading.Loader,
) (*submission.Upload, *grading.Choice, error) {
	upload, err := submission.Open(paths...)
	if err != nil {
		return nil, nil, err
	}
	if err := upload.DropArchive(filepath.Base(s.out)); err != nil { // That file is about to be replaced.
		return nil, nil, err
	}

	for _, program := range upload.Programs {
		program.Record = nil // The folder may have been unpacked from an earlier zip.
	}

	progress := cli.NewProgress(std.Err)
	defer progress.Done()

	s.showOn(progress)
	s.SourceOnly = !s.allowsScripts
	choice, err := grading.Choose(ctx, upload, load, s.Settings)
	if err != nil {
		return nil, nil, err
	}
	return upload, choice, s.check(upload, choice.Best)
}

// check returns a *submission.NoProgram if a program must not be packed, such as an untouched starter.
func (s *submitCommand) check(upload *submission.Upload, work *submission.Submission) error {
	switch {
	case work.Err != nil:
		return work.Err
	case s.lacksOnlyPermission(work):
		return work.RefuseScripts()
	case !upload.IsBegun && len(work.OwnFiles()) == 0:
		return submission.NoProgramf("%s has no work of yours yet", work.Top())
	}
	return nil
}

// lacksOnlyPermission reports whether a program has a run script, which the user has not allowed.
func (s *submitCommand) lacksOnlyPermission(work *submission.Submission) bool {
	return work.Err == nil && work.Language == submission.Other && !s.allowsScripts
}

// offerEachStarter extends an error about a missing runtime, which one of several starter folders needs: it
// adds the commands that hand in one folder without trying the others.
func offerEachStarter(err error, in text.Invocation) error {
	if _, ok := errors.AsType[*student.RuntimeError](err); !ok || in.Folder != "" {
		return err
	}

	err = fmt.Errorf("%w\n\n%s", err, "Nothing was written. To hand in one folder without trying the others:")
	for _, dir := range submission.StartersWithWork() {
		in.Folder = dir
		err = cli.WithCommand(err, in.Command("submit"))
	}
	return err
}

// offerWorkBeside says how to grade and to hand in the work beside the starter folders, if there is any.
func offerWorkBeside(screen *text.Screen, dirs []string, in text.Invocation) {
	report.OfferWorkBeside(screen, dirs, in)
	if dirs != nil {
		screen.Wrap("      ", "That work was not packed. To hand it in, replace grade by submit.")
	}
}

// beatenWork returns the program in the starter folder that grade takes, if one in another folder earns
// more. Otherwise it returns nil.
func beatenWork(upload *submission.Upload, choice *grading.Choice, paths []string) *submission.Submission {
	work := upload.FirstIn(paths)
	if work == nil || work.Dir == choice.Best.Dir {
		return nil
	}

	trial := choice.Trials[slices.Index(upload.Programs, work)]
	best := choice.Trials[slices.Index(upload.Programs, choice.Best)]
	if trial.Outcome == report.NotNeeded || trial.Points == best.Points {
		return nil
	}
	return work
}

// describe says what is in the zip file, and what it scores.
func (s *submitCommand) describe(
	screen *text.Screen, upload *submission.Upload, choice *grading.Choice, r *report.Report, in text.Invocation,
) {
	const maxNames = 3 * text.Columns

	work := choice.Best
	names := text.Truncate(text.EscapeLine(strings.Join(work.Files.Names(), ", ")), maxNames)
	screen.Wrap("", fmt.Sprintf("%s has your program in %v, from %s: %s.",
		s.out, work.Language, text.EscapeLine(work.Dir), names))
	if work.Ignored != nil || upload.Unreadable != nil {
		screen.Wrap("note: ", upload.Describe(work))
	}
	screen.Wrap("note: ", choice.Trials.InWords())
	if r.IsBuiltInCourse {
		screen.Wrap("note: ", report.BuiltInNote)
	}
	offerWorkBeside(screen, r.Beside, in)
	screen.Gap()

	if r.Verdict == report.NotGraded {
		screen.Wrap("", "It cannot be graded. "+r.Next)
		return
	}
	screen.Wrap("", "Score: "+r.PointsInWords()+". "+
		"Your instructor uses other random tests, and may have hidden rules.")
	if r.Runtime != "" {
		screen.Wrap("", "It was graded with "+r.Runtime+".")
	}
}

// offerNewestWork leads the student back to work that was not packed. What is wrong with the packed program
// is left out, since that may be an old copy.
func offerNewestWork(screen *text.Screen, newest *submission.Submission, in text.Invocation) {
	in.Folder = newest.OnDisk()

	screen.Gap()
	screen.Wrap("", "To hand in your work in "+text.EscapeLine(newest.Dir)+" instead, fix it and submit again.")
	screen.Line("To see what to fix:")
	screen.Paste("  " + in.Command("grade"))
}

// offerRepair says what to fix first in the packed program.
func offerRepair(
	screen *text.Screen, upload *submission.Upload, choice *grading.Choice,
	r *report.Report, c *course.Course, in text.Invocation,
) {
	work := choice.Best
	if slices.Contains(submission.StarterFolders(), work.Top()) {
		upload = cmp.Or(submission.OpenHandout(), upload) // A single file may lie beside the folder.
	}
	if choice.Trials != nil {
		in.Folder = work.OnDisk() // Without a name, grade may take another folder.
	}
	_, note := upload.OtherVersions(work, c.GradedOps()) // The zip file may lack the files that this names.

	screen.Gap()
	screen.Wrap("note: ", note)
	screen.Wrap("note: ", work.OverrideNote())
	screen.Gap()
	screen.Wrap("", r.Next)
	screen.Line("To see what to fix:")
	screen.Paste("  " + in.Command("grade"))
}
