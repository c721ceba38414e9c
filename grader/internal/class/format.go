package class

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// format is the number of the results folder's format, which each manifest states. Raise it when an
// earlier Muster would misread the folder, convert the old format in this file, and add real results of
// it to e2e/platforms/testdata/formats.
//
// Formats 1 to 3 state no number. Their records are never reused, since no other build has their keys.
// They also lack the journal.
const format = 4

// folderFlags are the flags whose values are paths. The file has them relative to the results folder, so
// that they depend neither on the working directory nor on where both have been moved.
var folderFlags = []string{FeaturesFlag, GoldenFlag}

// readManifest reads a manifest of any format that this Muster knows.
func (s Store) readManifest(name string) (Manifest, error) {
	var stated struct {
		Format int `json:"format"`
	}
	content, err := os.ReadFile(s.path(name))
	if err == nil {
		err = json.Unmarshal(content, &stated)
	}

	var m Manifest
	switch {
	case err != nil:
	case stated.Format > format:
		return m, fmt.Errorf("%s has results of format %d, and this Muster knows only the formats up to %d: "+
			"use the newer Muster that wrote them", s.Dir, stated.Format, format)
	case stated.Format == format:
		err = json.Unmarshal(content, &m)
	default:
		m, err = s.convertManifest(content)
	}

	if err == nil && (!m.Shard.isValid() || m.Seed == "") {
		err = errors.New("it lacks the terms of its run")
	}
	if err != nil {
		return m, fmt.Errorf("%s cannot be read: %w. It says how the students of that folder were graded. "+
			"Restore it from a backup, or grade everybody into another folder with --out", s.path(name), err)
	}

	for _, flag := range folderFlags {
		if dir, ok := m.Flags[flag]; ok && !filepath.IsAbs(dir) {
			m.Flags[flag] = filepath.Join(s.Dir, filepath.FromSlash(dir))
		}
	}
	return m, nil
}

func (s Store) writeManifest(m Manifest) error {
	m.Flags = maps.Clone(m.Flags)
	for _, flag := range folderFlags {
		if dir, ok := m.Flags[flag]; ok {
			m.Flags[flag] = s.wayTo(dir)
		}
	}
	return report.Save(s.path(manifestFile(m.Shard.Index, m.Shard.Count)), text.WriteJSON, m)
}

// wayTo returns the path from the store to a file. It is absolute if there is no such path, as between
// two drives.
func (s Store) wayTo(file string) string {
	from, _ := filepath.Abs(s.Dir)
	to, _ := filepath.Abs(file)
	if way, err := filepath.Rel(from, to); err == nil {
		return filepath.ToSlash(way)
	}
	return to
}

// convertManifest converts a manifest of formats 1 to 3.
func (s Store) convertManifest(content []byte) (Manifest, error) {
	var old struct {
		Shard Shard `json:"shard"`
		export.Roster

		// Course has four words: the course's checksum, both timeouts and --allow-scripts.
		Course string `json:"course"`

		Seed     string            `json:"seedSum"`
		Disclose report.Disclosure `json:"disclose"`

		// Stored also names the uploads of earlier runs. Only format 3 can have it.
		Stored []string `json:"stored"`
	}
	if err := json.Unmarshal(content, &old); err != nil {
		return Manifest{}, err
	}

	m := Manifest{Shard: old.Shard, Roster: old.Roster, Terms: Terms{Seed: old.Seed, Disclose: old.Disclose}}
	var testTimeout, ruleTimeout string
	_, err := fmt.Sscan(old.Course, &m.Course, &testTimeout, &ruleTimeout, &m.AllowScripts)
	if err == nil {
		m.TestTimeout, err = time.ParseDuration(testTimeout)
	}
	if err == nil {
		m.RuleTimeout, err = time.ParseDuration(ruleTimeout)
	}
	if err != nil {
		return m, fmt.Errorf("its course: %w", err)
	}

	// These formats do not say which flags were given, but they all had these defaults.
	defaults := Terms{Disclose: report.Full, TestTimeout: 2 * time.Second, RuleTimeout: time.Minute}.Flags()
	m.Flags = m.Terms.Flags()
	maps.DeleteFunc(m.Flags, func(flag, value string) bool { return value == defaults[flag] })

	if last := s.previousSummary(); last != nil && last.Gradebook != nil {
		m.Gradebook.Grade, m.Gradebook.Maximum = last.Gradebook.Column, last.Gradebook.Maximum
	}

	if old.Stored == nil {
		old.Stored = s.recordNames()
	}
	inExport := m.Names()
	for _, name := range old.Stored {
		if !slices.Contains(inExport, name) {
			// The name of a folder is its student's id. A platform's names end in the id.
			owner := export.Student{ID: name}
			if m.Platform != export.Folders {
				owner.ID = name[strings.LastIndex(name, "_")+1:]
			}
			m.Absent = append(m.Absent, export.Upload{Name: name, Students: []export.Student{owner}})
		}
	}
	return m, nil
}

// recordNames returns the names of the uploads that have a record. A record tells its name, as in ann.zip
// for ann.json, which a copy such as "ann - Copy.json" does not. That of Gradescope names only a folder.
func (s Store) recordNames() []string {
	var names []string
	entries, _ := os.ReadDir(s.path(summary.StudentsFolder))
	for _, entry := range entries {
		name, isJSON := strings.CutSuffix(entry.Name(), ".json")
		if !isJSON {
			continue
		}

		r, ok := s.anyRecord(name)
		if ok && (strings.HasPrefix(r.Submission, name) || strings.HasPrefix(r.Submission, "submission_")) {
			names = append(names, name)
		}
	}
	return names
}

// recordHead has the fields that a record has in every format.
type recordHead struct {
	Submission string `json:"submission"`
	Key        string `json:"key"`
	Course     string `json:"course"`
	Runtime    string `json:"runtime"`
	Verdict    string `json:"verdict"`
	report.Score
}

// anyRecord is like read, but accepts the record of any run. ok is false if there is none.
func (s Store) anyRecord(name string) (r recordHead, ok bool) {
	err := readJSON(s.studentFile(name, ".json"), &r)
	return r, err == nil && r.Key != ""
}

// studentsOfSummary returns what a history of formats 1 to 3 lacks: the students, with their cells.
func (s Store) studentsOfSummary() []gradebook.Student {
	last := s.previousSummary()
	if last == nil || last.Gradebook == nil {
		return nil
	}

	var students []gradebook.Student
	for _, e := range last.Submissions {
		for _, owner := range e.Students {
			ids := slices.DeleteFunc([]string{owner.ID, owner.Email}, func(id string) bool { return id == "" })
			students = append(students, gradebook.Student{Name: owner.Name, IDs: ids, Upload: e.Name, Cell: e.Cell})
		}
	}
	return students
}

// filesWithoutJournal returns the files that the last run has written, or left in place, in a folder
// that has no journal. A person may have edited them since.
func (s Store) filesWithoutJournal() []string {
	files := []string{summaryFile, summary.PageFile, spreadsheetFile}

	// Not every run writes these two files. If the last one has not, they are a person's.
	if last := s.previousSummary(); last != nil {
		if last.Gradebook != nil {
			files = append(files, summary.GradebookFile)
		}
		if last.Feedback != nil {
			files = append(files, summary.FeedbackFile)
		}
	}

	for _, u := range s.earlier.all() {
		files = append(files, filesOf(u.Name)...)
	}
	return files
}
