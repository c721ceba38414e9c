package command

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/pflag"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

func defineNew() cli.Command {
	c := &newCommand{}
	return cli.Command{
		Name:  "new",
		Args:  "[LANGUAGE]",
		About: "create a starter: python, javascript, java or go",
		Flags: c.addFlags,
		Run:   c.run,
		Examples: []string{
			"grader new python",
		},
	}
}

// newCommand creates a folder with the starter of a language.
type newCommand struct {
	out string
}

func (n *newCommand) addFlags(f *pflag.FlagSet) {
	f.StringVar(&n.out, "out", "", "the folder to create (default: starter-LANGUAGE)")
}

func (n *newCommand) run(_ context.Context, std cli.Streams, args []string) error {
	language, err := submission.ParseLanguage(strings.Join(args, ""))
	if err != nil {
		return cli.WithCommand(fmt.Errorf("%w, as in this command", err), std.Invocation.New("python"))
	}

	dir := path.Clean(filepath.ToSlash(cmp.Or(n.out, submission.BesideStarters(language.StarterFolder()))))
	if n.out == "" && ownSources(std.Invocation).IsBuiltIn() {
		if err := addExercise(); err != nil {
			return err
		}
	}

	// If the language's untouched starter already exists, the student is switching back to it. Mark
	// it as the newest starter instead of creating it.
	if n.out == "" && !slices.Contains(submission.StartersWithWork(), dir) && submission.MarkNewest(dir) == nil {
		return printFirstStep(std, dir)
	}

	_ = os.MkdirAll(filepath.Dir(filepath.Clean(dir)), 0o755) // If this fails, so does Mkdir.
	if err := os.Mkdir(dir, 0o755); errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%s is already there, and stays as it is; go on working in it", dir)
	} else if err != nil {
		return err
	}
	for name, content := range newFiles(language, dir) {
		if err := os.WriteFile(filepath.Join(dir, name), content, 0o644); err != nil {
			return err
		}
	}

	return printFirstStep(std, dir)
}

// newFiles returns the files of a new starter in dir. Go's own tools need a module, which a handout has.
// Elsewhere the starter gets one, in which its packages have the same paths.
func newFiles(language submission.Language, dir string) submission.Files {
	files := language.NewFolder()
	if language == submission.Go && !isInModule(dir) {
		files["go.mod"] = student.GoModule(path.Join(student.ExerciseModule, language.StarterFolder()))
	}
	return files
}

func isInModule(dir string) bool {
	for dir, _ = filepath.Abs(dir); dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return true
		}
	}
	return false
}

// printFirstStep says how to begin in a new folder. It names no function, since the course decides
// which one comes first.
func printFirstStep(std cli.Streams, dir string) error {
	s := cli.ScreenFor(std.Out)
	if ownSources(std.Invocation).IsBuiltIn() {
		s.Wrap("note: ", report.BuiltInNote)
		s.Gap()
		s.Wrap("", dir+" is ready.")
		s.Indent("Read: ", report.LinkFrom(builtInRoot(), explain.Exercise))
	} else {
		s.Wrap("", fmt.Sprintf("%s is ready. Read %s.", dir, explain.Exercise))
	}
	s.Gap()

	if !slices.Contains(submission.StarterFolders(), dir) {
		std.Invocation.Folder = dir
	} else if others := submission.StartersWithWork(); others != nil {
		std.Invocation.Folder = dir
		s.Wrap("", "Your work in "+submission.ListFiles(others)+" can stay. Once you have written code here, "+
			"the grader takes the folder with the newest files, and you hand in the best.")
		s.Gap()
	}

	s.Line("To see your next step whenever you save:")
	s.Indent("  ", std.Invocation.Command("watch"))
	return s.Print(std.Out)
}
