package command

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/cli"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// This file provides the defaults that let a student run commands without arguments: which folder
// to grade, and where to write the report page.

// A pick is what a command grades.
type pick struct {
	paths  []string // paths has one or more folders or archives, whose best program is graded.
	others []string // others has the starter folders with work that were not taken.
}

// note says why the folder was taken. It returns "" if there was no other to take. After a clone or a copy,
// the newest files are not those that the student has saved last, so the note does not claim that.
func (p pick) note() string {
	if len(p.others) == 0 {
		return ""
	}

	reason := "its files are the newest"
	if submission.CurrentStarter() == p.paths[0] {
		reason = "you are in it"
	}
	return fmt.Sprintf("Took %s, since %s. There is also work in %s.",
		text.EscapeLine(p.paths[0]), reason, submission.ListFiles(p.others))
}

// findFolder picks the submission that the user has named, or else one starter folder. If the student has
// none yet, it prints how to create one, and returns cli.ErrWrong.
func findFolder(std cli.Streams) (pick, error) {
	dir, others, err := submission.FindFolder(std.Invocation.Folder)
	isNewLearner := errors.Is(err, submission.ErrNoFolder) && ownSources(std.Invocation).IsBuiltIn()
	if errors.Is(err, submission.ErrNotBegun) || isNewLearner {
		s := cli.ScreenFor(std.Out)
		s.Wrap("", s.Bold("Welcome. First, create your folder, in one of these languages:"))
		for l := range submission.Other {
			s.Paste("  " + std.Invocation.New(strings.ToLower(l.String())))
		}
		if isNewLearner {
			s.Gap()
			s.Wrap("", "If you already have a program, name its folder after the command.")
		}
		err = cmp.Or(s.Print(std.Out), cli.ErrWrong)
	}
	return pick{paths: []string{dir}, others: others}, err
}

// findAllFolders picks the submission that the user has named, or else all starter folders with work.
func findAllFolders(std cli.Streams) (pick, error) {
	picked, err := findFolder(std)
	dirs := append(picked.others, picked.paths...)
	slices.Sort(dirs) // A tie must end as it does in class.
	return pick{paths: dirs}, err
}

// workBeside returns the folders with work beside the starter folders, unless the user has named a folder.
func workBeside(in text.Invocation) []string {
	if in.Folder != "" {
		return nil
	}
	return submission.WorkBesideStarters()
}

// offerLanguages extends an error about a missing runtime, if the student has not written any code
// yet: it adds the commands that create a starter in each other language.
func offerLanguages(err error, dir string, in text.Invocation) error {
	if _, ok := errors.AsType[*student.RuntimeError](err); !ok || in.Folder != "" {
		return err
	}

	upload, openErr := submission.Open(dir)
	if openErr != nil || upload.IsBegun {
		return err
	}

	current := upload.Programs[0]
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

// ownFile returns the path of a file that is rewritten whenever the student grades, such as the report page.
// It is beside the grader in the folder .bin, or else in the user's cache. It is not in the working
// directory, since that may be somebody else's submission.
func ownFile(name string) (string, error) {
	if self, err := os.Executable(); err == nil && filepath.Base(filepath.Dir(self)) == ".bin" {
		return filepath.Join(filepath.Dir(self), name), nil
	}

	cache, err := ownCache()
	if err != nil {
		return "", fmt.Errorf("finding a folder for %s: %w", name, err)
	}
	return filepath.Join(cache, name), nil
}

// ownPage returns the default path of the report page.
func ownPage() (string, error) { return ownFile("report.html") }

// ownCache creates and returns Muster's folder in the user's cache. It is private, since a page shows code.
func ownCache() (string, error) {
	cache, err := os.UserCacheDir()
	if err != nil {
		return "", err
	}
	cache = filepath.Join(cache, "muster")
	return cache, os.MkdirAll(cache, 0o700)
}

// savePage writes a report as HTML to the file page, or to ownPage if page is "", and returns the
// file's URL. A browser that has the page open reloads it. Hidden rules are never written to ownPage,
// which may be in a student's copy of the handout.
func savePage(page string, r *report.Report) (address string, err error) {
	if page == "" {
		if r.ShowsHidden {
			return "", fmt.Errorf("to save a page with hidden rules, name its file with --%s", pageFlag)
		}
		if page, err = ownPage(); err != nil {
			return "", err
		}
	}

	followed := *r
	followed.Follow = report.NewFollow(page)
	save := func(r *report.Report) error { return report.SaveFor(r.Readers(), page, report.WriteHTML, r) }
	if err := report.Safely(&followed, save); err != nil {
		return "", err
	}
	return cli.FileAddress(page), followed.Follow.Announce()
}
