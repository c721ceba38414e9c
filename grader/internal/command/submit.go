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
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

func defineSubmit() cli.Command {
	c := &submitCommand{}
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

// submitCommand packs a program, and grades what it has packed.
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
	if err := s.checkWholeCourse(); err != nil {
		return err
	}
	s.out = cmp.Or(s.out, submission.BesideStarters(submission.ZipFile))
	dir, err := findFolder(std)
	if errors.Is(err, cli.ErrWrong) {
		text.WriteParagraphs(std.Out, "", "No new "+s.out+" was written. Choose a folder, and then submit again.")
	}
	if err != nil {
		return err
	}
	load, err := s.start()
	if err != nil {
		return err
	}

	screen := cli.ScreenFor(std.Out)
	work, err := s.read(dir)
	if missing, ok := errors.AsType[*submission.NoProgram](err); ok {
		screen.Wrap("", "Nothing to hand in: "+missing.Reason+".")
		if _, err := os.Stat(s.out); err == nil {
			screen.Wrap("", s.out+" is from an earlier run, and has not changed.")
		}
		if work != nil {
			screen.Gap()
			screen.Line("Remove run if you do not need it. If your instructor allows run scripts, use:")
			screen.Paste("  " + std.Invocation.Command("submit", "--"+scriptsFlag))
		}
		return cmp.Or(screen.Print(std.Out), cli.ErrWrong)
	} else if err != nil {
		return err
	}
	if err := report.Save(s.out, submission.WriteZip, work); err != nil {
		return err
	}

	s.Mode = grading.Final
	r, err := s.grade(ctx, std, s.out, load)
	if r == nil {
		return fmt.Errorf("%s is written, but could not be tested: %w", s.out, err)
	}

	c, _ := load() // There would be no report if this had failed.
	s.describe(screen, withSurroundings(work), r, c, std.Invocation)
	if err := errors.Join(err, screen.Print(std.Out)); err != nil || r.Verdict == report.Pass {
		return err
	}
	return cli.ErrWrong
}

// read returns the program to pack. It rejects an untouched starter, and the zip file that an
// earlier submit wrote. If the only objection is a run script, read returns both the program and
// the error.
func (s *submitCommand) read(dir string) (*submission.Submission, error) {
	work, err := submission.Read(dir)
	switch {
	case err != nil:
		return nil, err
	case work.Packed && slices.Contains(strings.Split(filepath.ToSlash(work.Dir), "/"), filepath.Base(s.out)):
		return nil, submission.NoProgramf("that program is packed already. Name its folder instead")
	case !work.HasCode():
		return nil, submission.NoProgramf("%s has no work of yours yet", dir)
	case !s.allowsScripts:
		return work, work.RefuseScripts()
	}
	return work, nil
}

// withSurroundings returns the program in a starter folder as it is found in the whole handout, so that
// other versions and archives beside that folder are named too. It returns any other program unchanged.
func withSurroundings(work *submission.Submission) *submission.Submission {
	if slices.Contains(submission.StarterFolders(), work.Dir) {
		if whole, err := submission.Read(filepath.Dir(work.Dir)); err == nil && whole.Dir == work.Dir {
			return whole
		}
	}
	return work
}

// describe says what is in the zip file, what it scores, and what to do.
func (s *submitCommand) describe(
	screen *text.Screen, work *submission.Submission, r *report.Report, c *course.Course, in text.Invocation,
) {
	const maxNames = 3 * text.Columns

	names := text.Truncate(text.EscapeLine(strings.Join(work.Files.Names(), ", ")), maxNames)
	screen.Wrap("", fmt.Sprintf("%s has your program in %v, from %s: %s.",
		s.out, work.Language, text.EscapeLine(work.Dir), names))
	if work.Ignored != nil {
		screen.Wrap("note: ", work.Source)
	}
	screen.Gap()

	if r.Verdict == report.NotGraded {
		screen.Wrap("", "It cannot be graded. "+r.Next)
		return
	}
	screen.Wrap("", "Score: "+r.PointsInWords()+". "+
		"Your instructor uses other random tests, and may have hidden rules.")
	if r.Runtime != "" {
		screen.Wrap("", "It was graded with "+r.Runtime+".")
		if work.Language == submission.Python || work.Language == submission.JavaScript {
			screen.Wrap("", "If your instructor has an older version, try your program with that too.")
		}
	}

	if r.Verdict != report.Pass {
		_, note := work.OtherVersions(c.GradedOps()) // The zip file may lack the files that this names.
		screen.Gap()
		screen.Wrap("note: ", note)
		screen.Gap()
		screen.Wrap("", r.Next)
		screen.Line("To see what to fix:")
		screen.Paste("  " + in.Command("grade"))
	}
	screen.Gap()
	screen.Line("If you have uploaded other files before, remove them.")
	screen.Paste("Hand in this file: " + s.out)
}
