package gradebook

import (
	"cmp"
	"fmt"
	"slices"

	"muster/grader/internal/text"
)

// Outcome lists the rows of a gradebook by what a run has decided for them. Its texts are safe to print.
type Outcome struct {
	Column string `json:"column"`

	// Maximum is what the assignment is worth in the gradebook. Points are scaled to it.
	Maximum float64 `json:"maximum"`

	// Prefix is the text that precedes the student's id in the names of the folders, if any.
	Prefix string `json:"prefix,omitempty"`

	// Filled counts the cells that contain the score from this run.
	Filled int `json:"filled"`

	// Changed counts the rows that the import changes. If there are none, there is nothing to import.
	Changed int `json:"changed"`

	// IsSameFile is true if the last run had the same file to import. IsWithOldDownload is true if, besides, the
	// download is from before that run, and so cannot show whether the file has been imported.
	IsSameFile        bool `json:"-"`
	IsWithOldDownload bool `json:"-"`

	// IsPrecaution is true if the download shows all scores of the file. They are only there in case it is from
	// before the import of a change that has been taken back.
	IsPrecaution bool `json:"-"`

	// Lowered, Raised and Replaced list the cells in which this run overwrites a different score. For Lowered
	// and Raised, the old score is Muster's own; for Replaced, somebody else has entered it.
	Lowered  []Remark `json:"lowered"`
	Raised   []Remark `json:"raised"`
	Replaced []Remark `json:"replaced"`

	// Converted lists the cells that have a score of Muster's for another maximum, and change for no other reason.
	Converted []Remark `json:"converted,omitempty"`

	// Waived lists the cells that have the program's score, although the adjustment that had replaced the
	// platform's 0 is deleted.
	Waived []Remark `json:"waived,omitempty"`

	// Restored lists the cells that get back what a deleted adjustment had replaced.
	Restored []Remark `json:"restored,omitempty"`

	// Skipped lists the cells that still have their earlier value, although the file with their score was
	// imported. Retried lists those that this run writes all the same.
	Skipped []Remark `json:"skipped,omitempty"`
	Retried []Remark `json:"retried,omitempty"`

	// Orphaned lists the cells that have the score of a deleted adjustment, for which Muster has no other.
	Orphaned []Remark `json:"orphaned,omitempty"`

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

	// Left lists the students whose row an earlier download had. IsLeftInDoubt is true if they may be missing only
	// from this download.
	Left          []Remark `json:"left,omitempty"`
	IsLeftInDoubt bool     `json:"leftInDoubt,omitempty"`

	// Teams lists the uploads that appear to be team work, although the export names only one
	// student.
	Teams []Remark `json:"teams"`
}

// An accountant puts each row into its list of an Outcome.
type accountant struct {
	*Plan
	Outcome

	// own has the list of each reason that has one of its own.
	own map[reason][]Remark

	// These are the parts of Kept, in their order.
	outdated      []Remark // The program earns neither what is in the cell nor what Muster last wrote.
	differing     []Remark // The program does not earn what is in the cell.
	others        []Remark // The program earns what is in the cell, or the upload gives no score.
	withoutUpload []Remark
}

// account returns the Outcome of the decisions, without what it says about the file.
func (p *Plan) account() *Outcome {
	b := p.register.Book
	a := &accountant{Plan: p, own: map[reason][]Remark{}, Outcome: Outcome{
		Column:  text.EscapeLine(b.header[b.grade]),
		Maximum: b.scale.Maximum,
		Prefix:  text.EscapeLine(b.prefix),
	}}
	a.accountForLeft()
	for _, u := range b.teams {
		a.Teams = append(a.Teams, p.aboutUpload(u.upload, u.why))
	}
	for _, s := range p.register.students {
		if s.hasRow {
			a.enter(s, p.decisions[s])
		}
	}

	a.Raised, a.Lowered, a.Converted = a.own[raised], a.own[lowered], a.own[converted]
	a.Replaced, a.Restored, a.Waived = a.own[replaced], a.own[restored], a.own[waived]
	a.Retried, a.Skipped, a.Orphaned = a.own[retried], a.own[skipped], a.own[orphaned]
	a.Kept = slices.Concat(a.outdated, a.differing, a.others, a.withoutUpload)
	a.KeptWithUpload = len(a.Kept) - len(a.withoutUpload)
	return &a.Outcome
}

func (a *accountant) enter(s *Student, d decision) {
	program := a.resultOf(s).program
	switch {
	case d.isKept() && program == empty:
		a.others = append(a.others, a.aboutKept(s, d, "not graded"))
	case d.isKept():
		a.NotLowered = append(a.NotLowered, a.aboutKept(s, d, "the program earns "+a.register.scale.format(program)))
	case d.isMusters || d.action == write:
		a.Filled++
	}

	switch list := d.explanation().list; {
	case list == ownList:
		a.own[d.reason] = append(a.own[d.reason], a.aboutCell(s, d))
	case list == keptList && !d.isKept():
		a.keep(s, d)
	}
}

// aboutCell returns the remark on a cell: how it changes, and why it does not get the student's score.
func (a *accountant) aboutCell(s *Student, d decision) Remark {
	scale := a.register.scale
	change := fmt.Sprintf("was %s, is now %s", scale.inWords(d.before), scale.format(d.after))
	switch {
	case (d.reason == raised || d.reason == lowered) && d.conversion != d.before:
		return s.remark(change + " (the new maximum alone gives " + scale.format(d.conversion) + ")")
	case d.action == write && d.isMusters:
		return s.remark(change)
	case d.original.Score != empty:
		original := scale.format(d.original.Score) + " of " + scale.format(plain(d.original.Maximum))
		return s.remark(change + " (converted from " + original + "; " + a.whatIsDue(s, d) + ")")
	case d.action == write:
		return s.remark(change + " (" + a.whatIsDue(s, d) + ")")
	case d.isMusters:
		return s.remark("stays " + scale.format(d.after))
	}
	return s.alert(a.cellWith(d, a.whatIsDue(s, d)))
}

// aboutKept returns the remark on a cell that rests on an earlier score. why says what the program earns now.
func (a *accountant) aboutKept(s *Student, d decision, why string) Remark {
	if d.after != d.base {
		why = "adjusted from " + a.register.scale.format(d.base) + "; " + why
	}
	return s.remark(a.cellWith(d, why))
}

// inWords returns what a cell holds. The result is safe to print.
func (s Scale) inWords(v value) string { return text.EscapeLine(cmp.Or(s.format(v), "empty")) }

// cellWith returns the value that a cell keeps, and some words about it.
func (a *accountant) cellWith(d decision, words string) string {
	return fmt.Sprintf("%s (%s)", a.register.scale.inWords(d.after), words)
}

// whatWasThere says what an orphaned cell had before its adjustment.
func whatWasThere(d decision) string {
	if before := d.history.Entries[len(d.history.Entries)-1].Value; before != empty {
		return "before the adjustment, it had " + text.EscapeLine(string(before))
	}
	return "before the adjustment, it was empty"
}

// keep enters a row that stays as it is, and that does not have the student's score.
func (a *accountant) keep(s *Student, d decision) {
	r := a.resultOf(s)
	getsScore := r.hasScore() && !r.has(withhold)
	if d.before == empty && !getsScore {
		a.leaveEmpty(s, d)
		return
	}

	why := a.whatIsDue(s, d)
	var list *[]Remark
	switch last := d.history.Last; {
	case !a.hasUpload(s) && s.adjustments == nil:
		list = &a.withoutUpload
	case !getsScore || d.isDue():
		list = &a.others
	case last != empty && last != d.due:
		// The cell may hold the last score minus a deduction that was entered in the platform.
		list = &a.outdated
		why += "; Muster last wrote " + a.register.scale.format(last)
	default:
		list = &a.differing
	}

	if cause := d.explanation().cause; cause != "" {
		why = cause + "; " + why
	}
	*list = append(*list, s.remark(a.cellWith(d, why)))
}

func (a *accountant) leaveEmpty(s *Student, d decision) {
	remark := s.alert(a.whatIsDue(s, d))
	a.LeftOut = append(a.LeftOut, remark)
	if a.hasUpload(s) || a.resultOf(s).has(withhold) {
		return
	}

	switch b := a.register.Book; {
	// Show Moodle's state of the submission, which may explain why it is missing. After "Reopened",
	// for example, Moodle no longer exports the first attempt.
	case b.worksheet != nil:
		remark.Detail = text.EscapeLine(b.worksheet.statusParts(b.rows[s.row])[0])
	case b.idOf(b.rows[s.row]) != "":
		remark.Detail = ""
	}
	a.Missing = append(a.Missing, remark)
}

// hasUpload reports whether an upload matches a student's row, or several do.
func (a *accountant) hasUpload(s *Student) bool {
	return s.Upload != "" || a.register.Book.claims[s.row] != nil
}

// whatIsDue says which score is due to a student, or why none is.
func (a *accountant) whatIsDue(s *Student, d decision) string {
	b, r := a.register.Book, a.resultOf(s)
	switch {
	case r.has(withhold):
		return "withheld"
	case d.reason == orphaned:
		return whatWasThere(d)
	case r.hasScore() && s.adjustments != nil:
		return "the adjusted score is " + r.format(d.due)
	case r.hasScore() && d.reason == defaulted && r.program != d.before:
		return "the program earns " + r.format(r.program) + ", which add,0 gives"
	case r.hasScore():
		return "the program earns " + r.format(r.program)
	case s.Upload != "":
		return "not graded"
	case a.hasUpload(s):
		return "several submissions"
	case b.idOf(b.rows[s.row]) == "":
		return "the row has no id"
	}
	return "no submission found"
}
