package class

import (
	"cmp"
	"errors"
	"path/filepath"
	"slices"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/course"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// Summarize sums up the records of the uploads in m, and writes the files that cover the whole
// class. If one file cannot be written, the others are still written. appeal returns the command that
// shows the failing cases of an upload.
func (s Store) Summarize(m Manifest, appeal func(upload string) string) (*summary.Class, error) {
	class := summary.New()
	class.GradedBy = summary.Grader{Version: m.Version, Course: m.Course, Points: m.Points.total()}
	class.Skipped = m.Skipped
	class.Guide = s.wayToGuide(m)
	class.Appeal = appeal
	class.Maximum = s.register.Maximum()
	class.KeepsGradebook = s.book == nil && s.journal.own[summary.GradebookFile] != ""

	// An adjustment counts in every run, so its student is covered even if the export lacks them.
	absent := s.adjustedAbsent(m)
	for _, u := range absent {
		r, err := s.read(m, u.Name)
		if err == nil {
			err = s.write(m, u.Name, r)
		}
		if err != nil {
			return nil, err
		}
	}
	covered := export.Roster{Uploads: slices.Concat(m.Uploads, absent)}
	covered.Sort()

	grades := map[string]gradebook.Grade{}
	for _, u := range covered.Uploads {
		r, err := s.read(m, u.Name)
		if err != nil {
			return nil, err
		}
		grades[u.Name] = r.grade(m.Disclose)
		m.nameHiddenRules(r.Report)

		entry := s.entryOf(u, r, grades[u.Name])
		entry.IsAbsent = slices.ContainsFunc(absent, func(other export.Upload) bool { return other.Name == u.Name })
		class.Add(entry, r.Report)
	}
	class.Adjusted = s.register.Adjusted(grades)

	err := s.saveGradebook(grades, class)
	if takesFeedback(m) {
		err = errors.Join(err, s.saveFeedback(class))
	}
	class.Finish(s.previousSummary())
	return class, errors.Join(err,
		save(s, summaryFile, text.WriteJSON, class),
		save(s, spreadsheetFile, summary.WriteCSV, class),
		save(s, summary.PageFile, summary.WriteHTML, class),
		s.writeJournal())
}

func (s Store) entryOf(u export.Upload, r record, g gradebook.Grade) summary.Entry {
	standing := s.register.StandingOf(u.Name, g)
	entry := summary.Entry{
		Upload:      u,
		Cell:        standing.Cell,
		Adjustments: standing.Steps,
		IsSet:       standing.HasScore && g.Of == 0,
		IsWithheld:  standing.IsWithheld,
		GraderError: text.FirstLine(r.GraderError),
	}
	if r.Work != nil {
		entry.Program = r.Work.Fingerprint
	}
	if s.book != nil {
		entry.Upload = s.book.Complete(u)
	}
	if standing.HasWithheld { // The platform would give a team's page to every member.
		entry.Feedback = ""
	}
	return entry
}

// adjustedAbsent returns the uploads that the export lacks, and that have an adjustment. One whose
// adjustment is deleted stays among them until an export has it again, so that the correction is imported.
func (s Store) adjustedAbsent(m Manifest) []export.Upload {
	if m.Absent == nil {
		return nil
	}

	wasAdjusted := map[string]bool{}
	for _, e := range cmp.Or(s.previousSummary(), summary.New()).Submissions {
		wasAdjusted[e.Name] = e.Adjustments != nil || e.IsAbsent
	}
	return slices.DeleteFunc(slices.Clone(m.Absent), func(u export.Upload) bool {
		return !s.register.IsAdjusted(u.Name) && !wasAdjusted[u.Name]
	})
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
	return save(s, summary.GradebookFile, writeBytes, filled)
}

// previousSummary returns the summary of the previous run, or nil if none can be read.
func (s Store) previousSummary() *summary.Class {
	var previous summary.Class
	if err := readJSON(s.path(summaryFile), &previous); err != nil || previous.Schema > summary.Schema {
		return nil
	}
	return &previous
}

// wayToGuide returns the link to the guide to scenarios. The guide lies in Muster's source, or beside a course
// that init has written.
func (s Store) wayToGuide(m Manifest) string {
	root := filepath.Dir(filepath.Clean(m.Flags[FeaturesFlag]))
	if course.IsInBin() {
		root = filepath.Dir(course.ProgramFolder())
	}
	return s.wayTo(filepath.Join(root, summary.GuideFile))
}
