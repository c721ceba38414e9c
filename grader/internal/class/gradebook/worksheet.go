package gradebook

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/class/export"
)

// worksheet holds the column indices of Moodle's grading worksheet. Moodle translates every
// heading, so columns are recognised by their order and by the shape of their cells. The columns in
// brackets depend on the assignment's settings, and their index may be noColumn.
//
//	Identifier        Participant 27
//	[Full name, ...]  not with blind marking
//	Status            Submitted for grading - 2 days late -  -
//	[Group, ...]
//	Grade
//	Maximum Grade     25.00, or else a scale
//	[Marking workflow state]
//	Grade can be changed
//	Last modified     Saturday, 26 December 2026, 1:09 AM; of the submission
//	[Online text]
//	Last modified     of the grade
//	[Feedback comments]
type worksheet struct {
	*table
	name, status, grade, submitted, graded, comment int

	// locked is the word for "No" in the column "Grade can be changed", or "" if no row has it.
	locked string

	// participant is the word before the number in an identifier: "Participant", in English.
	participant string

	// usualState is Moodle's text for "Submitted for grading"; findUsualState sets it.
	usualState string
}

const identifierColumn = 0

var (
	// identifier matches "Participant 27" in any language, but not a login such as s101.
	identifier = regexp.MustCompile(`^([^\da-z]\D{2,})(\d+)$`)

	statusText = regexp.MustCompile(` - | -$`)
	gradeText  = regexp.MustCompile(`(?i)^([-\d.,]*|ex|excused|n/a)$`)

	no = regexp.MustCompile(`(?i)^(no|nein|non|nee|não|nej|nei|nie|ne|nem|nu|ei|hayır|tidak|không|` +
		`нет|ні|не|όχι|いいえ|否|아니요|아니오|لا|خیر|לא)$`)
	yes = regexp.MustCompile(`(?i)^(yes|ja|oui|s[iíì]|sim|tak|[aá]no|da|да)$`)

	// dateOrDash matches a date with its time, as Moodle writes it, and what a spreadsheet makes of that,
	// such as 12/23/26 1:09 or 23-Dec-26.
	dateOrDash = regexp.MustCompile(`^-$|\p{Nd}{4}.*\p{Nd}\D{1,3}\p{Nd}{2}|^\d{1,4}[./ -]+\w{1,9}[./ -]+\d{1,4}`)
)

func newWorksheet(t *table) (*worksheet, error) {
	const ifReordered = ". If you have moved or deleted a column, use the worksheet as you have downloaded it"

	if 2*t.count(identifierColumn, identifier) <= len(t.rows) {
		return nil, errors.New("the export of Moodle needs the grading worksheet, which alone has its participant " +
			"numbers. Tick \"Offline grading worksheet\" among the feedback types of the assignment, " +
			"and choose \"Download grading worksheet\"" + ifReordered)
	}
	for _, row := range t.rows {
		if !identifier.MatchString(row[identifierColumn].text) {
			return nil, fmt.Errorf("%s is no participant of Moodle: delete that row", placeOf(row))
		}
	}

	w := &worksheet{
		table: t, name: noColumn, status: noColumn, grade: noColumn,
		submitted: noColumn, graded: noColumn, comment: noColumn,
	}
	w.participant = identifier.FindStringSubmatch(t.rows[0][identifierColumn].text)[1]

	for column := len(t.header) - 1; column > identifierColumn; column-- {
		if w.header[column] == "Status" || w.every(column, statusText) {
			w.status = column
		}
	}

	// The grade column comes just before the maximum, which has the same number in every row. If
	// all students have the same grade, the grade column also looks like a maximum, so use the last
	// match.
	for column := max(identifierColumn, w.status) + 1; column+1 < len(t.header); column++ {
		if 2*w.count(column, gradeText) >= len(t.rows) && w.isMaximum(column+1) {
			w.grade = column
		}
	}
	if w.grade == noColumn {
		return nil, errors.New("it has no maximum beside the grade. If the assignment is graded on a scale or " +
			"not at all, set its type of grade to \"Point\", and download the worksheet again" + ifReordered)
	}

	if second := identifierColumn + 1; second != w.status && second != w.grade {
		w.name = second
	}
	return w, cmp.Or(w.findDatesAndComment(), w.findLocked())
}

// isMaximum reports whether all rows have the same number in a column.
func (w *worksheet) isMaximum(column int) bool {
	for _, row := range w.rows {
		if row[column].text != w.rows[0][column].text {
			return false
		}
	}
	_, isNumber := ParseNumber(w.rows[0][column].text)
	return isNumber
}

func (w *worksheet) findDatesAndComment() error {
	const lockAndDates = 3

	after := w.grade + 2
	var dates []int
	for column := after; column < len(w.header); column++ {
		if w.every(column, dateOrDash) {
			dates = append(dates, column)
		}
	}

	// Expect two date columns: one for the submission, and one for the grade. An assignment that
	// accepts no submissions lacks the first, but such an assignment has no export to grade anyway.
	switch {
	case len(dates) >= 2:
		w.submitted, w.graded = dates[0], dates[1]
		if dates[1]+1 < len(w.header) {
			w.comment = dates[1] + 1
		}
	case len(w.header)-after >= lockAndDates:
		return errors.New("its two columns \"Last modified\" do not hold dates, so Muster cannot find the " +
			"locks and comments beside them. Download the worksheet again, and do not save it with a spreadsheet")
	}
	return nil
}

// findLocked sets w.locked. If all rows have the same unknown word, it is taken for "Yes".
func (w *worksheet) findLocked() error {
	if w.submitted == noColumn {
		return nil
	}

	var words []string
	for _, row := range w.rows {
		if word := row[w.submitted-1].text; !slices.Contains(words, word) {
			words = append(words, word)
		}
	}

	if i := slices.IndexFunc(words, no.MatchString); i >= 0 {
		w.locked = words[i]
	} else if i := slices.IndexFunc(words, yes.MatchString); i >= 0 && len(words) == 2 {
		w.locked = words[1-i]
	} else if len(words) > 1 {
		return fmt.Errorf("the column %q has both %q and %q, and Muster does not know which of them marks a "+
			"locked grade. Replace the word that means no with No", w.header[w.submitted-1], words[0], words[1])
	}
	return nil
}

// isLocked reports whether Moodle says that the grade of a row cannot be changed.
func (w *worksheet) isLocked(row []cell) bool {
	return w.locked != "" && row[w.submitted-1].text == w.locked
}

// number returns the participant number of a row.
func (w *worksheet) number(row []cell) string {
	return identifier.FindStringSubmatch(row[identifierColumn].text)[2]
}

// isNamed reports whether a name in the export matches the student of a row. With blind marking, the
// name is the word "Participant". Older versions of Moodle write a team's name before the student's.
func (w *worksheet) isNamed(row []cell, name string) bool {
	key := export.MoodleKey(name)
	if key == export.MoodleKey(w.participant) {
		return true
	}
	if w.name == noColumn {
		return false
	}

	inRow := export.MoodleKey(row[w.name].text)
	return key == inRow || strings.HasSuffix(key, "-"+inRow)
}

var (
	draftState = regexp.MustCompile(`(?i)draft|entwurf|brouillon|borrador`)
	lateWord   = regexp.MustCompile(`(?i)\blate\b|spät|retard|retraso|tarde|te laat|ritardo|atras`)

	// knownState matches the states of an upload in English and German, in which lateWord is sure to match.
	knownState = regexp.MustCompile(`(?i)submitted|reopened|abgegeben`)
)

// statusParts splits a row's status at its dashes. The first element is the state of the submission,
// such as "Submitted for grading".
func (w *worksheet) statusParts(row []cell) []string {
	if w.status == noColumn {
		return []string{""}
	}
	return strings.Split(strings.TrimRight(row[w.status].text, "- "), " - ")
}

// findUsualState sets usualState to Moodle's translation of "Submitted for grading". It takes the
// most frequent state among the rows with an upload, ignoring the states that are known to mean a
// draft.
func (w *worksheet) findUsualState(withUpload [][]cell) {
	count := map[string]int{}
	for _, row := range withUpload {
		if state := w.statusParts(row)[0]; !draftState.MatchString(state) {
			count[state]++
			if count[state] > count[w.usualState] {
				w.usualState = state
			}
		}
	}
}

// unusualStatus returns the parts of a row's status that show that the work was not simply submitted
// on time: a state other than usualState, or a part with a number, such as "2 days late".
func (w *worksheet) unusualStatus(row []cell) []string {
	var unusual []string
	for i, part := range w.statusParts(row) {
		if i == 0 && part != w.usualState || i > 0 && hasDigit(part) {
			unusual = append(unusual, strings.TrimSpace(part))
		}
	}
	return unusual
}

// mayBeLate reports whether a row's status is in an unknown language, and has a part that can say how late
// the work is. That part may as well be the date of an extension.
func (w *worksheet) mayBeLate(row []cell) bool {
	parts := w.statusParts(row)
	return !knownState.MatchString(parts[0]) && slices.ContainsFunc(parts[1:], hasDigit)
}

func hasDigit(s string) bool { return strings.ContainsAny(s, "0123456789") }
