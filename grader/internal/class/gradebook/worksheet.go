package gradebook

import (
	"errors"
	"regexp"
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
	name, status, grade, submitted, comment int

	// participant is the word before the number in an identifier: "Participant", in English.
	participant string

	// usualState is Moodle's text for "Submitted for grading"; findUsualState sets it.
	usualState string
}

const identifierColumn = 0

var (
	// identifier matches "Participant 27" in any language, but not a login such as s101.
	identifier = regexp.MustCompile(`^([^\da-z]\D{2,})(\d+)$`)

	statusText      = regexp.MustCompile(` - | -$`)
	numberOrNothing = regexp.MustCompile(`^[-\d.,]*$`)
	no              = regexp.MustCompile(`^(No|Nein|Non|Nee|Não|Nej|Nei|Nie)$`)
	dateOrDash      = regexp.MustCompile(`^-$|\d{4}.*\d[:.]\d\d`)
)

func newWorksheet(t *table) (*worksheet, error) {
	if len(t.rows) == 0 || !t.every(identifierColumn, identifier) {
		return nil, errors.New("the export of Moodle needs the grading worksheet, which alone has its participant " +
			"numbers. Tick \"Offline grading worksheet\" among the feedback types of the assignment, " +
			"and choose \"Download grading worksheet\"")
	}

	w := &worksheet{table: t, name: noColumn, status: noColumn, grade: noColumn, submitted: noColumn, comment: noColumn}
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
		if w.every(column, numberOrNothing) && w.isMaximum(column+1) {
			w.grade = column
		}
	}
	if w.grade == noColumn {
		return nil, errors.New("it has no maximum grade, so the assignment is graded on a scale or not at all. " +
			"Set its type of grade to \"Point\", and download the worksheet again")
	}

	if second := identifierColumn + 1; second != w.status && second != w.grade {
		w.name = second
	}
	w.findDatesAndComment()
	return w, nil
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

func (w *worksheet) findDatesAndComment() {
	var dates []int
	for column := w.grade + 1; column < len(w.header); column++ {
		if w.every(column, dateOrDash) {
			dates = append(dates, column)
		}
	}

	// Expect two date columns: one for the submission, and one for the grade. An assignment that
	// accepts no submissions lacks the first, but such an assignment has no export to grade anyway.
	if len(dates) == 2 {
		w.submitted = dates[0]
		if dates[1]+1 < len(w.header) {
			w.comment = dates[1] + 1
		}
	}
}

// isLocked reports whether Moodle says that the grade of a row cannot be changed.
func (w *worksheet) isLocked(row []cell) bool {
	return w.submitted != noColumn && no.MatchString(row[w.submitted-1].text)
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
		if i == 0 && part != w.usualState || i > 0 && strings.ContainsAny(part, "0123456789") {
			unusual = append(unusual, strings.TrimSpace(part))
		}
	}
	return unusual
}
