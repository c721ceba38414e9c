// Package gradebook fills in a CSV file that a learning platform has exported and will
// import again. It changes nothing but grades, and leaves a cell alone if in doubt.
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
	ID        string // the column that says whose row it is; empty to find it
	Grade     string // the column to fill in; empty to find it
	Overwrite bool   // also fill in cells that are not empty
}

// Book is a gradebook whose columns are known.
type Book struct {
	*table
	id, grade   int     // columns
	maximum     float64 // what the assignment is worth; 0 if the file does not say
	decimalMark string
	isMoodle    bool // it is Moodle's worksheet, for Moodle's export
	overwrite   bool
}

// Open reads a gradebook for the submissions from a platform.
func Open(o Options, platform export.Platform) (*Book, error) {
	content, err := os.ReadFile(o.File)
	if err != nil {
		return nil, fmt.Errorf("--gradebook: %w", err)
	}

	b, err := parse(content, o, platform)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", o.File, err)
	}
	return b, nil
}

func parse(content []byte, o Options, platform export.Platform) (*Book, error) {
	t, err := parseTable(content)
	if err != nil {
		return nil, fmt.Errorf("%w. Export the gradebook again", err)
	}
	b := &Book{table: t, overwrite: o.Overwrite, isMoodle: platform == export.Moodle && t.isWorksheet()}

	if b.id, err = b.choose("--id", o.ID, b.findID(platform)); err != nil {
		return nil, err
	}
	if b.grade, err = b.choose("--grade", o.Grade, b.onlyColumn(b.isAssignment)); err != nil {
		return nil, err
	}
	if b.id == b.grade {
		return nil, fmt.Errorf("%q has the ids: name another column with --grade COLUMN", b.header[b.id])
	}

	if maximum := b.maximumText(); maximum != "" {
		var ok bool
		if b.maximum, ok = parseNumber(maximum); !ok || b.maximum <= 0 {
			return nil, fmt.Errorf("the maximum of %q is %q: give the assignment points, or name another column",
				b.header[b.grade], maximum)
		}
	}
	b.decimalMark = b.findDecimalMark()
	return b, nil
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
