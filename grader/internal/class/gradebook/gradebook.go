// Package gradebook fills in a CSV file that a learning platform has exported and will
// import again:
//
//	Open    finds the columns, and the rows of each upload
//	Recall  finds the cells that an earlier run has written
//	Fill    raises the scores in those, and fills the empty ones
//
// It changes nothing but scores and comments, and leaves a cell alone if in doubt.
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
	File      string
	ID        string  // the column that says whose row it is; empty to find it
	Grade     string  // the column to fill in; empty to find it
	Maximum   float64 // what the assignment is worth; 0 to find it
	Lower     bool    // also lower scores that Muster has written
	Overwrite bool    // replace every score, whoever has written it
}

// Book is a gradebook whose columns and owners are known.
type Book struct {
	*table
	platform    export.Platform
	id, grade   int        // columns
	worksheet   *worksheet // nil unless the platform is Moodle
	maximum     float64    // what the assignment is worth
	decimalMark string
	decimals    int // of a score
	lower       bool
	overwrite   bool

	matching
	history History
}

// Open reads a gradebook, and finds the rows of the uploads. It returns an error that says what to
// do if it is not sure how to fill in the file, or if no upload has a row.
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
		return err
	}

	// Canvas and Moodle export their own numbers, which other ids can equal by chance.
	switch {
	case id != noColumn && b.id != id && b.platform != export.Gradescope:
		return fmt.Errorf("the export of %s has the ids of the column %q: leave out --id", b.platform, b.header[id])
	case b.worksheet != nil && b.grade != grade:
		return fmt.Errorf("the column that Moodle imports is %q: leave out --grade", b.header[grade])
	case b.id == b.grade:
		return fmt.Errorf("%q has the ids: name another column with --grade COLUMN", b.header[b.id])
	}
	return nil
}

// choose returns the column that a flag names, or else the one that was found.
func (b *Book) choose(flag, name string, found int) (int, error) {
	problem := "it is not certain which column to use"
	if name != "" {
		problem = fmt.Sprintf("it does not have one column %q", name)
		found = b.named(name)
	}

	if found == noColumn {
		columns := text.Escape(strings.Join(b.header, "\n  "))
		return 0, fmt.Errorf("%s.\nName one of these with %s COLUMN:\n  %s", problem, flag, columns)
	}
	return found, nil
}
