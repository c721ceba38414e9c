package gradebook

import (
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// An Offer has rows for the students of an upload, which the instructor can complete and paste into the file
// of adjustments. A student gets none if an adjustment already takes its place.
type Offer struct {
	Add, Deduct []OfferedRow

	// LacksName is true if a student gets no row, since each of their names can mean somebody else.
	LacksName bool
}

// An OfferedRow is a line for the file of adjustments, in the Layout of that file.
type OfferedRow []OfferedCell

// An OfferedCell is a part of an OfferedRow.
type OfferedCell struct {
	// Text is the cell as it is written, with any quotes. End is the separator or the line end after it.
	Text, End string

	// Blank is "amount" or "reason" if the instructor is to fill in the cell, and "" otherwise.
	Blank string
}

// noAmount stands in an offered row until the instructor has replaced it. It is refused as an amount.
const noAmount = "AMOUNT"

// OfferFor returns the offer for an upload.
func (p *Plan) OfferFor(upload string) Offer {
	toAdd, hasAllAdds := p.offeredRows(upload, add)
	toDeduct, hasAllDeducts := p.offeredRows(upload, deduct)
	return Offer{Add: toAdd, Deduct: toDeduct, LacksName: !hasAllAdds || !hasAllDeducts}
}

func (p *Plan) offeredRows(upload string, action verb) (rows []OfferedRow, isComplete bool) {
	r := p.register
	isDecided := func(s *Student) bool {
		return slices.ContainsFunc(s.adjustments, func(a Adjustment) bool { return a.takesPlaceOf(action) })
	}
	students := slices.DeleteFunc(slices.Clone(r.ofUpload[upload]), isDecided)

	// The name of the upload goes first. The class page shows it, and it means the same with and without
	// a gradebook.
	if name, ok := r.nameFor(students, upload); ok {
		return []OfferedRow{r.Layout.row(name, action)}, true
	}

	for _, s := range students {
		if name, ok := r.nameFor([]*Student{s}, append([]string{s.label()}, s.IDs...)...); ok {
			rows = append(rows, r.Layout.row(name, action))
		}
	}
	return rows, len(rows) == len(students)
}

// takesPlaceOf reports whether an adjustment makes an offered row with an action needless. An add of 0 gives no
// points: it grants an extension or waives a deduction, and so is a decision about lateness.
func (a Adjustment) takesPlaceOf(action verb) bool {
	if a.verb == add && a.amount == 0 {
		return action == deduct
	}
	return a.verb == action || a.verb == set
}

// nameFor returns the first of some names that means these students and no others, in a form that is safe
// to print and to open in a spreadsheet.
func (d *directory) nameFor(students []*Student, names ...string) (name string, ok bool) {
	for _, name := range names {
		name = text.EscapeFormula(text.EscapeLine(name))
		if found, err := d.find(name); err == nil && slices.Equal(found, students) {
			return name, true
		}
	}
	return "", false
}

func (l Layout) row(student string, action verb) OfferedRow {
	if strings.ContainsAny(student, separators+`"`) {
		student = quote(student)
	}

	row := make(OfferedRow, l.width)
	row[l.columns.student].Text = student
	row[l.columns.verb].Text = string(action)
	row[l.columns.amount] = OfferedCell{Text: noAmount, Blank: "amount"}
	row[l.columns.reason].Blank = "reason"
	for i := range row {
		row[i].End = string(l.separator)
	}
	row[len(row)-1].End = "\n"
	return row
}
