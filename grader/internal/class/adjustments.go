package class

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"regexp"

	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/report"
)

// setRegister lists the students, and gives them their adjustments.
func (r *Run) setRegister() error {
	adjustments, layout, err := r.readAdjustments()
	if err != nil {
		return err
	}
	if adjustments != nil && r.Manifest.Shard != Whole {
		return r.ignoredAdjustments()
	}

	class := gradebook.Class{
		Uploads: r.Manifest.all(), Absent: map[string]bool{}, Before: map[string]string{},
		Book: r.book, History: r.history.Gradebook, Points: r.Manifest.Points.total(), Layout: layout,
	}
	for _, u := range r.Manifest.Absent {
		class.Absent[u.Name] = true
	}
	for _, u := range r.earlierUploads() {
		class.Before[u.Name] = u.Checksum
	}
	if r.register, err = gradebook.NewRegister(class, adjustments); err != nil {
		return fmt.Errorf("%s: %w", r.path(adjustmentsFile), err)
	}
	return nil
}

// adjusted returns the report on an upload for the instructor. One whose score is set is not called "not graded".
func (r *Run) adjusted(upload string, graded *report.Report) *report.Report {
	if graded.Verdict == report.NotGraded && r.register.IsSet(upload) {
		return report.AfterSet(graded)
	}
	return graded
}

// ignoredAdjustments returns the error for adjustments in the folder of a shard.
func (s Store) ignoredAdjustments() error {
	return fmt.Errorf("%s would be ignored, since it is in a shard's folder: move its rows to the %s "+
		"in the --out folder of merge", s.path(adjustmentsFile), adjustmentsFile)
}

// readAdjustments returns the rows and the layout of the adjustmentsFile. It returns an error if the
// instructor may have written some rows into another file.
func (s Store) readAdjustments() ([]gradebook.Adjustment, gradebook.Layout, error) {
	content, err := os.ReadFile(s.path(adjustmentsFile))
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, gradebook.Layout{}, err
	}

	adjustments, layout, err := gradebook.ParseAdjustments(content)
	if err != nil {
		return nil, layout, fmt.Errorf("%s: %w", s.path(adjustmentsFile), err)
	}
	return adjustments, layout, s.checkMisnamedAdjustments(adjustments != nil)
}

// These match the names that a browser, an editor or a spreadsheet may give the adjustmentsFile. They leave
// out the locks and backups of those programs, such as ~$adjustments.xlsx and adjustments.csv~.
var (
	likeAdjustments = regexp.MustCompile(`(?i)^(\pL[\pL ]* )?adjustments?([^.]*|.*\.(csv|tsv|txt))$`)
	workbook        = regexp.MustCompile(`(?i)^(\pL[\pL ]* )?adjustments?.*\.(xlsx?|ods|numbers)$`)
)

// checkMisnamedAdjustments returns an error if a file looks like the adjustmentsFile. A workbook may stay
// if that file has rows, and has been saved since.
func (s Store) checkMisnamedAdjustments(hasRows bool) error {
	proper, _ := os.Stat(s.path(adjustmentsFile)) // It exists if it has rows.
	entries, _ := os.ReadDir(s.Dir)
	for _, entry := range entries {
		other, err := os.Stat(s.path(entry.Name()))
		if err != nil || other.IsDir() || os.SameFile(proper, other) {
			continue
		}

		isSaved := hasRows && !other.ModTime().After(proper.ModTime())
		if likeAdjustments.MatchString(entry.Name()) || workbook.MatchString(entry.Name()) && !isSaved {
			return fmt.Errorf("%s would be ignored: save its rows in a CSV file with the name %s, "+
				"and move it out of that folder", s.path(entry.Name()), adjustmentsFile)
		}
	}
	return nil
}

// createAdjustments writes an adjustmentsFile that has only its headings, unless there is one.
func (s Store) createAdjustments() error {
	if _, err := os.Lstat(s.path(adjustmentsFile)); !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	return saveBytes(s.path(adjustmentsFile), []byte(gradebook.AdjustmentHeadings+"\n"))
}
