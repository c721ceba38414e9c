package class

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gofrs/flock"

	"muster/grader/internal/class/summary"
	"muster/grader/internal/disk"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/systemfile"
)

// Read returns the store in dir, for reading only. It returns an error if the store has no manifest, or one
// that cannot be read.
func Read(dir string) (*Store, error) {
	s := &Store{Dir: dir}
	if s.manifestFiles() == nil {
		return nil, fmt.Errorf("%s has no results of a class: name their folder with --out", dir)
	}
	return s, s.readEarlier()
}

// Open returns the store in dir, which need not exist, for a run that will call Admit. It keeps other runs
// out of a store that has results, until Close is called or the process ends.
func Open(dir string) (*Store, error) {
	s := &Store{Dir: dir}
	if !s.isUsed() {
		return s, nil
	}

	if err := s.Lock(); err != nil {
		return nil, err
	}
	if s.manifestFiles() == nil {
		return s, nil
	}
	if err := s.readEarlier(); err != nil {
		s.Close()
		return nil, err
	}
	return s, nil
}

// isUsed reports whether a run has written to the store, even one that has stopped.
func (s Store) isUsed() bool { return s.manifestFiles() != nil || s.isUnfinished() }

// Close lets other runs in.
func (s *Store) Close() {
	if s.locked != nil {
		_ = s.locked.Unlock()
	}
}

func (s *Store) readEarlier() error {
	m, err := s.readManifest(s.manifestFiles()[0])
	s.earlier = &m
	return err
}

// Lock keeps other runs out of the store, until Close is called or the process ends. It also closes the results
// to other accounts, since a copy or a download of them has lost its modes.
func (s *Store) Lock() error {
	s.locked = flock.New(s.path(lockFile))
	if isLocked, err := s.locked.TryLock(); err != nil {
		return fmt.Errorf("locking the folder for the results: %w", err)
	} else if !isLocked {
		return s.otherRun()
	}

	s.closeResults()
	return nil
}

// closeResults closes the folder to other accounts. If it has other files too, only the results are closed.
func (s Store) closeResults() {
	if s.hasOnlyResults() {
		closeToOthers(s.Dir)
		return
	}

	results := s.results()
	entries, _ := os.ReadDir(s.Dir)
	for _, entry := range entries {
		if entry.Name() != ignoreFile && matchesAny(results, entry.Name()) {
			closeToOthers(s.path(entry.Name()))
		}
	}
}

// closeToOthers takes all permissions on a file from the accounts outside its group. Tutors may rely on those of
// the group. What belongs to another account stays as it is.
func closeToOthers(name string) {
	const others = 0o007

	if info, err := os.Stat(name); err == nil {
		_ = os.Chmod(name, info.Mode()&^others)
	}
}

func (s Store) otherRun() error {
	return fmt.Errorf("another run is writing to %s: wait for it, or choose another folder with --out", s.Dir)
}

// checkFolder returns an error if a folder without results of Muster has a file that looks like one. Such
// a folder is probably the wrong one, as with "--out ." beside the uploads.
func (s Store) checkFolder() error {
	if name := s.foreignFile(); name != "" {
		return fmt.Errorf("%s is not a result of Muster, and could get lost: "+
			"move it, or choose another folder with --out", name)
	}
	return nil
}

func (s Store) foreignFile() string {
	if s.isUsed() {
		return ""
	}

	entries, _ := os.ReadDir(s.path(summary.StudentsFolder))
	for _, entry := range entries {
		if !submission.IsJunk(entry.Name()) {
			return filepath.Join(s.Dir, summary.StudentsFolder, entry.Name())
		}
	}

	for _, name := range append([]string{historyFile}, classFiles...) {
		if _, err := os.Lstat(s.path(name)); err == nil {
			return s.path(name)
		}
	}
	return ""
}

// prepareFolder creates and locks the folder, unless Open has locked it. It hides the results from Git, so that
// an instructor who grades in a clone does not commit the scores and the seed.
func (s *Store) prepareFolder() error {
	if s.locked != nil {
		return s.hideFromGit(false)
	}

	parent := filepath.Dir(filepath.Clean(s.Dir))
	if err := errors.Join(os.MkdirAll(parent, 0o777), os.MkdirAll(s.Dir, privateFolder)); err != nil {
		return fmt.Errorf("creating the folder for the results: %w", err)
	}
	if err := s.Lock(); err != nil {
		return err
	}
	if s.isUsed() {
		return s.otherRun()
	}

	if err := s.hideFromGit(true); err != nil {
		return err
	}
	return s.markUnfinished()
}

// These globs match the files of a results folder: those that can be there before the first run, and the rest.
var (
	beforeResults = []string{lockFile, adjustmentsFile}
	resultNames   = append([]string{
		seedFile, summaryFile, historyFile, journalFile, summary.StudentsFolder,
		manifestFile("*", "*"), "earlier-*.zip", disk.TemporaryFiles,
	}, classFiles...)
)

// hideFromGit adds the results to the folder's .gitignore. After the first run it only replaces a missing
// file, since the user may have changed the rules on purpose.
func (s Store) hideFromGit(isFirstRun bool) error {
	const heading = "# Muster keeps scores and a secret seed here.\n"

	rules, err := os.ReadFile(s.path(ignoreFile))
	if !errors.Is(err, fs.ErrNotExist) && (err != nil || !isFirstRun || bytes.Contains(rules, []byte(heading))) {
		return nil
	}

	patterns := "*"
	if !s.hasOnlyResults() {
		patterns = "/" + strings.Join(slices.Concat(beforeResults, resultNames), "\n/")
	}
	if len(rules) > 0 {
		rules = append(rules, '\n')
	}
	return report.SaveBytes(s.path(ignoreFile), fmt.Append(rules, heading, patterns, "\n"))
}

// results returns the globs that match the store's own files. Before the first run, even a seed.txt or a .gitignore
// may be the user's.
func (s Store) results() []string {
	if !s.isUsed() {
		return beforeResults
	}
	return slices.Concat(beforeResults, resultNames, []string{ignoreFile, QuizFolder})
}

// hasOnlyResults reports whether the folder has no other file.
func (s Store) hasOnlyResults() bool {
	results := s.results()
	entries, err := os.ReadDir(s.Dir)
	isForeign := func(entry fs.DirEntry) bool {
		return !matchesAny(results, entry.Name()) && !systemfile.Is(entry.Name())
	}
	return err == nil && !slices.ContainsFunc(entries, isForeign)
}

func matchesAny(globs []string, name string) bool {
	return slices.ContainsFunc(globs, func(glob string) bool {
		matches, _ := path.Match(glob, name) // Match fails only on a malformed pattern.
		return matches
	})
}

// Replaces reports whether file is one of the outputs that a run into this store would overwrite.
func (s Store) Replaces(file string) bool {
	given, _ := os.Stat(file) // given is nil if the file is missing, and then matches nothing.
	return slices.ContainsFunc(classFiles, func(name string) bool {
		written, _ := os.Stat(s.path(name))
		return os.SameFile(given, written)
	})
}

// Neighbours returns the store's folder, and every sibling folder that also contains results.
func (s Store) Neighbours() []string {
	dirs := []string{s.Dir}
	parent := filepath.Join(s.Dir, "..")
	seeds, _ := fs.Glob(os.DirFS(parent), "*/"+seedFile) // Glob fails only on a malformed pattern.
	for _, seed := range seeds {
		dirs = append(dirs, filepath.Join(parent, filepath.Dir(seed)))
	}
	return dirs
}
