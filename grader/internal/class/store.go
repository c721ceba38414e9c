package class

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"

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
//	.muster-graded/         see gradedFolder
//	adjustments.csv         the instructor's; see gradebook.Adjustment
//	earlier-SUM.zip         see backUp
//	history.json            a history
//	muster-journal.txt      a journal
//	part-1-of-1.json        a Manifest
//	quiz/                   see package quiz
//	submissions/NAME.json   a record
//	submissions/NAME.html   the student's page
//	submissions/NAME.md     the student's note
//
// Each file is written atomically, so it is complete or absent even if the grader is killed. A Store
// has one manifest, and only one run at a time writes to the folder. See Run.
type Store struct {
	Dir string

	// earlier is the manifest of the last run, or nil.
	earlier *Manifest

	locked *flock.Flock
}

const (
	summaryFile     = "class.json"
	spreadsheetFile = "class.csv"
	historyFile     = "history.json"
	adjustmentsFile = summary.AdjustmentsFile
	lockFile        = ".lock"
	ignoreFile      = ".gitignore"
)

// QuizFolder is the name of the quiz's folder among the results.
const QuizFolder = "quiz"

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
	return gradebook.Grade{
		Points: r.Points, Of: r.Of, HasProgram: r.hasProgram(), Comment: r.Disclosed(d).Comment(),
	}
}

// hasProgram reports whether the upload has a program. If the grader has failed, as it does without the
// program's runtime, the record describes no work. An upload without a program causes no such error.
func (r record) hasProgram() bool {
	return r.Verdict != report.NotGraded || r.Work != nil || r.GraderError != ""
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

// Flags returns the flags of the last run, or else those that were chosen for a first run that has stopped.
func (s Store) Flags() Flags {
	if s.earlier != nil {
		return s.earlier.Flags
	}

	var chosen Flags
	_ = readJSON(s.path(chosenFlagsFile), &chosen) // A new store has no such file.
	return chosen.withPaths(s.wayBack)
}

// read returns the stored record of the named upload. It returns an error if the record is missing
// or damaged, or if its key differs from the key in m. The key changes whenever the upload, the
// course, the seed or the build of Muster changes.
func (s Store) read(m Manifest, name string) (record, error) {
	r, err := readRecord(s.studentFile(name, ".json"), m.Keys[name])
	if err != nil {
		return r, fmt.Errorf("the result of %s in %s cannot be read, so grade it again: %w", name, s.Dir, err)
	}
	return r, nil
}

func readRecord(file, key string) (record, error) {
	var r record
	if err := readJSON(file, &r); err != nil {
		return r, err
	}
	if r.Report == nil || r.Key != key {
		return r, errors.New("it does not belong to this run")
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

// The results of a class have its scores, its seed and the names of its hidden rules. So only their owner
// may read them, even in a folder that is open to others.
const (
	privateFile   = 0o600
	privateFolder = 0o700
)

// saveBytes replaces a file of a store.
func saveBytes(file string, content []byte) error {
	if err := disk.Replace(file, content, privateFile); err != nil {
		return fmt.Errorf("writing the result: %w", err)
	}
	return nil
}

func saveJSON(file string, v any) error {
	var content bytes.Buffer
	if err := text.WriteJSON(&content, v); err != nil {
		return fmt.Errorf("writing the result: %w", err)
	}
	return saveBytes(file, content.Bytes())
}
