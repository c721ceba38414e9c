package gradebook

import (
	"errors"
	"fmt"
	"html"
	"maps"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"muster/grader/internal/class/export"
)

// History records everything that Muster has written into the gradebooks of one assignment.
//
// A regrade must distinguish the cells that Muster wrote from those that a teacher entered, but
// Muster cannot know which of its files were imported. So a cell counts as Muster's if it contains
// any value that Muster has ever written there. An old score that the teacher has restored after an
// appeal therefore counts as Muster's too. That is why a regrade lowers no score unless
// Options.Lower is set.
type History struct {
	// Column identifies the assignment, in the form that Book.assignment returns.
	Column string `json:"column"`

	// Scores and Comments map the id of each row to the values that Muster has written there, from
	// oldest to newest. The values are normalised by Book.valueOf.
	Scores   map[string][]string `json:"scores"`
	Comments map[string][]string `json:"comments"`
}

// Recall tells the book what earlier runs have written. Without this call, no cell counts as
// Muster's own. Recall returns an error if those runs were for another assignment or other students.
func (b *Book) Recall(h History) error {
	if len(h.Scores) == 0 {
		return nil
	}
	if h.Column != b.assignment() {
		return fmt.Errorf("they are of another assignment than %q", b.header[b.grade])
	}

	var present []string
	for _, row := range b.rows {
		if b.idOf(row) != "" {
			present = append(present, b.idOf(row))
		}
	}
	if !export.IsSameClass(slices.Collect(maps.Keys(h.Scores)), present) {
		return errors.New("they are of other students than this gradebook, or have the ids of another column")
	}

	b.history = h
	return nil
}

// assignment returns a stable identifier of the column of scores, usually its heading. For Canvas
// it is the number in the heading, which survives renaming the assignment. For Moodle it is "",
// since the heading depends on the user's language. Moodle's assignments are instead distinguished
// by their participant numbers, which differ for each assignment.
func (b *Book) assignment() string {
	heading := b.header[b.grade]
	switch number := canvasAssignment.FindString(heading); {
	case b.worksheet != nil:
		return ""
	case number != "":
		return strings.TrimSpace(number)
	}
	return heading
}

// valueOf normalises the text of a cell, so that it compares equal after a platform has imported and
// exported it. A platform writes 25 as 25.00, and changes the spaces and punctuation of a comment.
func (b *Book) valueOf(text string, column int) string {
	if column != b.grade {
		isOther := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
		return strings.Join(strings.FieldsFunc(html.UnescapeString(text), isOther), " ")
	}
	if number, ok := ParseNumber(text); ok {
		return strconv.FormatFloat(number, 'f', -1, 64)
	}
	return text
}

// written returns h.Scores for the column of scores, and h.Comments for any other column.
func (b *Book) written(h History, column int) map[string][]string {
	if column == b.grade {
		return h.Scores
	}
	return h.Comments
}

// isOwn reports whether an earlier run has written what is in a cell.
func (b *Book) isOwn(row []cell, column int) bool {
	return slices.Contains(b.written(b.history, column)[b.idOf(row)], b.valueOf(row[column].text, column))
}

// lastScore returns the score that Muster most recently wrote into a row. ok is false if no earlier
// run has written one.
func (b *Book) lastScore(row []cell) (score float64, ok bool) {
	scores := b.history.Scores[b.idOf(row)]
	if len(scores) == 0 {
		return 0, false
	}
	return ParseNumber(scores[len(scores)-1])
}

// remember adds the value of a cell to the history for the next run.
func (f *filling) remember(row []cell, column int, value string) {
	written, id := f.written(f.next, column), f.idOf(row)
	others := slices.DeleteFunc(slices.Clone(written[id]), func(old string) bool { return old == value })
	written[id] = append(others, value)
}
