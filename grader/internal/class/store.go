package class

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/gofrs/flock"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/panics"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// Store is a folder of results:
//
//	class.html, class.csv, class.json, gradebook.csv, feedback.zip
//	seed.txt
//	history.json            a gradebook.History
//	part-1-of-1.json        a Manifest
//	submissions/NAME.json   a record
//	submissions/NAME.html   the student's page
//	submissions/NAME.md     the student's note
//
// A file is complete or not there, even if the grader is killed. A Store has one part, and
// one run at a time writes to it.
type Store struct {
	Dir  string
	book *gradebook.Book // to fill in, or nil
}

const (
	summaryFile     = "class.json"
	spreadsheetFile = "class.csv"
	historyFile     = "history.json"
	lockFile        = ".lock"
)

// record is the stored result of one upload.
type record struct {
	report.Document

	Key         string `json:"key"`                   // see Manifest.Keys
	Runtime     string `json:"runtime,omitempty"`     // see Batch.Runtime
	GraderError string `json:"graderError,omitempty"` // what went wrong in the grader
}

func (r record) grade(d report.Disclosure) gradebook.Grade {
	return gradebook.Grade{Points: r.Points, Of: r.Of, Comment: r.Disclosed(d).Comment()}
}

func (s Store) path(name string) string { return filepath.Join(s.Dir, name) }

func (s Store) studentFile(name, extension string) string {
	return filepath.Join(s.Dir, summary.StudentsFolder, name+extension)
}

// Replaces reports whether a run would replace a file.
func (s Store) Replaces(file string) bool {
	given, _ := os.Stat(file) // nil if it is missing
	return slices.ContainsFunc(classFiles, func(name string) bool {
		written, _ := os.Stat(s.path(name))
		return os.SameFile(given, written)
	})
}

func manifestFile(index, count any) string { return fmt.Sprintf("part-%v-of-%v.json", index, count) }

// manifestFiles returns the names of the parts in the store.
func (s Store) manifestFiles() []string {
	names, _ := fs.Glob(os.DirFS(s.Dir), manifestFile("*", "*")) // the pattern is valid
	return names
}

// Lock creates the folder, and keeps other runs out of it until unlock is called or the
// process ends. It returns an error if the folder has other things than results.
func (s Store) Lock() (unlock func(), err error) {
	if name := s.foreignFile(); name != "" {
		return nil, fmt.Errorf("%s is not a result of Muster, and could get lost: "+
			"choose another folder with --out", name)
	}
	if err := os.MkdirAll(s.Dir, 0o777); err != nil {
		return nil, fmt.Errorf("creating the folder for the results: %w", err)
	}

	lock := flock.New(s.path(lockFile))
	if isLocked, err := lock.TryLock(); err != nil {
		return nil, fmt.Errorf("locking the folder for the results: %w", err)
	} else if !isLocked {
		return nil, fmt.Errorf("another run is writing to %s: wait for it, or choose another folder with --out", s.Dir)
	}
	return func() { _ = lock.Unlock() }, nil
}

// Admit prepares the store for a part, with a gradebook to fill in or nil. A store is for one
// assignment of one class, so Admit returns an error if it has results of another. The caller must
// hold the lock.
func (s *Store) Admit(p Manifest, book *gradebook.Book) error {
	const advice = "Give each assignment and section a folder of its own, with --out"

	var history gradebook.History
	if book != nil {
		if err := readJSON(s.path(historyFile), &history); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("%s is damaged, or from an older Muster. If you remove it, every score in the "+
				"gradebook counts as entered by hand: %w", s.path(historyFile), err)
		}
		if err := book.Recall(history); err != nil {
			return fmt.Errorf("%s has other results: %w. %s", s.Dir, err, advice)
		}
	}
	s.book = book

	// The gradebook knows best, since an export may have only the late work. One more student can
	// change everybody in a shard.
	earlier, ok := s.earlierManifest()
	canCompare := ok && len(history.Scores) == 0 && earlier.Shard == Whole && p.Shard == Whole
	if canCompare && !export.IsSameClass(earlier.Names(), p.Names()) {
		return fmt.Errorf("%s has other results: they are of other students than this export. %s", s.Dir, advice)
	}
	return nil
}

// earlierManifest returns the part of the last run, if there is one that can be read.
func (s Store) earlierManifest() (p Manifest, ok bool) {
	names := s.manifestFiles()
	ok = len(names) > 0 && readJSON(s.path(names[0]), &p) == nil
	return p, ok
}

// foreignFile returns a file that a run would replace or remove although Muster has not written it, or "".
func (s Store) foreignFile() string {
	isNew := s.manifestFiles() == nil

	entries, _ := os.ReadDir(s.path(summary.StudentsFolder))
	for _, entry := range entries {
		if !submission.IsJunk(entry.Name()) && (isNew || !isStudentFile(entry)) {
			return filepath.Join(s.Dir, summary.StudentsFolder, entry.Name())
		}
	}

	for _, name := range classFiles {
		if _, err := os.Lstat(s.path(name)); err == nil && isNew {
			return s.path(name)
		}
	}
	return ""
}

// classFiles are what people read of a whole class.
var classFiles = []string{summary.GradebookFile, summary.FeedbackFile, summary.PageFile, spreadsheetFile}

// temporaryFiles matches the files that a killed run leaves.
const temporaryFiles = ".muster-*"

// isStudentFile reports whether a file is of a kind that a run writes for a student.
func isStudentFile(entry fs.DirEntry) bool {
	isTemporary, _ := filepath.Match(temporaryFiles, entry.Name())
	isResult := slices.Contains([]string{".json", ".html", ".md"}, filepath.Ext(entry.Name()))
	return entry.Type().IsRegular() && (isResult || isTemporary)
}

// CheckShard returns an error if grading a shard into the store would delete the results of others.
func (s Store) CheckShard(shard Shard) error {
	for _, name := range s.manifestFiles() {
		if shard != Whole && name != manifestFile(shard.Index, shard.Count) {
			return fmt.Errorf("%s has the results of another part (%s): give each part its own --out", s.Dir, name)
		}
	}
	return nil
}

// Neighbours returns the store's folder, and the other folders of results beside it.
func (s Store) Neighbours() []string {
	dirs := []string{s.Dir}
	parent := filepath.Join(s.Dir, "..")
	seeds, _ := fs.Glob(os.DirFS(parent), "*/"+seedFile) // the pattern is valid
	for _, seed := range seeds {
		dirs = append(dirs, filepath.Join(parent, filepath.Dir(seed)))
	}
	return dirs
}

// begin notes that a part is not finished, and removes what earlier runs have written and this one
// does not need. Nobody can then take an old gradebook or an old page for a new one.
func (s Store) begin(p Manifest) error {
	old := s.oldFiles(p) // while the earlier part is still there

	p.Finished = false
	if err := s.writeManifest(p); err != nil {
		return err
	}
	if err := os.MkdirAll(s.path(summary.StudentsFolder), 0o777); err != nil {
		return fmt.Errorf("creating the folder for the results: %w", err)
	}

	for _, name := range old {
		if err := os.Remove(s.path(name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("removing the results of an earlier run: %w", err)
		}
	}
	return nil
}

// oldFiles returns the names of the files that begin removes. The summary stays until the next
// one is compared with it. So do the files of a student whose record belongs to the part. Once a
// gradebook has been filled, the files of students who are not in the export stay too, since their
// scores do, unless the seed changes.
func (s Store) oldFiles(p Manifest) []string {
	old, _ := fs.Glob(os.DirFS(s.Dir), temporaryFiles)
	old = append(old, classFiles...)
	for _, name := range s.manifestFiles() {
		if name != manifestFile(p.Shard.Index, p.Shard.Count) {
			old = append(old, name)
		}
	}

	_, err := os.Stat(s.path(historyFile))
	keepsOthers := err == nil && !s.HasOtherSeed(p)
	isCurrent := map[string]bool{}
	for _, u := range p.Uploads {
		_, err := s.read(p, u.Name)
		isCurrent[u.Name] = err == nil
	}

	entries, _ := os.ReadDir(s.path(summary.StudentsFolder))
	for _, entry := range entries {
		name := strings.TrimSuffix(entry.Name(), filepath.Ext(entry.Name()))
		current, isInExport := isCurrent[name]
		stays := current || !isInExport && keepsOthers && name != "" // a temporary file has no name
		if !stays && isStudentFile(entry) {
			old = append(old, filepath.Join(summary.StudentsFolder, entry.Name()))
		}
	}
	return old
}

func (s Store) finish(p Manifest) error {
	p.Finished = true
	return s.writeManifest(p)
}

func (s Store) writeManifest(p Manifest) error {
	return report.Save(s.path(manifestFile(p.Shard.Index, p.Shard.Count)), text.WriteJSON, p)
}

// read returns the record of an upload of a part. It returns an error if that is missing or
// damaged, or is about other work, another course or seed, or from another build of Muster.
func (s Store) read(p Manifest, name string) (record, error) {
	var r record
	err := readJSON(s.studentFile(name, ".json"), &r)
	if err == nil && (r.Report == nil || r.Key != p.Keys[name]) {
		err = errors.New("it does not belong to this run")
	}
	if err != nil {
		return r, fmt.Errorf("the result of %s in %s cannot be read, so grade it again: %w", name, s.Dir, err)
	}
	return r, nil
}

func readJSON(file string, v any) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return json.Unmarshal(content, v)
}

// write stores a record, with a page and a note for the student. If one of those fails, the
// record says so.
func (s Store) write(p Manifest, name string, r record) error {
	shown := *r.Disclosed(p.Disclose)
	shown.InClass, shown.Exercise = true, p.Exercise
	if s.book != nil && r.Of > 0 {
		shown.InGradebook = s.book.InWords(name, r.grade(p.Disclose))
	}

	err := errors.Join(
		saveReport(s.studentFile(name, ".html"), report.WriteHTML, &shown),
		saveReport(s.studentFile(name, ".md"), report.WriteNote, &shown))
	if err != nil {
		r.GraderError = cmp.Or(r.GraderError, text.Escape(err.Error()))
	}
	return report.Save(s.studentFile(name, ".json"), text.WriteJSON, r)
}

// saveReport is like save, but if the cases cannot be drawn, it writes them as plain text.
func saveReport(name string, write func(io.Writer, *report.Report) error, r *report.Report) error {
	return report.Safely(r, func(r *report.Report) error { return save(name, write, r) })
}

// save is report.Save for a writer that may panic. If it fails, no older file is left that
// could be taken for the new one.
func save[T any](name string, write func(io.Writer, T) error, v T) error {
	err := panics.Try(func() error { return report.Save(name, write, v) })
	if err != nil {
		os.Remove(name)
	}
	return err
}

// Summarize sums up the records of a part, and writes the files of the class. If one file fails,
// the others are still written.
func (s Store) Summarize(p Manifest) (*summary.Class, error) {
	class := summary.New()
	class.Skipped = p.Skipped

	grades := map[string]gradebook.Grade{}
	for _, u := range p.Uploads {
		r, err := s.read(p, u.Name)
		if err != nil {
			return nil, err
		}
		grades[u.Name] = r.grade(p.Disclose)

		entry := summary.Entry{Upload: u, GraderError: firstLine(r.GraderError)}
		if r.Work != nil {
			entry.Program = r.Work.Fingerprint
		}
		if s.book != nil {
			entry.Upload = s.book.Complete(u)
			entry.Cell = s.book.Cell(u.Name, grades[u.Name])
		}
		p.nameHiddenRules(r.Report)
		class.Add(entry, r.Report)
	}

	err := errors.Join(s.saveGradebook(grades, class), s.saveFeedback(p, class))
	class.Finish(s.previousSummary())
	return class, errors.Join(err,
		save(s.path(summaryFile), text.WriteJSON, class),
		save(s.path(spreadsheetFile), summary.WriteCSV, class),
		save(s.path(summary.PageFile), summary.WriteHTML, class))
}

// saveGradebook fills in the gradebook, if there is one, and notes the outcome in the summary.
func (s Store) saveGradebook(grades map[string]gradebook.Grade, class *summary.Class) error {
	if s.book == nil {
		return nil
	}

	// The history comes first, so that no score can be imported that it does not have.
	filled, outcome, history := s.book.Fill(grades)
	class.Gradebook = outcome
	if err := report.Save(s.path(historyFile), text.WriteJSON, history); err != nil {
		return err
	}
	return save(s.path(summary.GradebookFile), writeBytes, filled)
}

// previousSummary returns nil if there was no run before.
func (s Store) previousSummary() *summary.Class {
	var previous summary.Class
	if err := readJSON(s.path(summaryFile), &previous); err != nil {
		return nil
	}
	return &previous
}

func writeBytes(w io.Writer, content []byte) error {
	_, err := w.Write(content)
	return err
}
