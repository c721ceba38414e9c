package gradebook

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// Outcome says what Fill has done. Its texts are safe to print.
type Outcome struct {
	Column string `json:"column"`

	// Maximum is what the assignment is worth in the gradebook. Points are scaled to it.
	Maximum float64 `json:"maximum"`

	// Prefix is the text that precedes the student's id in the names of the folders, if any.
	Prefix string `json:"prefix,omitempty"`

	// Filled counts the cells that contain the score from this run.
	Filled int `json:"filled"`

	// Changed counts the rows that differ from the download. If there are none, there is nothing to import.
	Changed int `json:"changed"`

	// Lowered, Raised and Replaced list the cells in which this run overwrote a different score.
	// For Lowered and Raised, the old score was Muster's own; for Replaced, somebody else had
	// entered it. Unless an adjustment causes it, lowering requires Options.Lower or Options.Overwrite,
	// and replacing requires Options.Overwrite.
	Lowered  []Remark `json:"lowered"`
	Raised   []Remark `json:"raised"`
	Replaced []Remark `json:"replaced"`

	// NotLowered lists the cells that keep a score from Muster, although the program now earns less.
	NotLowered []Remark `json:"notLowered"`

	// Kept lists all other cells that were left unchanged and that contain a value, are locked or
	// were cleared. Those whose program earns something else come first, since they may need a decision.
	// At their head are those whose program's score has changed since Muster last wrote the cell.
	Kept []Remark `json:"kept"`

	// KeptWithUpload counts the rows of Kept that have an upload. The rows without one come last.
	KeptWithUpload int `json:"keptWithUpload,omitempty"`

	// LeftOut lists the cells that stay empty. Missing is the subset for which no upload was found.
	LeftOut []Remark `json:"leftOut"`
	Missing []Remark `json:"missing"`

	// Unmatched lists the uploads that have no row of their own.
	Unmatched []Remark `json:"unmatched"`

	// Teams lists the uploads that appear to be team work, although the export names only one
	// student.
	Teams []Remark `json:"teams"`
}

// A Remark names a row or an upload, and may add a detail for the instructor.
type Remark struct {
	Name   string `json:"name"`
	Detail string `json:"detail,omitempty"`
}

// filling is a gradebook that is being filled in.
type filling struct {
	*Book
	Outcome
	next History

	// changed has the rows that differ from the download.
	changed [][]cell

	// These are the parts of Kept, which Fill joins in this order.
	outdated      []Remark // The program earns neither what is in the cell nor what Muster last wrote.
	differing     []Remark // The program does not earn what is in the cell.
	others        []Remark // The program earns what is in the cell, or the upload gives no score.
	withoutUpload []Remark
}

// Fill enters grades, which are keyed by the names of their uploads. It returns the content of the
// file to import, an account of the changes, and the history that the next run needs.
func (b *Book) Fill(grades map[string]Grade) ([]byte, *Outcome, History) {
	f := &filling{Book: b, next: b.history.clone(), Outcome: Outcome{
		Column:    text.EscapeLine(b.header[b.grade]),
		Maximum:   b.scale.Maximum,
		Prefix:    text.EscapeLine(b.prefix),
		Unmatched: b.unmatched,
		Teams:     b.teams,
	}}
	f.next.Column, f.next.ShownDecimals, f.next.Students = b.assignment(), b.shownDecimals, b.students()

	for i, s := range f.next.Students {
		row, r := f.enter(s, grades)
		if r.isDue() {
			f.next.Students[i].Due = plain(r.score)
		}
		if !isEmpty(row[b.grade]) {
			f.next.Students[i].Cell = row[b.grade].text
		}
		if slices.ContainsFunc(row, func(c cell) bool { return c.isChanged }) {
			f.changed = append(f.changed, row)
		}
	}

	f.Kept = slices.Concat(f.outdated, f.differing, f.others, f.withoutUpload)
	f.KeptWithUpload = len(f.Kept) - len(f.withoutUpload)
	f.Changed = len(f.changed)
	return f.file(), &f.Outcome, f.next
}

// enter returns the row of a student as it is to be imported, with the student's result, and adds the row
// to a list of the Outcome.
func (f *filling) enter(s Student, grades map[string]Grade) ([]cell, result) {
	row, claims := slices.Clone(f.rows[s.row]), f.claims[s.row]
	grade, isInRun := grades[s.Upload]
	if isInRun {
		claims = []string{s.Upload}
	}

	r := f.scale.resultOf(grade, f.adjustments[s.row])
	isAbsent := claims == nil && s.Upload != ""

	switch {
	case f.mayWrite(row, r):
		f.fill(row, r)
		f.comment(row, f.scale.format(r.score), r, grade)
	case isAbsent && f.lacksLastScore(row):
		f.catchUp(row)
	case r.isDue() || !isEmpty(row[f.grade]):
		f.keep(row, r, claims, s.Upload)
		f.comment(row, row[f.grade].text, r, grade)
	default:
		f.leaveEmpty(row, r, claims, s.Upload)
	}
	return row, r
}

// lacksLastScore reports whether a row still has what it had before Muster last wrote to it.
func (b *Book) lacksLastScore(row []cell) bool {
	last, hasWritten := b.lastScore(row)
	return hasWritten && !b.has(row, last) && (b.isOwn(row) || isEmpty(row[b.grade]) && !b.isCleared(row))
}

// catchUp handles a row of an earlier export that lacks its last score. Either that score was never
// imported, or the download is old, and a person may have changed the cell since. So the row is left out
// if the file allows that. Otherwise it gets the score again, which the import would else set back.
func (f *filling) catchUp(row []cell) {
	last, _ := f.lastScore(row)
	if !f.omitsRows() {
		f.fill(row, result{score: last, hasScore: true})
		return
	}

	const format = "%s (not in this export; if its last score, %s, is not imported, grade the whole class again)"
	detail := fmt.Sprintf(format, text.EscapeLine(cmp.Or(row[f.grade].text, "empty")), f.scale.format(last))
	f.outdated = append(f.outdated, Remark{Name: f.label(row), Detail: detail})
}

// omitsRows reports whether the platform is known to leave alone the rows that an import lacks.
func (b *Book) omitsRows() bool { return b.worksheet != nil || b.pointsPossible() != nil }

// file returns the file to import. That for Canvas has no other assignment, no custom column and no
// total. If a spreadsheet has chosen a separator that the platform does not expect, it has commas again.
func (f *filling) file() []byte {
	if !f.omitsRows() {
		return f.with(f.changed)
	}

	separator := f.separator
	if f.worksheet != nil || separator != ';' {
		separator = ','
	}
	headings := slices.DeleteFunc(slices.Clone(f.rows), f.isStudent)
	return f.excerpt(slices.Concat(headings, f.changed), f.omittedColumns(), separator)
}

// isEmpty reports whether a cell has no grade. Moodle's gradebook writes "-" in such a cell, and
// Blackboard's "Needs Grading".
func isEmpty(c cell) bool {
	return c.text == "" || c.text == "-" || strings.EqualFold(c.text, "Needs Grading")
}

// mayWrite reports whether Muster may write a result into a row.
func (b *Book) mayWrite(row []cell, r result) bool {
	old, decided := row[b.grade], b.history.Decisions[b.idOf(row)]
	switch {
	case !r.isDue() || b.isLocked(row) || excused.MatchString(old.text):
		return false
	case b.overwrite || slices.Contains(decided.Held, b.valueOf(old.text, b.grade)):
		return true
	case isEmpty(old):
		return !b.isCleared(row)
	}

	before, _ := b.scoreIn(row) // Muster's own scores are numbers.
	return b.isOwn(row) && (r.score >= before || b.lower || decided.IsPending)
}

// cellAfter returns the score that a row has after the import, or "".
func (b *Book) cellAfter(row []cell, r result) string {
	switch {
	case b.mayWrite(row, r):
		return b.scale.format(r.score)
	case isEmpty(row[b.grade]):
		return ""
	}
	return row[b.grade].text
}

func (b *Book) isLocked(row []cell) bool { return b.worksheet != nil && b.worksheet.isLocked(row) }

// isStudent reports whether a row is about a student. Canvas also has rows about the assignments,
// such as "Points Possible".
func (b *Book) isStudent(row []cell) bool {
	isAboutAssignments := row[0].text == "" || strings.EqualFold(row[0].text, pointsPossible)
	return !isAboutAssignments || row[b.id].text != "" || b.pointsPossible() == nil
}

// fill writes the score of r into a row, unless the row shows it already, and into the history.
func (f *filling) fill(row []cell, r result) {
	old, id, score := row[f.grade], f.idOf(row), f.scale.format(r.score)
	change := Remark{Name: f.label(row), Detail: fmt.Sprintf("was %s, is now %s", text.EscapeLine(old.text), score)}

	switch before, _ := f.scoreIn(row); {
	case isEmpty(old) || f.has(row, r.score):
	case !f.isOwn(row):
		f.Replaced = append(f.Replaced, change)
	case r.score < before:
		f.Lowered = append(f.Lowered, change)
	default:
		f.Raised = append(f.Raised, change)
	}
	f.Filled++

	if !f.has(row, r.score) {
		row[f.grade].set(score)
	}
	if id == "" {
		return
	}

	f.next.Scores[id] = withLatest(f.next.Scores[id], plain(r.score))
	if d := f.next.Decisions[id]; d.IsPending {
		d.Written = plain(r.score)
		f.next.Decisions[id] = d
	}
}

func (f *filling) keep(row []cell, r result, claims []string, upload string) {
	old := row[f.grade].text
	why := f.whyNoScore(row, r, claims, upload)
	if r.isDue() && r.steps != nil {
		why = "the adjusted score is " + f.scale.format(r.score)
	} else if r.isDue() {
		why = "the program earns " + f.scale.format(r.score)
	}

	var list *[]Remark
	switch last, hasWritten := f.lastScore(row); {
	case claims == nil && r.steps == nil:
		list = &f.withoutUpload
	case !r.isDue() || r.isIn(old):
		list = &f.others
	case f.isOwn(row) && !f.isLocked(row):
		list = &f.NotLowered
	case hasWritten && last != r.score:
		// The cell may hold the last score minus a deduction that was entered in the platform.
		list = &f.outdated
		why += "; Muster last wrote " + f.scale.format(last)
	default:
		list = &f.differing
	}

	if f.isLocked(row) {
		why = "Moodle has locked it; " + why
	} else if f.isCleared(row) {
		why = "it was cleared, or this download is old; " + why
	}
	detail := fmt.Sprintf("%s (%s)", text.EscapeLine(cmp.Or(old, "empty")), why)
	*list = append(*list, Remark{Name: f.label(row), Detail: detail})
}

func (f *filling) leaveEmpty(row []cell, r result, claims []string, upload string) {
	remark := Remark{Name: f.label(row), Detail: f.whyNoScore(row, r, claims, upload)}
	f.LeftOut = append(f.LeftOut, remark)
	if claims != nil || upload != "" || r.isWithheld {
		return
	}

	switch w := f.worksheet; {
	// Show Moodle's state of the submission, which may explain why it is missing. After "Reopened",
	// for example, Moodle no longer exports the first attempt.
	case w != nil:
		remark.Detail = text.EscapeLine(w.statusParts(row)[0])
	case f.idOf(row) != "":
		remark.Detail = ""
	}
	f.Missing = append(f.Missing, remark)
}

// whyNoScore says why a row gets no score. claims has the names of the uploads of this run that match the
// row. upload is the row's only upload, which may be from an earlier export, or "".
func (b *Book) whyNoScore(row []cell, r result, claims []string, upload string) string {
	switch {
	case r.isWithheld:
		return "withheld"
	case len(claims) > 1:
		return "several submissions"
	case len(claims) == 1:
		return "not graded"
	case upload != "":
		return "not in this export"
	case b.idOf(row) == "":
		return "the row has no id"
	}
	return "no submission found"
}

// asHTML escapes a comment, since Moodle interprets comments as HTML.
var asHTML = strings.NewReplacer("<", "&lt;", ">", "&gt;", "&", "&amp;")

// comment writes a note into Moodle's column for feedback comments, if the worksheet has that column. The
// note replaces one of Muster's own, and comes with a new score if the cell is empty. score is what the
// row has after the import.
func (f *filling) comment(row []cell, score string, r result, g Grade) {
	if f.worksheet == nil || f.worksheet.comment == noColumn || f.isLocked(row) {
		return
	}
	if !r.isDue() || isEmpty(row[f.grade]) {
		return
	}

	column, id := f.worksheet.comment, f.idOf(row)
	old := f.valueOf(row[column].text, column)
	comesWithScore := row[column].text == "" && row[f.grade].isChanged
	if !comesWithScore && !slices.Contains(f.history.Comments[id], old) {
		return
	}

	words := f.scale.scoreInWords(score, r)
	note := strings.Join(slices.Concat([]string{words}, r.steps, []string{g.Comment}), " ")
	note = strings.Join(strings.Fields(asHTML.Replace(note)), " ")

	f.next.Comments[id] = withLatest(f.next.Comments[id], f.valueOf(note, column))
	if f.valueOf(note, column) != old {
		row[column].set(note)
	}
}
