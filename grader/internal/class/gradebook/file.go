package gradebook

import (
	"html"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode"

	"muster/grader/internal/class/export"
)

// rowToImport returns a student's row as a decision leaves it, or nil if it does not change. It also returns
// the row's history, with the comment.
func (b *Book) rowToImport(s *Student, d decision, comment string) ([]cell, rowHistory) {
	row, history := slices.Clone(b.rows[s.row]), d.history
	if b.worksheet == nil {
		if d.action == leave {
			return nil, history
		}
		row[b.grade].set(b.scale.format(d.after))
		return row, history
	}

	// Moodle reads a decimal point in every language, and leaves the score alone if its cell is empty. The
	// download's own text may be rounded.
	score := empty
	if d.action != leave {
		score = d.after
	}
	row[b.grade].set(string(score))

	hasNewComment := false
	if column := b.worksheet.comment; column != noColumn && comment != "" {
		hasNewComment = history.putComment(&row[column], asHTML.Replace(comment), d.action != leave)
	}
	if d.action == leave && !hasNewComment {
		return nil, history
	}
	return row, history
}

// asHTML escapes a comment, since Moodle interprets comments as HTML.
var asHTML = strings.NewReplacer("<", "&lt;", ">", "&gt;", "&", "&amp;")

// putComment writes a comment into a cell that has one of Muster's, or that is empty beside a new score.
// It reports whether the cell has changed.
func (h *rowHistory) putComment(c *cell, comment string, hasNewScore bool) bool {
	old, key := commentKey(c.text), commentKey(comment)
	if !slices.Contains(h.Comments, old) && (c.text != "" || !hasNewScore) {
		return false
	}

	if !slices.Contains(h.Comments, key) {
		h.Comments = append(slices.Clone(h.Comments), key)
	}
	if key != old {
		c.set(comment)
	}
	return key != old
}

// commentKey returns the form in which comments are compared. Moodle changes their spaces and punctuation.
func commentKey(comment string) string {
	isOther := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.Join(strings.FieldsFunc(html.UnescapeString(comment), isOther), " ")
}

// form returns Moodle or Canvas if the gradebook has the form of theirs, and otherwise "".
func (b *Book) form() export.Platform {
	switch {
	case b.worksheet != nil:
		return export.Moodle
	case b.pointsPossible() != nil:
		return export.Canvas
	}
	return ""
}

// omitsRows reports whether the platform is known to leave alone the rows that an import lacks.
func (b *Book) omitsRows() bool { return b.form() != "" }

// file returns the file to import, given the rows that change and the time of the download. That for Canvas
// has no other assignment, no custom column and no total. If a spreadsheet has chosen a separator that the
// platform does not expect, it has commas again.
func (b *Book) file(changed [][]cell, downloaded time.Time) []byte {
	if !b.omitsRows() {
		return b.with(changed)
	}

	separator := b.separator
	if b.worksheet != nil || separator != ';' {
		separator = ','
	}
	if b.worksheet != nil {
		for _, row := range changed {
			b.worksheet.makeReadable(row, downloaded)
		}
	}
	headings := slices.DeleteFunc(slices.Clone(b.rows), b.isStudent)
	return b.excerpt(slices.Concat(headings, changed), b.omittedColumns(), separator)
}

// englishDate matches a date as Moodle writes it in English: "Saturday, 26 December 2026, 1:09 AM".
var englishDate = regexp.MustCompile(`^(Mon|Tues|Wednes|Thurs|Fri|Satur|Sun)day\b`)

// makeReadable changes the cells of a row that Moodle writes, but cannot read.
//
// Moodle skips a row if its grade has changed since the date in "Last modified", and takes a date that is
// not English for one long ago. The time of the download serves that check as well. And a backslash before
// a quote makes Moodle refuse the whole file, so the student's own text is left out.
func (w *worksheet) makeReadable(row []cell, downloaded time.Time) {
	if w.graded == noColumn {
		return
	}

	if date := row[w.graded].text; date != "-" && !englishDate.MatchString(date) {
		row[w.graded].set(downloaded.Format(time.RFC3339))
	}
	for column := w.submitted + 1; column < w.graded; column++ {
		row[column].set("")
	}
	if w.comment != noColumn && strings.Contains(row[w.comment].text, `\`) {
		row[w.comment].set(strings.ReplaceAll(row[w.comment].text, `\`, "&#92;"))
	}
}
