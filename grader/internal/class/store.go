package class

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"

	"github.com/gofrs/flock"

	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/disk"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// Store is a folder of results:
//
//	class.html, class.csv, class.json, gradebook.csv, feedback.zip
//	seed.txt
//	.gitignore              see prepareFolder
//	adjustments.csv         the instructor's; see gradebook.Adjustment
//	earlier-SUM.zip         see backUp
//	history.json            a gradebook.History
//	muster-journal.txt      a journal
//	part-1-of-1.json        a Manifest
//	submissions/NAME.json   a record
//	submissions/NAME.html   the student's page
//	submissions/NAME.md     the student's note
//
// Each file is written atomically, so it is complete or absent even if the grader is killed. A Store
// has one manifest, and only one run at a time writes to the folder. A run calls Open, Admit, then
// Batch.Grade or Merge, and at last Summarize.
type Store struct {
	Dir string

	// earlier is the manifest of the last run, or nil.
	earlier *Manifest

	locked *flock.Flock

	// Admit sets these fields. book is the gradebook to fill in, or nil.
	book     *gradebook.Book
	register *gradebook.Register
	journal  *journal
}

const (
	summaryFile     = "class.json"
	spreadsheetFile = "class.csv"
	historyFile     = "history.json"
	adjustmentsFile = summary.AdjustmentsFile
	lockFile        = ".lock"
	ignoreFile      = ".gitignore"
)

// classFiles are the outputs that cover the whole class and are meant for the instructor.
var classFiles = []string{summary.GradebookFile, summary.FeedbackFile, summary.PageFile, spreadsheetFile}

// record is the stored result of one upload.
type record struct {
	report.Document

	// Key is the upload's entry in Manifest.Keys at the time of grading.
	Key string `json:"key"`

	// Runtime is the version of the compiler or interpreter that Batch.Runtime reported at the time
	// of grading.
	Runtime string `json:"runtime,omitempty"`

	// GraderError says what went wrong in the grader, or is empty.
	GraderError string `json:"graderError,omitempty"`
}

func (r record) grade(d report.Disclosure) gradebook.Grade {
	return gradebook.Grade{Points: r.Points, Of: r.Of, Comment: r.Disclosed(d).Comment()}
}

func (s Store) path(name string) string { return filepath.Join(s.Dir, name) }

func (s Store) studentFile(name, extension string) string { return s.path(fileOf(name, extension)) }

// fileOf returns the name of a file of an upload, relative to the store.
func fileOf(upload, extension string) string {
	return path.Join(summary.StudentsFolder, upload+extension)
}

// filesOf returns the names of the page, the note and the record of an upload.
func filesOf(upload string) []string {
	return []string{fileOf(upload, ".html"), fileOf(upload, ".md"), fileOf(upload, ".json")}
}

func manifestFile(index, count any) string { return fmt.Sprintf("part-%v-of-%v.json", index, count) }

// manifestName matches the name of a manifest, but not that of a copy, such as "part-1-of-1 copy.json".
var manifestName = regexp.MustCompile("^" + manifestFile(`\d+`, `\d+`) + "$")

// manifestFiles returns the names of the manifest files in the store.
func (s Store) manifestFiles() []string {
	var names []string
	entries, _ := os.ReadDir(s.Dir)
	for _, entry := range entries {
		if manifestName.MatchString(entry.Name()) {
			names = append(names, entry.Name())
		}
	}
	return names
}

// Flags returns the flags that the next run takes over, keyed by their names.
func (s Store) Flags() map[string]string {
	if s.earlier == nil {
		return nil
	}
	return s.earlier.Flags
}

// begin starts a run. It writes the manifest, marked as unfinished, and removes the files of earlier
// runs that this run does not need. Nobody can then mistake an old gradebook or page for a new one.
func (s Store) begin(m Manifest) error {
	m.Finished = false
	if err := cmp.Or(s.writeJournal(), s.writeManifest(m)); err != nil {
		return err
	}
	if err := os.MkdirAll(s.path(summary.StudentsFolder), 0o777); err != nil {
		return fmt.Errorf("creating the folder for the results: %w", err)
	}

	for _, name := range s.oldFiles(m) {
		if err := os.Remove(s.path(name)); err != nil && !errors.Is(err, fs.ErrNotExist) {
			return fmt.Errorf("removing the results of an earlier run: %w", err)
		}
		delete(s.journal.own, name)
	}
	return nil
}

// oldFiles returns the names of the files that begin removes. They are all Muster's own, and three
// kinds of those are kept. The summary is kept, so that the next summary can be compared with it.
// A student's files are kept if the student's record is valid for m. Finally, a run without a gradebook
// keeps the filled one.
func (s Store) oldFiles(m Manifest) []string {
	own := maps.Clone(s.journal.own)
	delete(own, summaryFile)
	if s.book == nil {
		delete(own, summary.GradebookFile)
	}
	for _, u := range m.all() {
		if r, _ := s.anyRecord(u.Name); r.Key == m.Keys[u.Name] {
			for _, name := range filesOf(u.Name) {
				delete(own, name)
			}
		}
	}

	temporary, _ := fs.Glob(os.DirFS(s.Dir), disk.TemporaryFiles)
	amongPages, _ := fs.Glob(os.DirFS(s.Dir), summary.StudentsFolder+"/"+disk.TemporaryFiles)
	isCurrent := func(name string) bool { return name == manifestFile(m.Shard.Index, m.Shard.Count) }
	otherManifests := slices.DeleteFunc(s.manifestFiles(), isCurrent)
	return slices.Concat(temporary, amongPages, otherManifests, slices.Sorted(maps.Keys(own)))
}

func (s Store) finish(m Manifest) error {
	m.Finished = true
	return s.writeManifest(m)
}

// read returns the stored record of the named upload. It returns an error if the record is missing
// or damaged, or if its key differs from the key in m. The key changes whenever the upload, the
// course, the seed or the build of Muster changes.
func (s Store) read(m Manifest, name string) (record, error) {
	var r record
	err := readJSON(s.studentFile(name, ".json"), &r)
	if err == nil && (r.Report == nil || r.Key != m.Keys[name]) {
		err = errors.New("it does not belong to this run")
	}
	if err != nil {
		return r, fmt.Errorf("the result of %s in %s cannot be read, so grade it again: %w", name, s.Dir, err)
	}

	if r.Earned != nil {
		r.Points = *r.Earned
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

// write stores a record, with a page and a note for the student. If the page or the note cannot be
// written, the record's GraderError says so.
func (s Store) write(m Manifest, name string, r record) error {
	standing := s.register.StandingOf(name, r.grade(m.Disclose))

	shown := *r.Disclosed(m.Disclose)
	shown.InClass, shown.Exercise = true, m.Exercise
	shown.InGradebook, shown.GradebookDiffers = standing.Words, standing.DiffersFromTests
	shown.Adjustments = standing.Steps

	err := errors.Join(
		s.saveReport(fileOf(name, ".html"), report.WriteHTML, &shown),
		s.saveReport(fileOf(name, ".md"), report.WriteNote, &shown))
	if err != nil {
		r.GraderError = cmp.Or(r.GraderError, text.Escape(err.Error()))
	}
	return save(s, fileOf(name, ".json"), text.WriteJSON, r)
}

// saveReport is like save, but falls back to plain text if the report's failing cases cannot be
// drawn.
func (s Store) saveReport(name string, write func(io.Writer, *report.Report) error, r *report.Report) error {
	return report.Safely(r, func(r *report.Report) error { return save(s, name, write, r) })
}
