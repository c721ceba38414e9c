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
	Comment    string // for the student, without the points
}

// maxDecimals is how exact a score is, unless the gradebook is less so.
const maxDecimals = 2

// scoreOf returns the points on the gradebook's scale.
func (b *Book) scoreOf(g Grade) float64 {
	unit := math.Pow10(b.decimals)
	return math.Round(unit*b.maximum*float64(g.Points)/float64(g.Of)) / unit
}

// Outcome says what Fill has done. Its texts are safe to print.
type Outcome struct {
	Column  string  `json:"column"`
	Maximum float64 `json:"maximum"`          // that the points were scaled to
	Prefix  string  `json:"prefix,omitempty"` // what the names of folders have before the id
	Filled  int     `json:"filled"`           // cells that have the score of this run

	// Those of the filled cells that had another score.
	Lowered  []Remark `json:"lowered"` // see Options.Lower
	Raised   []Remark `json:"raised"`
	Replaced []Remark `json:"replaced"` // Muster had not written that score; see Options.Overwrite

	// Refilled are those that were empty, although an earlier run has filled them. The teacher may
	// have withheld the score.
	Refilled []Remark `json:"refilled"`

	NotLowered []Remark `json:"notLowered"` // Muster's own cells that have more than the program earns now
	Kept       []Remark `json:"kept"`       // other cells that were not empty
	LeftOut    []Remark `json:"leftOut"`    // cells that stay empty
	Missing    []Remark `json:"missing"`    // those of them that no upload claims
	Unmatched  []Remark `json:"unmatched"`  // uploads that have no row of their own
	Teams      []Remark `json:"teams"`      // uploads that seem to have more students than the export names
}

// Remark is about a row or an upload.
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
}

// Fill returns the content of the gradebook with some grades, which are given by the names of their
// uploads. It also returns the history that the next run needs.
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
		switch {
		case b.mayWrite(row, grade):
			f.fill(row, grade)
		case grade.Of > 0 || !isEmpty(row[b.grade]):
			f.keep(row, grade, b.claims[i])
		case b.isStudent(row):
			f.leaveEmpty(row, b.claims[i])
		}
	}
	return b.with(f.changed), &f.Outcome, f.next
}

func isEmpty(c cell) bool { return c.text == "" || c.text == "-" } // as Moodle's gradebook writes it

// mayWrite reports whether Muster may write a grade into a row.
func (b *Book) mayWrite(row []cell, g Grade) bool {
	switch {
	case g.Of == 0 || b.isLocked(row):
		return false
	case isEmpty(row[b.grade]) || b.overwrite:
		return true
	}
	old, _ := ParseNumber(row[b.grade].text) // Muster's own scores are numbers
	return b.isOwn(row, b.grade) && (b.lower || b.scoreOf(g) >= old)
}

func (b *Book) isLocked(row []cell) bool { return b.worksheet != nil && b.worksheet.isLocked(row) }

// isStudent reports whether a row is about somebody. Canvas has rows about the assignments, too.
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
		f.Refilled = append(f.Refilled, change)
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

	list := &f.Kept
	if f.isLocked(row) {
		old, why = cmp.Or(old, "empty"), "Moodle has locked it; "+why
	} else if g.Of > 0 {
		f.comment(row, g, old)
		if f.isOwn(row, f.grade) {
			list = &f.NotLowered
		}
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
	case w != nil: // such as "Reopened", after which Moodle no longer exports the first attempt
		remark.Detail = text.EscapeLine(w.statusParts(row)[0])
	case f.idOf(row) != "":
		remark.Detail = ""
	}
	f.Missing = append(f.Missing, remark)
}

// whyNoScore returns the reason for a row that some uploads claim, if none of them gives it a score.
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

// write gives a cell a new text, unless it has that value already.
func (f *filling) write(row []cell, column int, text string) {
	value := f.valueOf(text, column)
	f.remember(row, column, value)
	if c := row[column]; f.valueOf(c.text, column) != value {
		c.text = text
		f.changed = append(f.changed, c)
	}
}

// asHTML escapes a comment, which Moodle takes for HTML.
var asHTML = strings.NewReplacer("<", "&lt;", ">", "&gt;", "&", "&amp;")

// comment writes a note beside a score, if there is a column for that and no person has used it.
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

// scoreInWords tells a student the text of their cell, and whether that is what the program earns.
func (b *Book) scoreInWords(score string, g Grade) string {
	number, ok := ParseNumber(score)
	if !ok {
		return fmt.Sprintf("Your score is %q.", score)
	}

	words := fmt.Sprintf("Your score is %s of %s points.", b.format(number), b.format(b.maximum))
	if number != b.scoreOf(g) {
		words += " Your instructor has set or kept it."
	}
	return words
}

// Cell returns what the filled gradebook has for the students of an upload. It returns "" if they
// have no rows, no scores or different ones.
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

// InWords returns a sentence that tells the students of a graded upload their score as the
// platform will show it.
func (b *Book) InWords(upload string, g Grade) string {
	if cell := b.Cell(upload, g); cell != "" {
		return b.scoreInWords(cell, g)
	}
	return fmt.Sprintf("Your program earns %s of %s points.", b.format(b.scoreOf(g)), b.format(b.maximum))
}
