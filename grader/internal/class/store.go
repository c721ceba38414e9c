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

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/cli"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// Store is a folder of results:
//
//	class.html, class.csv, class.json, gradebook.csv
//	seed.txt
//	part-1-of-1.json        a Part
//	submissions/NAME.json   a record
//	submissions/NAME.html   the student's page
//	submissions/NAME.md     the student's note
//
// A file is complete or not there, even if the grader is killed. The shards of a class may
// write to one Store.
type Store struct{ Dir string }

const (
	summaryFile     = "class.json"
	spreadsheetFile = "class.csv"
)

// record is the stored result of one upload.
type record struct {
	report.Document

	Key     string `json:"key"`               // a checksum of all that the result depends on, or ""
	Program string `json:"program"`           // see checksums
	Trouble string `json:"trouble,omitempty"` // what went wrong in the grader
}

func (s Store) path(name string) string { return filepath.Join(s.Dir, name) }

func (s Store) studentFile(name, extension string) string {
	return filepath.Join(s.Dir, summary.StudentsFolder, name+extension)
}

// GradebookFile returns the file to which Summarize writes a gradebook.
func (s Store) GradebookFile() string { return s.path(summary.GradebookFile) }

func partFile(index, count any) string { return fmt.Sprintf("part-%v-of-%v.json", index, count) }

// partFiles returns the names of the parts in the store.
func (s Store) partFiles() []string {
	names, _ := fs.Glob(os.DirFS(s.Dir), partFile("*", "*")) // the pattern is valid
	return names
}

// begin notes that a part is not finished, and forgets the parts of another division.
func (s Store) begin(p Part) error {
	if err := os.MkdirAll(s.path(summary.StudentsFolder), 0o777); err != nil {
		return fmt.Errorf("creating the folder for the results: %w", err)
	}

	for _, name := range s.partFiles() {
		if fits, _ := filepath.Match(partFile("*", p.Shard.Count), name); !fits {
			os.Remove(s.path(name)) // another shard may have been faster
		}
	}

	p.Finished = false
	return s.writePart(p)
}

func (s Store) finish(p Part) error {
	p.Finished = true
	return s.writePart(p)
}

func (s Store) writePart(p Part) error {
	return report.Save(s.path(partFile(p.Shard.Index, p.Shard.Count)), text.WriteJSON, p)
}

// read returns the record of an upload, or an error if that is missing or damaged.
func (s Store) read(name string) (record, error) {
	var r record
	err := readJSON(s.studentFile(name, ".json"), &r)
	if err == nil && (r.Report == nil || r.Schema != report.Schema) {
		err = errors.New("there is no result of this version in it")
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
func (s Store) write(name string, r record, d report.Disclosure) error {
	shown := r.Disclosed(d)
	err := errors.Join(
		saveReport(s.studentFile(name, ".html"), report.WriteHTML, shown),
		saveReport(s.studentFile(name, ".md"), report.WriteNote, shown))
	if err != nil {
		r.Trouble = cmp.Or(r.Trouble, text.Escape(err.Error()))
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
	err := cli.Try(func() error { return report.Save(name, write, v) })
	if err != nil {
		os.Remove(name)
	}
	return err
}

// Summarize sums up the records of a roster, and writes the files of the class. It fills in
// the gradebook, unless that is nil. If one file fails, the others are still written.
func (s Store) Summarize(roster export.Roster, book *gradebook.Book) (*summary.Class, error) {
	class := summary.New()
	class.Skipped = roster.Skipped

	var grades []gradebook.Grade
	for _, u := range roster.Uploads {
		r, err := s.read(u.Name)
		if err != nil {
			return nil, err
		}

		entry := summary.Entry{Name: u.Name, Late: u.Late, Program: r.Program, Trouble: firstLine(r.Trouble)}
		class.Add(entry, r.Report)
		grades = append(grades, gradebook.Grade{Upload: u, Points: r.Points, Of: r.Of})
	}
	class.Finish(s.previousSummary())

	var err error
	if book != nil {
		var filled []byte
		filled, class.Gradebook = book.Fill(grades)
		err = save(s.GradebookFile(), writeBytes, filled)
	}
	return class, errors.Join(err,
		save(s.path(summaryFile), text.WriteJSON, class),
		save(s.path(spreadsheetFile), summary.WriteCSV, class),
		save(s.path(summary.PageFile), summary.WriteHTML, class))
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
