package command

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/course/builtin"
	"muster/grader/internal/systemfile"
	"muster/grader/internal/text"
)

func defineInit() cli.Command {
	return cli.Command{
		Name:     "init",
		Args:     "DIR",
		About:    "write the built-in course into a new folder, to change it",
		Run:      runInit,
		Examples: []string{"grader init course"},
	}
}

var errStudentsGrader = errors.New("this is the grader of a handout, which has only the handout's course. " +
	"For a course of your own, install Muster")

// runInit writes the built-in course, with its exercise and guides, into a new or empty folder.
func runInit(_ context.Context, std cli.Streams, args []string) error {
	dir := args[0]
	if course.IsInHandout() {
		return errStudentsGrader
	}
	if err := checkEmpty(dir); err != nil {
		return err
	}
	if err := makePrivate(dir); err != nil {
		return err
	}
	if err := fill(dir, builtin.Workspace()); err != nil {
		return err
	}

	s := cli.ScreenFor(std.Out)
	s.Wrap("", text.EscapeLine(dir)+" now has the course in features and golden, and the exercise in starter.")
	s.Indent("Read: ", filepath.ToSlash(filepath.Join(dir, "README.md")))
	s.Gap()
	s.Line("To check the course, and to see its rubric:")
	if isWithin(".", dir) {
		s.Indent("  ", std.Invocation.Command("check"))
	} else {
		s.Indent("  ", std.Invocation.Command("check", "--"+featuresFlag+"="+filepath.Join(dir, "features")))
	}
	return s.Print(std.Out)
}

// checkEmpty returns an error unless a folder is missing, or has only what Git or a system adds.
func checkEmpty(dir string) error {
	if dir == "" || dir == "~" {
		return errors.New("name a new or empty folder, such as course")
	}

	entries, err := os.ReadDir(dir)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("%w. Name a new or empty folder", err)
	}
	for _, entry := range entries {
		if name := entry.Name(); name != ".git" && !systemfile.Is(name) {
			return fmt.Errorf("%s has %s in it, so nothing was written. Name a new or empty folder",
				text.EscapeLine(dir), text.EscapeLine(name))
		}
	}
	return nil
}

// makePrivate creates a course's folder, or closes the empty one. It will have hidden rules and downloads, and
// the machine may be shared with the class. The folders above it follow the umask.
func makePrivate(dir string) error {
	if err := os.MkdirAll(dir, 0o777); err != nil {
		return err
	}
	_ = os.Chmod(dir, 0o700) // This fails for a folder that another account has made for the course.
	return nil
}

// fill writes files into an empty folder. They replace nothing, so it does not wait for the disk.
func fill(dir string, files map[string][]byte) error {
	for name, content := range files {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o777); err != nil {
			return err
		}
		if err := os.WriteFile(file, content, builtin.ModeOf(name)); err != nil {
			return err
		}
	}
	return nil
}
