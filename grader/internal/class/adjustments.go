package class

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"

	"muster/grader/internal/class/gradebook"
)

// setRegister lists the students, and gives them their adjustments.
func (s *Store) setRegister(m Manifest, history gradebook.History) error {
	scale := m.Gradebook.Scale
	scale.Maximum = cmp.Or(scale.Maximum, float64(m.Points.total()))
	s.register = gradebook.NewRegister(m.all(), s.book, history.Students, scale)
	if m.Shard != Whole {
		return nil
	}

	content, err := os.ReadFile(s.path(adjustmentsFile))
	if errors.Is(err, fs.ErrNotExist) {
		err = s.checkMisnamedAdjustments()
	}
	if err != nil {
		return err
	}

	adjustments, err := gradebook.ParseAdjustments(content)
	if err == nil {
		err = s.register.Adjust(adjustments)
	}
	if err != nil {
		return fmt.Errorf("%s: %w", s.path(adjustmentsFile), err)
	}
	return nil
}

// likeAdjustments matches the names that an editor or a spreadsheet may give the adjustmentsFile.
var likeAdjustments = regexp.MustCompile(`(?i)^adjustments?(\.csv)?(\.(csv|tsv|txt|xlsx?|ods|numbers))?$`)

func (s Store) checkMisnamedAdjustments() error {
	entries, _ := os.ReadDir(s.Dir)
	for _, entry := range entries {
		if likeAdjustments.MatchString(entry.Name()) {
			return fmt.Errorf("%s would be ignored: save it as a CSV file with the name %s",
				s.path(entry.Name()), adjustmentsFile)
		}
	}
	return nil
}
