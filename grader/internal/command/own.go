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

// This file provides the defaults that let a student run commands without arguments: which folder
// to grade, and where to write the report page.

// findFolder returns the submission that the user has named, or else the student's own folder. If
// several folders qualify, findFolder prints how to choose between them, and returns an error that
// wraps cli.ErrWrong.
func findFolder(std cli.Streams) (string, error) {
	dir, err := submission.FindFolder(std.Invocation.Folder)
	several, ok := errors.AsType[*submission.SeveralFolders](err)
	if !ok {
		return dir, err
	}

	return "", cmp.Or(printChoice(std, severalFoldersReport(several)), errors.Join(err, cli.ErrWrong))
}

// printChoice prints a report from severalFoldersReport: first the explanation, and then the
// commands that choose a folder.
func printChoice(std cli.Streams, r *report.Report) error {
	s := cli.ScreenFor(std.Out)
	s.Wrap("", s.Bold(r.Next))
	s.Indent("", r.Build.Output)
	return s.Print(std.Out)
}

// severalFoldersReport returns a report, without a score, that asks the student to choose one of
// several folders.
func severalFoldersReport(several *submission.SeveralFolders) *report.Report {
	r := report.New(strings.Join(several.Dirs, ", "))
	r.Next = text.Capitalize(several.Error()) + "."
	r.Build.Output = several.Advice()
	return r
}

// offerLanguages extends an error about a missing runtime, if the student has not written any code
// yet: it adds the commands that create a starter in each other language. The handout's default
// starter is in Go, which many students have not installed.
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

// ownPage returns the default path of the report page, which is rewritten whenever the student
// grades. The page is beside the grader in the folder .bin, or else in the user's cache. It is not
// in the working directory, since that may be somebody else's submission.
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

// savePage writes a report as HTML to the file page, or to ownPage if page is "", and returns the
// file's URL. A browser that has the page open reloads it.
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
