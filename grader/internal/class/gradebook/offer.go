package gradebook

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// An Offer has rows with one action, which the instructor can complete and paste into the file of adjustments.
type Offer struct {
	Rows []OfferedRow

	// LeftOut says for each student without a row why they get none.
	LeftOut []Remark
}

// Join adds the students of another offer to o.
func (o *Offer) Join(other Offer) {
	o.Rows, o.LeftOut = append(o.Rows, other.Rows...), append(o.LeftOut, other.LeftOut...)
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

// OffersFor returns the offers to add and to deduct points, for the students of an upload.
func (p *Plan) OffersFor(upload string) (toAdd, toDeduct Offer) {
	return p.offer(upload, add), p.offer(upload, deduct)
}

func (p *Plan) offer(upload string, action verb) Offer {
	r := p.register

	var o Offer
	var students []*Student
	for _, s := range r.ofUpload[upload] {
		if why := p.whyNoRow(s, action); why != "" {
			o.LeftOut = append(o.LeftOut, s.remark(why))
		} else {
			students = append(students, s)
		}
	}

	if name, ok := r.nameFor(students, r.NameOf(upload), upload); ok {
		o.Rows = append(o.Rows, r.Layout.row(name, action))
		return o
	}
	for _, s := range students {
		if name, ok := r.nameFor([]*Student{s}, append([]string{s.label()}, s.IDs...)...); ok {
			o.Rows = append(o.Rows, r.Layout.row(name, action))
		} else {
			o.LeftOut = append(o.LeftOut, s.remark("the name can mean somebody else"))
		}
	}
	return o
}

// whyNoRow says why a student is offered no row with an action, or returns "". To see whether a row would have
// an effect, it tries a small amount and a large one, since a bonus above Moodle's maximum would hide the first.
func (p *Plan) whyNoRow(s *Student, action verb) string {
	for _, a := range s.adjustments {
		if a.takesPlaceOf(action) {
			return fmt.Sprintf("line %d of %s has %s", a.line, AdjustmentsFile, a.effect())
		}
	}

	d := p.decisions[s]
	hasEffect := func(a Adjustment) bool {
		r := p.resultOf(s)
		r.adjustments = append(slices.Clone(r.adjustments), a)
		return p.decide(s, r).after != d.after
	}
	small, large := Adjustment{verb: action, amount: 0.01}, Adjustment{verb: action, amount: 100, isPercent: true}
	switch {
	case hasEffect(small) || hasEffect(large):
		return ""
	case d.explanation().tag != "":
		return d.explanation().tag
	case d.after == empty:
		return "there is no score"
	}
	return "the score is " + p.register.scale.inPoints(d.after)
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
