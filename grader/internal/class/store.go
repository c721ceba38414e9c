package class

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// Record is the stored result of one submission.
type Record struct {
	*report.Report
	// Key is a checksum of the submission's files and of everything else that
	// the result depends on. Empty means that the submission must be graded
	// again.
	Key string `json:"key"`
	// Program is a checksum of the source code without its names, comments and
	// formatting.
	Program string `json:"program"`
}

// Store is a folder of results: a file for each submission, and the summary of
// the class. A file is either complete or not there, even if the grader is
// killed, and several graders may write to one Store.
type Store struct{ Dir string }

// file returns a file of a submission's result: .json, .html or .md.
func (s Store) file(name, extension string) string {
	return filepath.Join(s.Dir, "submissions", name+extension)
}

// Read returns the record of a submission. It returns an error if there is none
// or if it is damaged.
func (s Store) Read(name string) (Record, error) {
	var r Record
	err := readJSON(s.file(name, ".json"), &r)
	if err == nil && r.Report == nil {
		err = errors.New("there is no result in it")
	}
	if err != nil {
		return r, fmt.Errorf("the result of %s in %s cannot be read, so grade it again: %w", name, s.Dir, err)
	}
	return r, nil
}

// Write stores the record of a submission, with a page and a note for the student.
func (s Store) Write(name string, r Record) error {
	if err := os.MkdirAll(filepath.Dir(s.file(name, "")), 0o755); err != nil {
		return fmt.Errorf("storing a result: %w", err)
	}
	err := report.Save(s.file(name, ".html"), report.WriteHTML, r.Report)
	if err == nil {
		err = report.Save(s.file(name, ".md"), report.WriteNote, r.Report)
	}
	if err == nil { // last: without it, the submission is graded again
		err = report.Save(s.file(name, ".json"), text.WriteJSON, r)
	}
	return err
}

// Summary returns what Summarize wrote when a run was completed.
func (s Store) Summary() (*report.Class, error) {
	var c report.Class
	if err := readJSON(filepath.Join(s.Dir, "class.json"), &c); err != nil {
		return nil, fmt.Errorf("%s has no results of a class that was graded to the end: %w", s.Dir, err)
	}
	if c.Schema != report.Schema || c.Submissions == nil {
		return nil, fmt.Errorf("%s was not written by this version of grader class", s.Dir)
	}
	return &c, nil
}

func readJSON(file string, v any) error {
	content, err := os.ReadFile(file)
	if err != nil {
		return err
	}
	return json.Unmarshal(content, v)
}

// Summarize sums up the results of these submissions, compares them with the previous
// run, and writes class.json, class.csv and class.html. It leaves out submissions
// without a result: another machine may be grading them.
func (s Store) Summarize(all []Submission) (*report.Class, error) {
	previous, _ := s.Summary() // nil the first time
	class := report.NewClass()
	byName := slices.SortedFunc(slices.Values(all), func(a, b Submission) int { return strings.Compare(a.Name, b.Name) })
	for _, submission := range byName {
		// One at a time, because a large class would take much memory.
		if r, err := s.Read(submission.Name); err == nil {
			class.Add(submission.Name, r.Report, r.Program)
		}
	}
	class.Finish()
	class.Compare(previous)
	return class, errors.Join(
		report.Save(filepath.Join(s.Dir, "class.json"), text.WriteJSON, class),
		report.Save(filepath.Join(s.Dir, "class.csv"), report.WriteClassCSV, class),
		report.Save(filepath.Join(s.Dir, "class.html"), report.WriteClassHTML, class))
}
