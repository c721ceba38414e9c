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
	"regexp"
	"slices"

	"github.com/gofrs/flock"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/cli"
	"muster/grader/internal/course"
	"muster/grader/internal/panics"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/systemfile"
	"muster/grader/internal/text"
)

// Store is a folder of results:
//
//	class.html, class.csv, class.json, gradebook.csv, feedback.zip
//	seed.txt
//	.gitignore              see hideFromGit
//	history.json            a gradebook.History
//	part-1-of-1.json        a Manifest
//	submissions/NAME.json   a record
//	submissions/NAME.html   the student's page
//	submissions/NAME.md     the student's note
//
// Each file is written atomically, so it is complete or absent even if the grader is killed. A Store
// has one manifest, and only one run at a time writes to the folder.
type Store struct {
	Dir string

	// book is the gradebook to fill in, or nil. Admit sets it.
	book *gradebook.Book
}

const (
	summaryFile     = "class.json"
	spreadsheetFile = "class.csv"
	historyFile     = "history.json"
	lockFile        = ".lock"
	ignoreFile      = ".gitignore"
)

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

func (s Store) studentFile(name, extension string) string {
	return filepath.Join(s.Dir, summary.StudentsFolder, name+extension)
}

// Replaces reports whether file is one of the outputs that a run into this store would overwrite.
func (s Store) Replaces(file string) bool {
	given, _ := os.Stat(file) // given is nil if the file is missing, and then matches nothing.
	return slices.ContainsFunc(classFiles, func(name string) bool {
		written, _ := os.Stat(s.path(name))
		return os.SameFile(given, written)
	})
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

// Lock creates the folder, and keeps other runs out of it until unlock is called or the process
// ends. It returns an error if another run holds the lock, or if the folder seems to be the wrong one.
func (s Store) Lock() (unlock func(), err error) {
	if name := s.foreignFile(); name != "" {
		return nil, fmt.Errorf("%s is not a result of Muster, and could get lost: "+
			"move it, or choose another folder with --out", name)
	}
	if err := os.MkdirAll(s.Dir, 0o777); err != nil {
		return nil, fmt.Errorf("creating the folder for the results: %w", err)
	}
	if err := s.hideFromGit(); err != nil {
		return nil, fmt.Errorf("preparing the folder for the results: %w", err)
	}

	lock := flock.New(s.path(lockFile))
	if isLocked, err := lock.TryLock(); err != nil {
		return nil, fmt.Errorf("locking the folder for the results: %w", err)
	} else if !isLocked {
		return nil, fmt.Errorf("another run is writing to %s: wait for it, or choose another folder with --out", s.Dir)
	}
	return func() { _ = lock.Unlock() }, nil
}

// hideFromGit makes Git ignore the folder, so that an instructor who grades in a clone does not commit the
// scores and the seed. It leaves a folder alone that has any file but results, such as a .gitignore.
func (s Store) hideFromGit() error {
	results := []string{lockFile}
	if manifests := s.manifestFiles(); manifests != nil { // Without one, even a seed.txt may be the user's.
		temporary, _ := fs.Glob(os.DirFS(s.Dir), temporaryFiles) // Glob fails only on a malformed pattern.
		results = append(results, seedFile, summaryFile, historyFile, summary.StudentsFolder)
		results = slices.Concat(results, manifests, temporary, classFiles)
	}

	entries, err := os.ReadDir(s.Dir)
	isForeign := func(entry fs.DirEntry) bool {
		return !slices.Contains(results, entry.Name()) && !systemfile.Is(entry.Name())
	}
	if err != nil || slices.ContainsFunc(entries, isForeign) {
		return err
	}
	return os.WriteFile(s.path(ignoreFile), []byte("# Muster keeps scores and a secret seed here.\n*\n"), 0o666)
}

// Admit prepares the store for the run that p describes. book is the gradebook to fill in, or nil.
// A store belongs to one assignment of one class, so Admit returns an error if it contains results
// for a different assignment or class. It also does if a student's page or note would replace a
// person's file. The caller must hold the lock.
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

	// Check that the earlier results are for the same students, by comparing the rosters. Skip this
	// if there is a gradebook history: Recall has then checked the students, and the export may
	// contain only late work. Also skip it for shards, since adding one student moves others to
	// different shards.
	earlier, ok := s.earlierManifest()
	canCompare := ok && len(history.Scores) == 0 && earlier.Shard == Whole && p.Shard == Whole
	if canCompare && !export.IsSameClass(earlier.Names(), p.Names()) {
		return fmt.Errorf("%s has other results: they are of other students than this export. %s", s.Dir, advice)
	}
	return s.checkNewNames(p)
}

// hasFilledGradebook reports whether any run into the store has filled a gradebook.
func (s Store) hasFilledGradebook() bool {
	_, err := os.Stat(s.path(historyFile))
	return err == nil
}

// earlierManifest returns the manifest of the last run. ok is false if no manifest can be read.
func (s Store) earlierManifest() (p Manifest, ok bool) {
	names := s.manifestFiles()
	ok = len(names) > 0 && readJSON(s.path(names[0]), &p) == nil
	return p, ok
}

// foreignFile returns the path of a file that looks like a result, in a folder that has no results of
// Muster. Such a folder is probably the wrong one, as with "--out ." beside the uploads. foreignFile
// returns "" if there is no such file.
func (s Store) foreignFile() string {
	if s.manifestFiles() != nil {
		return ""
	}

	entries, _ := os.ReadDir(s.path(summary.StudentsFolder))
	for _, entry := range entries {
		if !submission.IsJunk(entry.Name()) {
			return filepath.Join(s.Dir, summary.StudentsFolder, entry.Name())
		}
	}

	for _, name := range classFiles {
		if _, err := os.Lstat(s.path(name)); err == nil {
			return s.path(name)
		}
	}
	return ""
}

// classFiles are the outputs that cover the whole class and are meant for the instructor.
var classFiles = []string{summary.GradebookFile, summary.FeedbackFile, summary.PageFile, spreadsheetFile}

// temporaryFiles is a glob for the temporary files that a killed run can leave behind.
const temporaryFiles = ".muster-*"

// CheckShard returns an error if grading a shard into the store would delete the results of another
// shard, or of the whole class.
func (s Store) CheckShard(shard Shard) error {
	for _, name := range s.manifestFiles() {
		if shard != Whole && name != manifestFile(shard.Index, shard.Count) {
			return fmt.Errorf("%s has the results of another shard (%s): give each shard its own --out", s.Dir, name)
		}
	}
	return nil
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

// begin starts a run. It writes the manifest, marked as unfinished, and removes the files of earlier
// runs that this run does not need. Nobody can then mistake an old gradebook or page for a new one.
func (s Store) begin(p Manifest) error {
	// List the old files first, since oldFiles reads the earlier manifest, which is replaced below.
	old := s.oldFiles(p)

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

// oldFiles returns the names of the files that begin removes. They are all Muster's own, and three
// kinds of those are kept. The summary is kept, so that the next summary can be compared with it.
// A student's files are kept if the student's record is valid for p. Finally, if a gradebook has been
// filled in and the seed is unchanged, students who are absent from this export keep their files, just
// as they keep their scores.
func (s Store) oldFiles(p Manifest) []string {
	temporary, _ := fs.Glob(os.DirFS(s.Dir), temporaryFiles)
	amongPages, _ := fs.Glob(os.DirFS(s.Dir), summary.StudentsFolder+"/"+temporaryFiles)
	old := slices.Concat(temporary, amongPages, []string{summary.PageFile, spreadsheetFile})

	// Not every run writes these two files. If the last one has not, they are a person's.
	last := cmp.Or(s.previousSummary(), summary.New())
	if last.Gradebook != nil {
		old = append(old, summary.GradebookFile)
	}
	if last.Feedback != nil {
		old = append(old, summary.FeedbackFile)
	}

	for _, name := range s.manifestFiles() {
		if name != manifestFile(p.Shard.Index, p.Shard.Count) {
			old = append(old, name)
		}
	}

	for _, name := range p.Names() {
		if _, err := s.read(p, name); err != nil {
			old = append(old, s.filesOf(name)...)
		}
	}
	if keepsAbsent := s.hasFilledGradebook() && !s.HasOtherSeed(p); !keepsAbsent {
		for _, name := range s.absent(p) {
			old = append(old, s.filesOf(name)...)
		}
	}
	return old
}

func (s Store) finish(p Manifest) error {
	p.Finished = true
	return s.writeManifest(p)
}

// writeManifest sets p.Stored, and writes the manifest. A run does so before it writes or removes
// a student's files, so the list is complete even if the run is killed.
func (s Store) writeManifest(p Manifest) error {
	p.Stored = slices.Concat(p.Names(), s.absent(p))
	return report.Save(s.path(manifestFile(p.Shard.Index, p.Shard.Count)), text.WriteJSON, p)
}

// read returns the stored record of the named upload. It returns an error if the record is missing
// or damaged, or if its key differs from the key in p. The key changes whenever the upload, the
// course, the seed or the build of Muster changes.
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

// write stores a record, with a page and a note for the student. If the page or the note cannot be
// written, the record's GraderError says so.
func (s Store) write(p Manifest, name string, r record) error {
	shown := *r.Disclosed(p.Disclose)
	shown.InClass, shown.Exercise = true, p.Exercise
	if s.book != nil && r.Of > 0 {
		grade := r.grade(p.Disclose)
		shown.InGradebook = s.book.InWords(name, grade)
		shown.GradebookDiffers = s.book.DiffersFromTests(name, grade)
	}

	err := errors.Join(
		saveReport(s.studentFile(name, ".html"), report.WriteHTML, &shown),
		saveReport(s.studentFile(name, ".md"), report.WriteNote, &shown))
	if err != nil {
		r.GraderError = cmp.Or(r.GraderError, text.Escape(err.Error()))
	}
	return report.Save(s.studentFile(name, ".json"), text.WriteJSON, r)
}

// saveReport is like save, but falls back to plain text if the report's failing cases cannot be
// drawn.
func saveReport(name string, write func(io.Writer, *report.Report) error, r *report.Report) error {
	return report.Safely(r, func(r *report.Report) error { return save(name, write, r) })
}

// save is like report.Save, but turns a panic in write into an error. After an error it removes the
// file, so that an older version cannot be mistaken for the new one.
func save[T any](name string, write func(io.Writer, T) error, v T) error {
	err := panics.Try(func() error { return report.Save(name, write, v) })
	if err != nil {
		os.Remove(name)
	}
	return err
}

// Summarize sums up the records of the uploads in p, and writes the files that cover the whole
// class. If one file cannot be written, the others are still written.
func (s Store) Summarize(p Manifest) (*summary.Class, error) {
	class := summary.New()
	class.GradedBy = summary.Grader{Version: cli.Version, Course: p.CourseSum, Points: p.Points.total()}
	class.Skipped = p.Skipped
	class.Guide = s.guide()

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

// guide returns the way from the results to the guide beside the grader's folder, or "" if there is
// none, as between two drives.
func (s Store) guide() string {
	dir, _ := filepath.Abs(s.Dir)
	way, _ := filepath.Rel(dir, filepath.Join(course.ProgramFolder(), "..", summary.GuideFile))
	return filepath.ToSlash(way)
}

// saveGradebook fills in the gradebook, if there is one, and notes the outcome in the summary.
func (s Store) saveGradebook(grades map[string]gradebook.Grade, class *summary.Class) error {
	if s.book == nil {
		return nil
	}

	// Save the history before the gradebook. Otherwise a failure could leave a gradebook to import
	// whose scores are missing from the history.
	filled, outcome, history := s.book.Fill(grades)
	class.Gradebook = outcome
	if err := report.Save(s.path(historyFile), text.WriteJSON, history); err != nil {
		return err
	}
	return save(s.path(summary.GradebookFile), writeBytes, filled)
}

// previousSummary returns the summary of the previous run, or nil if none can be read.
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
