package command

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"muster/grader/internal/cli"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// This file has the defaults that spare a student all arguments: the folder and the page.

// findFolder returns the submission that the user has named, or else the student's own folder. If the
// student has to choose one first, it prints how, and the error wraps cli.ErrWrong.
func findFolder(std cli.Streams) (string, error) {
	dir, err := submission.FindFolder(std.Invocation.Folder)
	several, ok := errors.AsType[*submission.SeveralFolders](err)
	if !ok {
		return dir, err
	}

	return "", cmp.Or(printChoice(std, severalFoldersReport(several)), errors.Join(err, cli.ErrWrong))
}

// printChoice prints a severalFoldersReport, with the commands last.
func printChoice(std cli.Streams, r *report.Report) error {
	s := text.NewScreen(cli.StyleFor(std.Out))
	s.Wrap("", s.Bold(r.Next))
	s.Indent("", r.Build.Output)
	return s.Print(std.Out)
}

// severalFoldersReport returns the report of a student who has to choose a folder. It has no score.
func severalFoldersReport(several *submission.SeveralFolders) *report.Report {
	r := report.New(strings.Join(several.Dirs, ", "))
	r.Next = text.Capitalize(several.Error()) + "."
	r.Build.Output = several.Advice()
	return r
}

// offerLanguages adds the choice of a language to the error of a missing runtime, if the student has
// not begun. The handout's own starter is in Go, which many students do not have.
func offerLanguages(err error, dir string, in text.Invocation) error {
	if _, ok := errors.AsType[*student.RuntimeError](err); !ok || in.Folder != "" || submission.HasCode(dir) {
		return err
	}

	current, readErr := submission.Read(dir)
	if readErr != nil {
		return err
	}
	advice := fmt.Sprintf("The folder %s is for %v. To choose another language:",
		text.EscapeLine(dir), current.Language)
	err = fmt.Errorf("%w\n\n%s", err, advice)
	for l := range submission.Other {
		if l != current.Language {
			err = cli.WithCommand(err, in.New(strings.ToLower(l.String())))
		}
	}
	return err
}

// ownPage returns the file of the page that follows the student's gradings. It is beside the grader in
// the folder .bin, or else in the user's cache. The working directory would not do, since it may be
// somebody else's submission.
func ownPage() (string, error) {
	const name = "report.html"

	if self, err := os.Executable(); err == nil && filepath.Base(filepath.Dir(self)) == ".bin" {
		return filepath.Join(filepath.Dir(self), name), nil
	}

	cache, err := os.UserCacheDir()
	if err != nil {
		return "", fmt.Errorf("finding a folder for the page: %w", err)
	}
	return filepath.Join(cache, "muster", name), os.MkdirAll(filepath.Join(cache, "muster"), 0o777)
}

// savePage writes a report to a page, which is ownPage if it is "", and returns the page's address. A
// browser that shows the page loads it again.
func savePage(page string, r *report.Report) (address string, err error) {
	if page == "" {
		if page, err = ownPage(); err != nil {
			return "", err
		}
	}

	followed := *r
	followed.Follow = report.NewFollow(page)
	save := func(r *report.Report) error { return report.Save(page, report.WriteHTML, r) }
	if err := report.Safely(&followed, save); err != nil {
		return "", err
	}
	return cli.FileAddress(page), followed.Follow.Announce()
}
