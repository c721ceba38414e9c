package gradebook

import (
	"cmp"
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/text"
)

// Grade is the result of an upload. Of is 0 if it was not graded.
type Grade struct {
	Points, Of int

	// Comment is the feedback for the student. It does not mention the points.
	Comment string
}

// maxDecimals is the number of decimal places in a score, unless the gradebook shows fewer.
const maxDecimals = 2

// scoreOf returns the points on the gradebook's scale.
func (b *Book) scoreOf(g Grade) float64 {
	unit := math.Pow10(b.decimals)
	return math.Round(unit*b.maximum*float64(g.Points)/float64(g.Of)) / unit
}

// isRoundedToWhole reports whether a graded upload loses or gains by being rounded to whole points.
func (b *Book) isRoundedToWhole(g Grade) bool {
	return b.decimals == 0 && b.scoreOf(g)*float64(g.Of) != b.maximum*float64(g.Points)
}

// isScoreOf reports whether the text of a cell is the score that a graded upload earns.
func (b *Book) isScoreOf(score string, g Grade) bool {
	number, ok := ParseNumber(score)
	return ok && number == b.scoreOf(g)
}

// Outcome says what Fill has done. Its texts are safe to print.
type Outcome struct {
	Column string `json:"column"`

	// Maximum is what the assignment is worth in the gradebook. Points are scaled to it.
	Maximum float64 `json:"maximum"`

	// Prefix is the text that precedes the student's id in the names of the folders, if any.
	Prefix string `json:"prefix,omitempty"`

	// Filled counts the cells that contain the score from this run.
	Filled int `json:"filled"`

	// RoundedToWhole is true if at least one score had to be rounded to whole points.
	RoundedToWhole bool `json:"roundedToWhole,omitempty"`

	// Lowered, Raised and Replaced list the cells in which this run overwrote a different score.
	// For Lowered and Raised, the old score was Muster's own; for Replaced, somebody else had
	// entered it. Lowering requires Options.Lower or Options.Overwrite, and replacing requires
	// Options.Overwrite.
	Lowered  []Remark `json:"lowered"`
	Raised   []Remark `json:"raised"`
	Replaced []Remark `json:"replaced"`

	// Refilled lists the cells that this run found empty and filled, although an earlier run had
	// already filled them. The teacher may have withheld the earlier score on purpose.
	// Rescored counts those whose score has changed since then, which come first.
	Refilled []Remark `json:"refilled"`
	Rescored int      `json:"rescored,omitempty"`

	// NotLowered lists the cells that keep a score from Muster, although the program now earns less.
	NotLowered []Remark `json:"notLowered"`

	// Kept lists all other cells that were left unchanged and that either contain a value or are
	// locked. Those whose program earns something else come first, since they may need a decision.
	// At their head are those whose program's score has changed since Muster last wrote the cell.
	Kept []Remark `json:"kept"`

	// KeptWithUpload counts the rows of Kept that have an upload. The rows without one come last.
	KeptWithUpload int `json:"keptWithUpload,omitempty"`

	// LeftOut lists the cells that stay empty. Missing is the subset for which no upload was found.
	LeftOut []Remark `json:"leftOut"`
	Missing []Remark `json:"missing"`

	// LatestMissing lists the cells that get no new score, and that lack the score which Muster last
	// wrote there: they are empty, or have an earlier score of Muster's. Each is also in Kept or LeftOut.
	// The gradebook may be an old download, or the teacher may have withheld the score or set it back.
	LatestMissing []Remark `json:"latestMissing,omitempty"`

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
	changed []cell
	next    History

	// These are the parts of Kept, which Fill joins in this order.
	outdated  []Remark // The program earns neither what is in the cell nor what Muster last wrote.
	differing []Remark // The program does not earn what is in the cell.
	others    []Remark // The program earns what is in the cell, or the upload gives no score.
	absent    []Remark // The row has no upload.
}

// Fill enters grades, which are keyed by the names of their uploads. It returns the content of the
// filled CSV file, an account of the changes, and the history that the next run needs. The file
// for Canvas has no other assignment, no custom column and no total.
func (b *Book) Fill(grades map[string]Grade) ([]byte, *Outcome, History) {
	next := History{Column: b.assignment(), Scores: map[string][]string{}, Comments: map[string][]string{}}
	maps.Copy(next.Scores, b.history.Scores)
	maps.Copy(next.Comments, b.history.Comments)

	f := &filling{Book: b, next: next, Outcome: Outcome{
		Column:    text.EscapeLine(b.header[b.grade]),
		Maximum:   b.maximum,
		Prefix:    text.EscapeLine(b.prefix),
		Unmatched: b.unmatched,
		Teams:     b.teams,
	}}

	for i, row := range b.rows {
		var grade Grade
		if names := b.claims[i]; len(names) == 1 {
			grade = grades[names[0]]
		}
		if grade.Of > 0 && b.isRoundedToWhole(grade) {
			f.RoundedToWhole = true
		}
		if grade.Of == 0 {
			f.compareWithLatest(row)
		}

		switch {
		case b.mayWrite(row, grade):
			f.fill(row, grade)
		case grade.Of > 0 || !isEmpty(row[b.grade]):
			f.keep(row, grade, b.claims[i])
		case b.isStudent(row):
			f.leaveEmpty(row, b.claims[i])
		}
	}

	f.Kept = slices.Concat(f.outdated, f.differing, f.others, f.absent)
	f.KeptWithUpload = len(f.Kept) - len(f.absent)

	filled := withoutColumns(b.with(f.changed), b.separator, b.omittedColumns())
	return filled, &f.Outcome, f.next
}

// isEmpty reports whether a cell has no grade. Moodle's gradebook writes "-" in such a cell.
func isEmpty(c cell) bool { return c.text == "" || c.text == "-" }

// mayWrite reports whether Muster may write a grade into a row.
func (b *Book) mayWrite(row []cell, g Grade) bool {
	switch {
	case g.Of == 0 || b.isLocked(row):
		return false
	case isEmpty(row[b.grade]) || b.overwrite:
		return true
	}

	// A parse error does not matter: old is used only for Muster's own scores, which are numbers.
	old, _ := ParseNumber(row[b.grade].text)
	return b.isOwn(row, b.grade) && (b.lower || b.scoreOf(g) >= old)
}

func (b *Book) isLocked(row []cell) bool { return b.worksheet != nil && b.worksheet.isLocked(row) }

// isStudent reports whether a row is about a student. Canvas also has rows about the assignments,
// such as "Points Possible".
func (b *Book) isStudent(row []cell) bool {
	if b.pointsPossible() != nil && row[b.id].text == "" {
		return row[0].text != "" && row[0].text != pointsPossible
	}
	return slices.ContainsFunc(row, func(c cell) bool { return c.text != "" })
}

func (f *filling) fill(row []cell, g Grade) {
	old, score := row[f.grade], f.scoreOf(g)
	change := Remark{
		Name:   f.label(row),
		Detail: fmt.Sprintf("was %s, is now %s", text.EscapeLine(old.text), f.format(score)),
	}

	before, isNumber := ParseNumber(old.text)
	switch last, hasWritten := f.lastScore(row); {
	case isEmpty(old) && hasWritten:
		change.Detail = fmt.Sprintf("%s in an earlier run, %s now", f.format(last), f.format(score))
		if score == last {
			f.Refilled = append(f.Refilled, change)
		} else {
			f.Refilled = slices.Insert(f.Refilled, f.Rescored, change)
			f.Rescored++
		}
	case isEmpty(old) || isNumber && score == before:
	case !f.isOwn(row, f.grade):
		f.Replaced = append(f.Replaced, change)
	case score < before:
		f.Lowered = append(f.Lowered, change)
	case last > before:
		change.Detail += ". An earlier run has raised it too: if you have set it back, take it out of the import"
		fallthrough
	default:
		f.Raised = append(f.Raised, change)
	}

	f.Filled++
	f.write(row, f.grade, f.format(score))
	f.comment(row, g, f.format(score))
}

func (f *filling) keep(row []cell, g Grade, claims []string) {
	if !f.isStudent(row) {
		return
	}

	old := row[f.grade].text
	why := f.whyNoScore(row, claims)
	if g.Of > 0 {
		why = "the program earns " + f.format(f.scoreOf(g))
	}

	var list *[]Remark
	switch last, hasWritten := f.lastScore(row); {
	case claims == nil:
		list = &f.absent
	case g.Of == 0 || f.isScoreOf(old, g):
		list = &f.others
	case f.isOwn(row, f.grade) && !f.isLocked(row):
		list = &f.NotLowered
	case hasWritten && last != f.scoreOf(g):
		// The cell may hold the last score minus a deduction, such as for late work.
		list = &f.outdated
		why += "; Muster last wrote " + f.format(last)
	default:
		list = &f.differing
	}

	if f.isLocked(row) {
		old, why = cmp.Or(old, "empty"), "Moodle has locked it; "+why
	} else if g.Of > 0 {
		f.comment(row, g, old)
	}
	*list = append(*list, Remark{Name: f.label(row), Detail: fmt.Sprintf("%s (%s)", text.EscapeLine(old), why)})
}

func (f *filling) leaveEmpty(row []cell, claims []string) {
	remark := Remark{Name: f.label(row), Detail: f.whyNoScore(row, claims)}
	f.LeftOut = append(f.LeftOut, remark)
	if claims != nil {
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

// compareWithLatest takes a row that gets no new score. It adds the row to LatestMissing if an earlier
// run has written a score there, and the cell is now empty or has an older score of Muster's.
func (f *filling) compareWithLatest(row []cell) {
	last, hasWritten := f.lastScore(row)
	if !hasWritten {
		return
	}

	old := row[f.grade].text
	number, _ := ParseNumber(old) // It is used only for Muster's own scores, which are numbers.
	if isEmpty(row[f.grade]) {
		old = "empty"
	} else if !f.isOwn(row, f.grade) || number == last {
		return
	}

	detail := fmt.Sprintf("%s in this gradebook, but Muster last wrote %s", old, f.format(last))
	f.LatestMissing = append(f.LatestMissing, Remark{Name: f.label(row), Detail: detail})
}

// whyNoScore says why a row gets no score. claims has the names of the uploads that match the row.
func (b *Book) whyNoScore(row []cell, claims []string) string {
	switch {
	case len(claims) > 1:
		return "several submissions"
	case len(claims) == 1:
		return "not graded"
	case b.idOf(row) == "":
		return "the row has no id"
	}
	return "no submission found"
}

// write sets the text of a cell, unless the cell already contains an equivalent value. Either way,
// it adds the value to the history.
func (f *filling) write(row []cell, column int, text string) {
	value := f.valueOf(text, column)
	f.remember(row, column, value)
	if c := row[column]; f.valueOf(c.text, column) != value {
		c.text = text
		f.changed = append(f.changed, c)
	}
}

// asHTML escapes a comment, since Moodle interprets comments as HTML.
var asHTML = strings.NewReplacer("<", "&lt;", ">", "&gt;", "&", "&amp;")

// comment writes a note into Moodle's column for feedback comments, if the worksheet has that column
// and the cell is empty or was written by Muster.
func (f *filling) comment(row []cell, g Grade, score string) {
	if f.worksheet == nil || f.worksheet.comment == noColumn {
		return
	}
	if column := f.worksheet.comment; row[column].text == "" || f.isOwn(row, column) {
		note := asHTML.Replace(f.scoreInWords(score, g) + " " + g.Comment)
		f.write(row, column, strings.Join(strings.Fields(note), " "))
	}
}

func (b *Book) format(score float64) string {
	return strings.Replace(strconv.FormatFloat(score, 'f', -1, 64), ".", b.decimalMark, 1)
}

// scoreInWords returns a sentence that tells a student the score in their cell. If that score is not
// what the program earns, a second sentence says that the instructor has set or kept it.
func (b *Book) scoreInWords(score string, g Grade) string {
	number, ok := ParseNumber(score)
	if !ok {
		return fmt.Sprintf("Your score is %q.", score)
	}

	words := fmt.Sprintf("Your score is %s of %s points.", b.format(number), b.format(b.maximum))
	if !b.isScoreOf(score, g) {
		words += " Your instructor has set or kept it."
	}
	return words
}

// Cell returns the text of the score cell that an upload's students have in the filled gradebook.
// It returns "" if those students have no rows or no scores, or if their scores differ.
func (b *Book) Cell(upload string, g Grade) string {
	shared := ""
	for i, index := range b.rowsOf[upload] {
		score := ""
		switch row := b.rows[index]; {
		case b.mayWrite(row, g):
			score = b.format(b.scoreOf(g))
		case !isEmpty(row[b.grade]):
			score = row[b.grade].text
		}
		if i > 0 && b.valueOf(score, b.grade) != b.valueOf(shared, b.grade) {
			return ""
		}
		shared = score
	}
	return shared
}

// InWords returns a sentence for the students of a graded upload. The sentence gives their score as
// the platform will show it.
func (b *Book) InWords(upload string, g Grade) string {
	if cell := b.Cell(upload, g); cell != "" {
		return b.scoreInWords(cell, g)
	}
	return fmt.Sprintf("Your program earns %s of %s points.", b.format(b.scoreOf(g)), b.format(b.maximum))
}

// DiffersFromTests reports whether InWords states another score than g, or uses another scale.
func (b *Book) DiffersFromTests(upload string, g Grade) bool {
	cell := b.Cell(upload, g)
	return b.maximum != float64(g.Of) || cell != "" && !b.isScoreOf(cell, g)
}
