package gradebook

import (
	"errors"
	"fmt"
	"html"
	"maps"
	"slices"
	"strings"
	"unicode"

	"muster/grader/internal/class/export"
	"muster/grader/internal/text"
)

// History records what Muster has written into the gradebooks of one assignment.
//
// A regrade must distinguish the cells that Muster wrote from those that a teacher entered, but
// Muster cannot see which of its files were imported. So a cell counts as Muster's if it contains a
// score that Muster has written there, until a download shows a later one. Say that Muster writes 0, and
// then 100. Once a download has the 100, a 0 in that cell is a person's, and so is an empty cell.
//
// Each map has the ids of rows as its keys.
type History struct {
	// Column identifies the assignment, in the form that Book.assignment returns.
	Column string `json:"column"`

	// Scores and Comments have the values that count as Muster's, from oldest to newest. The values are
	// normalised by Book.valueOf.
	Scores   map[string][]string `json:"scores"`
	Comments map[string][]string `json:"comments"`

	// Imported marks the rows in which a download has shown one of Muster's scores.
	Imported map[string]bool `json:"imported"`

	// Decisions has an entry for each row that has adjustments, or has had some.
	Decisions map[string]decision `json:"decisions"`

	// ShownDecimals is the most decimal places that a download has shown. A later one with fewer has been
	// through a spreadsheet.
	ShownDecimals int `json:"shownDecimals"`

	// Students describes the rows as they are after the last import. It serves a run without a gradebook.
	Students []Student `json:"students"`
}

// A decision follows the adjustments of one row from the run that first reads them to the download that
// shows their result. Until then, Muster may lower its own score, and replace a value in Held.
//
// Say that a platform has entered 0 for a late student, and the instructor adds a deduction. Held is then
// that 0, so the adjusted score replaces it. Once a download has that score, Held is dropped, and another 0
// would be a person's. Deleting a row puts nothing into Held, and neither does a row that only withholds.
type decision struct {
	// Adjustments has the action and the amount of each adjustment.
	Adjustments []string `json:"adjustments"`

	// Held has what was in the cell when an adjustment was added.
	Held []string `json:"held,omitempty"`

	// Written is the score that Muster last wrote for these adjustments, or "".
	Written string `json:"written,omitempty"`

	IsPending bool `json:"pending,omitempty"`
}

// clone returns a copy of h whose maps can be changed. The keys are folded.
func (h History) clone() History {
	h.Scores, h.Comments = foldKeys(h.Scores), foldKeys(h.Comments)
	h.Imported, h.Decisions = foldKeys(h.Imported), foldKeys(h.Decisions)
	return h
}

func foldKeys[V any](m map[string]V) map[string]V {
	folded := map[string]V{}
	for key, value := range m {
		folded[text.Fold(key)] = value
	}
	return folded
}

// Recall tells the book what earlier runs have written, and notes which of those scores the book shows.
// Without this call, no cell counts as Muster's own. Recall returns an error if those runs were for
// another assignment or other students.
func (b *Book) Recall(h History) error {
	h = h.clone()
	b.shownDecimals = max(b.shownDecimals, h.ShownDecimals)
	b.history = h
	if len(h.Scores) > 0 && !isSame(h.Column, b.assignment()) {
		return fmt.Errorf("they are of another assignment than %q", b.header[b.grade])
	}

	var present []string
	for _, row := range b.rows {
		id := b.idOf(row)
		if id == "" {
			continue
		}
		present = append(present, id)

		if i := b.findOwn(row); i >= 0 {
			h.Scores[id], h.Imported[id] = h.Scores[id][i:], true
			if d := h.Decisions[id]; d.Written == h.Scores[id][0] {
				h.Decisions[id] = decision{Adjustments: d.Adjustments}
			}
		}
	}
	if !export.IsSameClass(slices.Collect(maps.Keys(h.Scores)), present) {
		return errors.New("they are of other students than this gradebook, or have the ids of another column")
	}
	return nil
}

// adjust gives the rows their adjustments, and begins a decision for each row whose adjustments are not
// those of the last run.
func (b *Book) adjust(byRow map[int][]Adjustment) {
	b.adjustments, b.history = byRow, b.history.clone()
	for i, row := range b.rows {
		var now []string
		for _, a := range byRow[i] {
			now = append(now, a.key())
		}

		before := b.history.Decisions[b.idOf(row)]
		if b.idOf(row) == "" || slices.Equal(now, before.Adjustments) {
			continue
		}

		d := decision{Adjustments: now, IsPending: true}
		if hasNewAmount(now, before.Adjustments) {
			d.Held = []string{b.valueOf(row[b.grade].text, b.grade)}
		} else if now != nil {
			d.Held = slices.Clone(before.Held)
		}
		// The instructor may have cleared the cell in order to withhold it.
		if slices.Contains(before.Adjustments, withholdKey) {
			d.Held = append(d.Held, "")
		}
		b.history.Decisions[b.idOf(row)] = d
	}
}

var withholdKey = Adjustment{action: withhold}.key()

// hasNewAmount reports whether now has an adjustment with an amount that before has not, or less often.
func hasNewAmount(now, before []string) bool {
	left := slices.Clone(before)
	for _, key := range now {
		if i := slices.Index(left, key); i >= 0 {
			left = slices.Delete(left, i, i+1)
		} else if key != withholdKey {
			return true
		}
	}
	return false
}

// assignment returns a stable identifier of the column of scores. For Moodle it is "", since the heading
// depends on the user's language. Moodle's assignments are instead distinguished by their participant
// numbers, which differ for each assignment.
func (b *Book) assignment() string {
	if b.worksheet != nil {
		return ""
	}
	return identify(b.header[b.grade])
}

// identify returns what tells a column from all others. For an assignment of Canvas, that is the number
// in its heading, which survives renaming it.
func identify(heading string) string {
	if number := canvasAssignment.FindString(heading); number != "" {
		return strings.TrimSpace(number)
	}
	return text.Fold(heading)
}

// valueOf normalises the text of a cell, so that it compares equal after a platform has imported and
// exported it. A platform writes 25 as 25.00, and changes the spaces and punctuation of a comment.
func (b *Book) valueOf(text string, column int) string {
	if column != b.grade {
		isOther := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
		return strings.Join(strings.FieldsFunc(html.UnescapeString(text), isOther), " ")
	}
	if number, ok := ParseNumber(text); ok {
		return plain(number)
	}
	if isEmpty(cell{text: text}) {
		return ""
	}
	return text
}

// findOwn returns the index in the row's History.Scores of the score that its cell shows, or -1. Moodle
// may show a score with fewer decimal places than it has stored.
func (b *Book) findOwn(row []cell) int {
	shown := b.valueOf(row[b.grade].text, b.grade)
	scores := b.history.Scores[b.idOf(row)]
	if i := slices.Index(scores, shown); i >= 0 {
		return i
	}

	for i, score := range slices.Backward(scores) {
		number, _ := ParseNumber(score) // Muster writes only numbers.
		if plain(round(number, b.shownDecimals)) == shown {
			return i
		}
	}
	return -1
}

// isOwn reports whether an earlier run has written the score of a row.
func (b *Book) isOwn(row []cell) bool { return b.findOwn(row) >= 0 }

// scoreIn returns the score that the cell of a row stands for. ok is false if the cell has no number.
func (b *Book) scoreIn(row []cell) (score float64, ok bool) {
	if i := b.findOwn(row); i >= 0 {
		return ParseNumber(b.history.Scores[b.idOf(row)][i])
	}
	return ParseNumber(row[b.grade].text)
}

// has reports whether the cell of a row stands for the given score.
func (b *Book) has(row []cell, score float64) bool {
	old, ok := b.scoreIn(row)
	return ok && old == score
}

// isCleared reports whether the cell of a row is empty, although a download has shown a score of Muster's.
func (b *Book) isCleared(row []cell) bool {
	return isEmpty(row[b.grade]) && b.history.Imported[b.idOf(row)]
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

// withLatest returns a copy of values that ends with value, and has it only once.
func withLatest(values []string, value string) []string {
	others := slices.DeleteFunc(slices.Clone(values), func(old string) bool { return old == value })
	return append(others, value)
}
