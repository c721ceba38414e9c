// Package gradebook turns the results of programs into the scores of students, and fills in a CSV file
// that a learning platform has exported and will import again:
//
//	Open           finds the columns, and the rows of each upload
//	NewRegister    lists the students, with a gradebook or without, and gives them their adjustments
//	Register.Plan  calls decide for each student's cell
//
// Register.Plan first brings the history to the scale of this run, and settles whose 0 a new row of Moodle
// has. From that, the function decide says which cell changes. The file to import, the lists for the
// instructor and the sentences for the students only read its decisions. The file for Moodle or Canvas has
// only the rows that change, so that importing it undoes nothing in the others.
package gradebook

import (
	"cmp"
	"fmt"
	"os"
	"strings"
	"time"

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
}

// Earlier is what Open needs to know about earlier runs.
type Earlier struct {
	// Options supplies what neither this run's Options nor the file say.
	Options Options

	// Absent lists the uploads that were graded before, and that the export lacks.
	Absent []export.Upload
}

// Book is a gradebook whose columns are identified, and whose rows are matched to uploads.
type Book struct {
	*table
	platform export.Platform

	// TakenOver has the flags that Open has taken from the earlier Options, as a user would type them.
	TakenOver []string

	// id and grade are the indices of the columns with the students' ids and with the scores.
	id, grade int

	// worksheet is nil unless the platform is Moodle.
	worksheet *worksheet

	scale Scale

	// shownDecimals is the number of decimal places with which the file shows a score.
	shownDecimals int

	matching
	download download
}

// A download identifies the file of a gradebook: by its bytes, and by the time at which it was saved.
type download struct {
	checksum string
	saved    time.Time
}

// Open reads a gradebook, and finds the rows of the uploads. If it cannot tell how to fill in the
// file, or if no upload has a row, it returns an error that says what to do.
func Open(o Options, roster export.Roster, earlier Earlier) (*Book, error) {
	content, err := os.ReadFile(o.File)
	if err != nil {
		return nil, fmt.Errorf("--gradebook: %w", err)
	}
	info, err := os.Stat(o.File)
	if err != nil {
		return nil, fmt.Errorf("--gradebook: %w", err)
	}

	b, err := parse(content, o, roster, earlier)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", o.File, err)
	}
	b.download.saved = info.ModTime()
	return b, nil
}

func parse(content []byte, o Options, roster export.Roster, earlier Earlier) (*Book, error) {
	t, err := parseTable(content, cmp.Or(o.ID, earlier.Options.ID), nil)
	if err != nil {
		return nil, err
	}

	b := &Book{table: t, platform: roster.Platform, download: download{checksum: checksum(content)}}
	if err := b.findColumns(o, earlier.Options); err != nil {
		return nil, err
	}

	if o.Maximum == 0 && earlier.Options.Maximum != 0 && !b.saysMaximum() {
		o.Maximum = earlier.Options.Maximum
		b.takeOver("--max", fmt.Sprint(o.Maximum))
	}
	if b.scale.Maximum, err = b.findMaximum(o.Maximum); err != nil {
		return nil, err
	}
	b.scale.DecimalMark, b.scale.IsCapped = b.findDecimalMark(), b.worksheet != nil
	b.shownDecimals = b.findShownDecimals()
	return b, b.match(roster.Uploads, earlier.Absent)
}

// Options returns what a later run needs in order to find the same columns and scale.
func (b *Book) Options() Options {
	return Options{ID: b.header[b.id], Grade: b.header[b.grade], Maximum: b.scale.Maximum}
}

// Saved returns the time at which the file was saved.
func (b *Book) Saved() time.Time { return b.download.saved }

func (b *Book) takeOver(flag, value string) {
	b.TakenOver = append(b.TakenOver, flag+" "+text.QuoteArgument(value))
}

func (b *Book) findColumns(o Options, earlier Options) (err error) {
	id, grade := b.findID(), b.onlyColumn(b.isAssignment)
	if b.platform == export.Moodle {
		if b.worksheet, err = newWorksheet(b.table); err != nil {
			return err
		}
		id, grade = identifierColumn, b.worksheet.grade
	}

	// Canvas and Moodle identify uploads by their own numeric ids. A value in another column could equal
	// such an id by chance, and match the wrong student.
	hasFixedID := id != noColumn && b.platform != export.Gradescope

	if o.ID == "" && !hasFixedID {
		id = b.findAgain("--id", earlier.ID, id)
	}
	if o.Grade == "" && b.worksheet == nil {
		grade = b.findAgain("--grade", earlier.Grade, grade)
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

	switch {
	case hasFixedID && b.id != id:
		return fmt.Errorf("the export of %s has the ids of the column %q: leave out --id", b.platform, b.header[id])
	case b.worksheet != nil && b.grade != grade:
		return fmt.Errorf("the column that Moodle imports is %q: leave out --grade", b.header[grade])
	case b.id == b.grade:
		return fmt.Errorf("%q has the ids: name another column with --grade 'COLUMN'", b.header[b.id])
	}
	return nil
}

// findAgain returns the column that had the given heading in an earlier run. If there is none, it
// returns found, the column that was detected automatically.
func (b *Book) findAgain(flag, heading string, found int) int {
	column := b.onlyColumn(func(column int) bool { return identify(b.header[column]) == identify(heading) })
	if heading == "" || column == noColumn || column == found {
		return found
	}
	b.takeOver(flag, b.header[column])
	return column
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
