// Package gradebook fills in a CSV file that a learning platform has exported and will
// import again:
//
//	Open    finds the columns, and the rows of each upload
//	Recall  finds the cells that an earlier run has written
//	Fill    fills the empty cells, and raises the scores that an earlier run has written
//
// It changes nothing but scores and comments, and leaves a cell alone if in doubt. Of Canvas's
// gradebook, it keeps only the columns that identify the students, and the column of scores.
package gradebook

import (
	"fmt"
	"os"
	"strings"

	"muster/grader/internal/class/export"
	"muster/grader/internal/text"
)

// Options say which gradebook to fill in, and how.
type Options struct {
	File string

	// ID is the heading of the column with the students' ids. If it is empty, Open finds the column.
	ID string

	// Grade is the heading of the column to fill in. If it is empty, Open finds the column.
	Grade string

	// Maximum is how many points the assignment is worth. If it is 0, Open reads it from the file.
	Maximum float64

	// Lower allows lowering the scores that Muster has written.
	Lower bool

	// Overwrite allows replacing any score that is not locked, whoever has written it.
	Overwrite bool
}

// Book is a gradebook whose columns are identified, and whose rows are matched to uploads.
type Book struct {
	*table
	platform export.Platform

	// id and grade are the indices of the columns with the students' ids and with the scores.
	id, grade int

	// worksheet is nil unless the platform is Moodle.
	worksheet *worksheet

	// maximum is how many points the assignment is worth.
	maximum float64

	// decimalMark and decimals give the format of a score: "." or ",", and the number of decimal places.
	decimalMark string
	decimals    int

	lower     bool
	overwrite bool

	matching
	history History
}

// Open reads a gradebook, and finds the rows of the uploads. If it cannot tell how to fill in the
// file, or if no upload has a row, it returns an error that says what to do.
func Open(o Options, roster export.Roster) (*Book, error) {
	content, err := os.ReadFile(o.File)
	if err != nil {
		return nil, fmt.Errorf("--gradebook: %w", err)
	}

	b, err := parse(content, o, roster)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", o.File, err)
	}
	return b, nil
}

func parse(content []byte, o Options, roster export.Roster) (*Book, error) {
	t, err := parseTable(content)
	if err != nil {
		return nil, fmt.Errorf("%w. Export the gradebook again", err)
	}

	b := &Book{table: t, platform: roster.Platform, lower: o.Lower, overwrite: o.Overwrite}
	if err := b.findColumns(o); err != nil {
		return nil, err
	}
	if b.maximum, err = b.findMaximum(o.Maximum); err != nil {
		return nil, err
	}
	b.decimalMark, b.decimals = b.findDecimalMark(), b.findDecimals()
	return b, b.match(roster.Uploads)
}

func (b *Book) findColumns(o Options) (err error) {
	id, grade := b.findID(), b.onlyColumn(b.isAssignment)
	if b.platform == export.Moodle {
		if b.worksheet, err = newWorksheet(b.table); err != nil {
			return err
		}
		id, grade = identifierColumn, b.worksheet.grade
	}

	if b.id, err = b.choose("--id", o.ID, id); err != nil {
		return err
	}
	if b.grade, err = b.choose("--grade", o.Grade, grade); err != nil {
		if !b.isFromPlatform() {
			return fmt.Errorf("%w\nIf none is for the scores, add an empty column with a heading to the file", err)
		}
		return err
	}

	// Reject flags that contradict the platform. Canvas and Moodle identify uploads by their own
	// numeric ids. A value in another column could equal such an id by chance, and match the wrong
	// student.
	switch {
	case id != noColumn && b.id != id && b.platform != export.Gradescope:
		return fmt.Errorf("the export of %s has the ids of the column %q: leave out --id", b.platform, b.header[id])
	case b.worksheet != nil && b.grade != grade:
		return fmt.Errorf("the column that Moodle imports is %q: leave out --grade", b.header[grade])
	case b.id == b.grade:
		return fmt.Errorf("%q has the ids: name another column with --grade 'COLUMN'", b.header[b.id])
	}
	return nil
}

// choose returns the column whose heading is name, which the user has passed with flag. If name is
// empty, choose returns found, the column that was detected automatically. If there is no such
// column, it returns an error that lists all headings.
func (b *Book) choose(flag, name string, found int) (int, error) {
	problem := "it is not certain which column to use"
	if name != "" {
		problem = fmt.Sprintf("it does not have one column %q", name)
		found = b.named(name)
	}

	if found == noColumn {
		columns := text.Escape(strings.Join(b.header, "\n  "))
		return 0, fmt.Errorf("%s.\nName one of these with %s 'COLUMN':\n  %s", problem, flag, columns)
	}
	return found, nil
}
