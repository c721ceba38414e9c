package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/class/export"
	"muster/grader/internal/cli"
	"muster/grader/internal/quiz"
	"muster/grader/internal/text"
)

func defineQuiz() cli.Command {
	c := &quizCommand{}
	return cli.Command{
		Name:  "quiz",
		Args:  "EXPORT...",
		About: "write a quiz on each student's own code, and its key",
		Flags: c.addFlags,
		Run:   c.offeringContainer(c.run),
		Examples: []string{
			"grader quiz submissions.zip",
			"grader quiz --out lab-3 submissions.zip late.zip",
			`grader quiz --student "Ann Lee" submissions.zip`,
		},
	}
}

// quizCommand writes a quiz for a class that has been graded.
type quizCommand struct {
	classGrader
	out, student string
}

func (c *quizCommand) addFlags(f *pflag.FlagSet) {
	c.classGrader.addFlags(f)
	c.seedOption.Usage = "the seed of the cases (default: that of the results)"
	f.StringVar(&c.out, outFlag, defaultOut, "the `folder` with the class's results, into which the quiz is written")
	f.Func("student", "write a separate sheet with other cases, for the student with this `name` or id", c.setStudent)
}

func (c *quizCommand) setStudent(name string) error {
	if c.student != "" || strings.TrimSpace(name) == "" {
		return errors.New("give one name or id, and repeat the command for each further student")
	}
	c.student = name
	return nil
}

func (c *quizCommand) run(ctx context.Context, std cli.Streams, exportPaths []string) error {
	store, err := class.Read(c.out)
	if err != nil {
		return err
	}
	if err := store.Lock(); err != nil {
		return err
	}
	defer store.Close()

	dir := filepath.Join(c.out, class.QuizFolder)
	if err := quiz.CheckFolder(dir); err != nil {
		return err
	}
	taken, err := c.takeOver(store)
	if err != nil {
		return err
	}
	printTakenOver(std.Out, c.out, taken)

	// The ungraded uploads are named below the progress, and also before an error, which they may explain.
	ungraded := &text.Screen{}
	s, err := c.prepareSitting(ctx, std, store, exportPaths, ungraded)
	if err := errors.Join(ungraded.Print(std.Out), err); err != nil {
		return err
	}
	failure, earlier := s.MachineError(), s.Files(dir).Sheets
	if _, err := os.Stat(earlier); err == nil && failure != nil {
		return fmt.Errorf("%w\n\nNothing has changed. For sheets without those programs, delete %s", failure, earlier)
	}
	files, err := s.Save(dir)
	if err != nil {
		return fmt.Errorf("writing the quiz: %w", err)
	}
	return errors.Join(printQuiz(std.Out, s, files), failure)
}

// prepareSitting returns the sitting with all its sheets. It writes to ungraded which uploads of the exports
// have not been graded.
func (c *quizCommand) prepareSitting(
	ctx context.Context, std cli.Streams, store *class.Store, exportPaths []string, ungraded *text.Screen,
) (*quiz.Sitting, error) {
	loaded, err := c.load(std.Invocation, exportPaths...)
	if err != nil {
		return nil, err
	}
	q := &quiz.Quiz{}
	if q.Syllabus, err = quiz.NewSyllabus(loaded); err != nil {
		return nil, err
	}
	if q.Seed, err = c.storedSeed(store); err != nil {
		return nil, err
	}

	progress := cli.NewProgress(std.Err)
	defer progress.Done()
	progress.Start("reading the submissions")

	var exports []export.Roster
	var all export.Roster
	for _, path := range exportPaths {
		e, err := export.Open(path, c.out)
		if err != nil {
			return nil, err
		}
		defer e.Close()
		exports, all.Uploads = append(exports, e.Roster), append(all.Uploads, e.Uploads...)

		names, err := store.Ungraded(e.Roster)
		if err != nil {
			return nil, err
		}
		listUngraded(ungraded, path, names)
	}

	s, err := quiz.NewSitting(q, store, exports, c.student)
	if err != nil {
		return nil, err
	}
	examine, err := c.subprocess([]string{examineName}, loaded, 0, all, slices.Concat(store.Neighbours(), exportPaths))
	if err != nil {
		return nil, err
	}

	counter := classProgress{log: std.Err, line: progress, began: time.Now(), waiting: s.Uploads()}
	progress.Start("")
	counter.update()
	if err := s.AddSheets(ctx, examine, counter.showFinding); err != nil {
		return nil, errors.New("stopped; no sheet and no key has changed")
	}
	return s, nil
}

// listUngraded names all ungraded uploads of an export. The advice comes last, since the list may be long.
func listUngraded(screen *text.Screen, exportPath string, names []string) {
	if names == nil {
		return
	}

	exportPath = text.EscapeLine(exportPath)
	screen.Wrap("", "These uploads in "+exportPath+" have not been graded:")
	for _, name := range names {
		screen.Wrap("  ", name)
	}
	screen.Wrap("", "The quiz leaves them out. Run class on "+exportPath+" first, and then repeat this command.")
	screen.Gap()
}

func (p *classProgress) showFinding(name string, f quiz.Finding) {
	p.graded++
	if f.Excerpt == nil {
		p.finish(name, "no questions on the code")
	} else {
		p.finish(name, "two questions on the code")
	}
}

// printQuiz says what is to be done with the files, and who has no questions on their own code.
func printQuiz(w io.Writer, s *quiz.Sitting, files quiz.Files) error {
	const maxNames = 8

	screen := &text.Screen{}
	screen.Gap()
	if missing := s.Missing(); missing != nil {
		screen.Wrap("", "No export has the upload that was graded for these students, so they are not asked about "+
			"their code. Name that export too:")
		screen.List(maxNames, len(missing), "  ", func(i int) { screen.Line("  " + missing[i]) })
		screen.Gap()
	}
	tellKept := func(words, file string) {
		if file != "" {
			screen.Wrap("", words)
			screen.Paste("  " + text.EscapeLine(file))
			screen.Gap()
		}
	}
	tellKept("The key has changed. For sheets that are already printed, use:", files.EarlierKey)
	tellKept("The earlier sheets may have edits of yours, and are kept in:", files.EarlierSheets)
	if files.IsRepeated && s.Only != "" {
		screen.Wrap("", "This is the same sheet as last time. For a third sitting, add --seed with a new number. "+
			"That sheet may repeat a question.")
		screen.Gap()
	}

	students, withCode := 0, 0
	for _, sheet := range s.Sheets {
		if !sheet.IsSpare() {
			students++
		}
		if sheet.Excerpt != nil {
			withCode++
		}
	}
	summary := fmt.Sprintf("Questions on their own code: %d of %s.", withCode, text.Count(students, "student"))
	if withCode < students {
		summary += " The key says why not."
	}
	screen.Wrap("", summary)
	screen.Paste(fmt.Sprintf("Print %s, on both sides: %s",
		text.Count(len(s.Sheets), "sheet"), text.EscapeLine(files.Sheets)))
	screen.Paste("The key, only for tutors: " + text.EscapeLine(files.Key))
	return screen.Print(w)
}
