package class

import (
	"cmp"
	"fmt"

	"muster/grader/internal/class/export"
	"muster/grader/internal/class/summary"
	"muster/grader/internal/report"
)

// An Appeal is what a store knows about one student, with their upload in an export.
type Appeal struct {
	// Upload is the upload in the export. IsChanged is true if it differs from the one that was graded.
	Upload    export.Upload
	IsChanged bool

	// Terms are those of the stored score.
	Terms Terms

	// Score is the stored score, or nil if the upload was not graded.
	Score *report.Score

	// Runtime is like record.Runtime.
	Runtime string

	// Adjustments says how the last run has adjusted the score; see gradebook.Standing.Steps.
	Adjustments []string

	// InGradebook has the gradebook.Scale.DescribeCell of the student, or of each member of the team. It is nil
	// without a gradebook.
	InGradebook []string
}

// Appeal finds a student, by an id or a name, in the store and in an export. It writes nothing.
func (s Store) Appeal(all export.Roster, student string) (*Appeal, error) {
	register, err := s.storedRegister()
	if err != nil {
		return nil, err
	}
	authors, err := register.Authors(student)
	if err != nil {
		return nil, fmt.Errorf("in %s, %w", s.Dir, err)
	}

	name := authors[0].Upload
	graded := s.storedUpload(name)
	i := all.Find(graded)
	if i < 0 {
		return nil, fmt.Errorf("this export has no upload of %s: name the export that was graded", name)
	}
	r, ok := s.anyRecord(name)
	if !ok {
		return nil, fmt.Errorf("%s has no result of %s: grade the class again", s.Dir, name)
	}

	a := &Appeal{Upload: all.Uploads[i], Terms: s.earlier.Terms, Runtime: r.Runtime}
	a.IsChanged = graded.Checksum != "" && graded.Checksum != contentOf(a.Upload).sum
	a.Terms.Course = cmp.Or(r.Course, a.Terms.Course) // In formats 1 to 3, late work may have had another.
	if r.Verdict != report.NotGraded {
		a.Score = &r.Score
	}
	for _, e := range cmp.Or(s.previousSummary(), summary.New()).Submissions {
		if e.Name == name {
			a.Adjustments = e.Steps
		}
	}
	for _, author := range authors {
		if words := register.History.Scale.DescribeCell(author); words != "" {
			a.InGradebook = append(a.InGradebook, words)
		}
	}
	return a, nil
}
