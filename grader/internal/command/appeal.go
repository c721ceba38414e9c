package command

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/class"
	"muster/grader/internal/class/export"
	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

func defineAppeal() cli.Command {
	c := &appealCommand{}
	return cli.Command{
		Name:  "appeal",
		Args:  "EXPORT STUDENT",
		About: "grade one student of a class again, and show why",
		Flags: c.addFlags,
		Run:   c.offeringContainer(c.run),
		Examples: []string{
			"grader appeal submissions.zip annlee",
			`grader appeal --out lab-3 submissions.zip "Ann Lee"`,
		},
	}
}

// appealCommand repeats the grading of one upload, and compares the score with the stored one.
type appealCommand struct {
	classGrader
	out string
}

func (c *appealCommand) addFlags(f *pflag.FlagSet) {
	c.classGrader.addFlags(f)
	c.seedOption.Usage += " (default: that of the results)"
	f.StringVar(&c.out, outFlag, defaultOut, "the `folder` with the class's results, which is only read")
}

func (c *appealCommand) run(ctx context.Context, std cli.Streams, args []string) error {
	exportPath, student := args[0], args[1]
	store, err := class.Read(c.out)
	if err != nil {
		return err
	}
	taken, err := c.takeOver(store)
	if err != nil {
		return err
	}
	printTakenOver(std.Out, c.out, taken)

	loaded, err := c.load(std.Invocation, exportPath)
	if err != nil {
		return err
	}
	seed, err := c.storedSeed(store)
	if err != nil {
		return err
	}

	all, err := export.Open(exportPath, c.out)
	if err != nil {
		return err
	}
	defer all.Close()
	appeal, err := store.Appeal(all.Roster, student)
	if err != nil {
		return err
	}

	grade, err := c.subprocess(gradeWords, loaded, seed, all.Roster, append(store.Neighbours(), exportPath))
	if err != nil {
		return err
	}
	r, err := showUpload(ctx, std, grade, loaded, appeal.Upload)
	if r == nil {
		return err
	}

	changes := c.terms(loaded, seed, appeal.Terms.Disclose()).ChangesSince(appeal.Terms)
	if appeal.IsChanged {
		changes = slices.Insert(changes, 0, class.Change{Term: "the upload's files"})
	}
	if r.Work != nil && appeal.Runtime != "" {
		if runtime := class.RuntimesOf(r.Work, c.runtimes(ctx)); runtime != appeal.Runtime {
			changes = append(changes, class.Change{Term: "the runtime", Was: appeal.Runtime, Is: runtime})
		}
	}
	return errors.Join(err, writeComparison(std.Out, appeal, r, changes))
}

// showUpload grades an upload as a class does, and prints every problem. The hidden rules must stay hidden
// in that run, so that it gives the class's score. If one of them fails, a second run shows why.
func showUpload(
	ctx context.Context, std cli.Streams, grade class.Subprocess, loaded *course.Course, u export.Upload,
) (*report.Report, error) {
	if u.Problem != "" {
		return report.New(u.Name), text.WriteParagraphs(std.Out, u.Problem)
	}

	grade.Args, grade.Out = append(grade.Args, "--all"), std.Out
	text.WriteLine(std.Err, "Grading "+u.Name+" again.")
	r, err := grade.Grade(ctx, u.Path)
	if err != nil || !r.FailsHiddenRule() {
		return r, err
	}

	hidden, err := loaded.Select(course.OnlyHidden)
	if err != nil {
		return r, err
	}
	grade.Args, grade.Course = append(grade.Args, "--"+tagFlag+"="+course.OnlyHidden.Tags), hidden.Sum
	fmt.Fprint(std.Out, "\nThe hidden rules follow. This part is only for you.\n\n")
	_, err = grade.Grade(ctx, u.Path)
	return r, err
}

// writeComparison writes whether a new report has the stored score, and what has changed since.
func writeComparison(w io.Writer, a *class.Appeal, r *report.Report, changes []class.Change) error {
	stored, now := "no score", "no score"
	if a.Score != nil {
		stored = a.Score.PointsInWords()
	}
	if r.Verdict != report.NotGraded {
		now = r.PointsInWords()
	}

	s := &text.Screen{}
	s.Line("")
	if changes != nil {
		s.Line("Since the class was graded, this has changed:")
		s.Indent("", class.ListChanges(changes))
	} else if now != stored {
		s.Wrap("", "The upload and the terms have not changed. So the program fails only now and then, "+
			"or it depends on this machine.")
	}
	if a.Adjustments != nil {
		s.Wrap("", "In the last run, the score was adjusted: "+strings.Join(a.Adjustments, " "))
	}
	if a.InGradebook != nil {
		s.Wrap("", "In the gradebook, once the last run is imported, "+text.Enumerate(a.InGradebook)+".")
	}

	if now == stored {
		s.Wrap("", fmt.Sprintf("%s gets the stored score again: %s.", a.Upload.Name, now))
	} else {
		s.Wrap("", fmt.Sprintf("%s gets another score: %s. The results have %s.", a.Upload.Name, now, stored))
	}
	return s.Print(w)
}
