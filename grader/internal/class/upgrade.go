package class

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/report"
)

// This file converts the results of earlier formats. The formats 1 to 3 state no number, and lack the journal.
// No record of an earlier format is reused for an upload, since no other build has its key.

// oldFlags has the termFlags as the earlier formats have them.
type oldFlags struct {
	TestTimeout, RuleTimeout time.Duration
	AllowScripts             bool
	Disclose                 report.Disclosure
}

func (f oldFlags) convert() Flags {
	return Flags{
		DiscloseFlag:    {Value: string(f.Disclose)},
		TestTimeoutFlag: {Value: f.TestTimeout.String()},
		RuleTimeoutFlag: {Value: f.RuleTimeout.String()},
		ScriptsFlag:     {Value: strconv.FormatBool(f.AllowScripts)},
	}
}

// convertFormat4 converts a manifest of format 4.
func convertFormat4(content []byte) (Manifest, error) {
	var m Manifest
	if err := json.Unmarshal(content, &m); err != nil {
		return m, err
	}

	var old struct {
		Chosen map[string]string `json:"flags"`
		Terms  struct {
			oldFlags
			Gradebook struct {
				ID, Grade string
				gradebook.Scale
			}
		}
	}
	if err := json.Unmarshal(content, &old); err != nil {
		return m, err
	}

	book := old.Terms.Gradebook
	options := gradebook.Options{ID: book.ID, Grade: book.Grade, Maximum: book.Maximum}
	m.Flags = old.Terms.convert().withGradebook(options)
	for name, value := range old.Chosen {
		m.Flags[name] = Flag{Value: value, IsChosen: true}
	}
	m.oldScale = book.Scale
	return m, nil
}

// convertUnnumbered converts a manifest of formats 1 to 3.
func (s Store) convertUnnumbered(content []byte) (Manifest, error) {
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

	m := Manifest{Shard: old.Shard, Roster: old.Roster, Terms: Terms{Seed: old.Seed}}
	flags := oldFlags{Disclose: old.Disclose}
	var testTimeout, ruleTimeout string
	_, err := fmt.Sscan(old.Course, &m.Course, &testTimeout, &ruleTimeout, &flags.AllowScripts)
	if err == nil {
		flags.TestTimeout, err = time.ParseDuration(testTimeout)
	}
	if err == nil {
		flags.RuleTimeout, err = time.ParseDuration(ruleTimeout)
	}
	if err != nil {
		return m, fmt.Errorf("its course: %w", err)
	}

	// These formats do not say which flags were given, but they all had these defaults.
	defaults := oldFlags{Disclose: report.Full, TestTimeout: 2 * time.Second, RuleTimeout: time.Minute}.convert()
	m.Flags = Flags{}
	for name, flag := range flags.convert() {
		m.Flags[name] = Flag{Value: flag.Value, IsChosen: flag != defaults[name]}
	}

	if last := s.previousSummary(); last != nil && last.Gradebook != nil {
		options := gradebook.Options{Grade: last.Gradebook.Column, Maximum: last.Gradebook.Maximum}
		m.Flags = m.Flags.withGradebook(options)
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

// convertHistory returns the history of a store whose historyFile has the given content, in an earlier format.
// content is nil if there is no such file. file is the content of the last file to import, or nil.
func (s Store) convertHistory(content, file []byte) (history, error) {
	var h history
	if s.earlier.Shard != Whole {
		return h, nil
	}
	if s.earlier.Format < format && s.earlier.Platform == export.Folders && s.earlier.Export != "" {
		h.Origins = []string{s.wayTo(s.earlier.Export)}
	}

	h.Courses = s.earlierCourses()

	old := gradebook.OldResults{
		History: content, File: file, Uploads: s.earlier.all(), Scale: s.earlier.oldScale,
		Grades: map[string][]gradebook.Grade{},
	}
	old.Scale.Maximum = s.Flags().Gradebook().Maximum
	for _, u := range old.Uploads {
		if r, ok := s.anyRecord(u.Name); ok && r.Verdict != report.NotGraded {
			old.Grades[u.Name] = []gradebook.Grade{{Points: r.Points, Of: r.Of}}
		}
	}
	for _, name := range []string{summary.GradebookFile, historyFile} { // The history's time goes first.
		if info, err := os.Stat(s.path(name)); err == nil {
			old.Written = info.ModTime()
		}
	}

	if last := s.previousSummary(); last != nil {
		for _, e := range last.Submissions {
			if e.Before != nil && e.Before.Score != nil {
				before := gradebook.Grade{Points: e.Before.Points, Of: e.Before.Of}
				old.Grades[e.Name] = append(old.Grades[e.Name], before)
			}
		}
		if last.Adjusted != nil {
			old.AdjustedOn = last.Maximum
		}
		if last.Gradebook != nil {
			old.Students = studentsOf(last)
		}
	}

	var err error
	h.Gradebook, err = gradebook.ConvertHistory(old)
	return h, err
}

// earlierCourses returns history.Courses for an earlier format. Its manifest has the checksum of the whole
// course. If that has hidden rules, only an upload's record of submit has the public one, and its report says
// whether the two were the same.
func (s Store) earlierCourses() []string {
	const otherCourse = "Your handout was out of date"

	courses := []string{cmp.Or(s.earlier.PublicCourse, s.earlier.Course)}
	for _, u := range s.earlier.all() {
		if r, err := s.read(*s.earlier, u.Name); err == nil && r.Home != nil && s.earlier.Format < format {
			if !strings.Contains(r.Source, otherCourse) {
				courses = append(courses, r.Home.Course)
			}
		}
	}
	return union(courses)
}

// studentsOf returns what a history of formats 1 to 3 lacks: the students, with their cells.
func studentsOf(last *summary.Class) []gradebook.Student {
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
