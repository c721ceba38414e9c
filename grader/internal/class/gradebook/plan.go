package gradebook

import (
	"crypto/sha256"
	"fmt"
	"maps"
	"slices"
	"time"
)

// A Plan has a decision for each student of a class, and all that follows from those. Making one changes
// nothing.
type Plan struct {
	// File is the content of the file to import, and Outcome an account of it. Both are nil without a
	// gradebook.
	File    []byte
	Outcome *Outcome

	// History is for the next run, in case this one fails. See Finished.
	History History

	// MayUndo is true if the download was saved before the last file to import, and yet that file or
	// a student's score would change. The import could then undo whatever has happened since.
	MayUndo bool

	// IsNoDownload is true if the gradebook is the last file to import, which shows its scores whether or not
	// the platform has them. It is false for a plain CSV file, whose filled copy may well take its place.
	IsNoDownload bool

	// Outdated lists the students who have handed in other work since an adjustment has set or raised their score.
	Outdated []Remark

	register *Register
	allowed  Permissions

	// rows is the History.Rows from which the decisions start.
	rows map[string]rowHistory

	// grades is keyed by the names of the uploads.
	grades    map[string]Grade
	decisions map[*Student]decision

	// pages is History.Pages after this run.
	pages map[string]givenPage
}

// Plan decides each student's cell. grades is keyed by the names of the uploads, and now is the time at
// which the file to import counts as written.
func (r *Register) Plan(grades map[string]Grade, allowed Permissions, now time.Time) *Plan {
	p := &Plan{
		register: r, allowed: allowed, grades: grades,
		decisions: map[*Student]decision{}, pages: map[string]givenPage{},
	}
	cells := r.cells()
	p.History = r.historyOnScale(cells).withImports(cells).withoutWaitingPages()
	p.History.Known = r.known()
	p.History.Adjustments, p.Outdated = r.recordAdjustments()
	p.rows = maps.Clone(p.History.Rows)

	for _, s := range r.students {
		p.decisions[s] = p.decide(s, p.resultOf(s))
	}
	if r.Book != nil {
		p.fill(now)
	}
	return p
}

// decide returns what a result would do to a student's cell.
func (p *Plan) decide(s *Student, r result) decision {
	c, h := p.register.cellOf(s), p.rows[s.Key]
	switch {
	case !s.hasRow:
		h = rowHistory{}
	case p.History.IsLost:
		h = afterLoss(c, r)
	case p.isZeroForWork(s):
		h = h.withLatest(h.enteredBy(person, c.value))
	}
	return decide(c, h, r, p.register.permissionsFor(s, p.allowed))
}

// isZeroForWork reports whether a row that no run has seen has a 0 beside a program, in Moodle. That 0 is not for
// missing work, and Moodle enters none by itself, so it is a person's verdict.
func (p *Plan) isZeroForWork(s *Student) bool {
	isZero := p.register.Book.worksheet != nil && valueOf(s.Cell) == "0"
	return isZero && p.grades[s.Upload].HasProgram && !p.register.History.mayHaveSeen(s.Key)
}

// Finished returns the history for the next run, once this one has written all its files.
func (p *Plan) Finished() History {
	h := p.History
	h.Finished, h.Pages, h.IsLost = h.LastFile.Checksum, p.pages, false
	return h
}

// permissionsFor returns what a run may do with a student's cell. A run of late work regrades only that, so
// it lowers and overwrites nobody else's.
func (r *Register) permissionsFor(s *Student, allowed Permissions) Permissions {
	if r.Absent[s.Upload] {
		return Permissions{Skipped: allowed.Skipped}
	}
	return allowed
}

func (p *Plan) resultOf(s *Student) result {
	r := p.register
	return result{
		Scale: r.scale, program: r.scale.earned(p.grades[s.Upload]), adjustments: s.adjustments, points: r.Points,
	}
}

// cells returns the cells of the gradebook, keyed by Student.Key.
func (r *Register) cells() map[string]shownCell {
	cells := map[string]shownCell{}
	for _, s := range r.students {
		if s.hasRow {
			cells[s.Key] = r.cellOf(s)
		}
	}
	return cells
}

// cellOf returns a student's cell. Without a gradebook, everybody has an empty one.
func (r *Register) cellOf(s *Student) shownCell {
	if r.Book == nil {
		return shownCell{}
	}
	return shownCell{
		value: valueOf(s.Cell), isLocked: s.IsLocked, isMissing: !s.hasRow, hasLeft: s.HasLeft,
		decimals: r.shownDecimals(), hasNewBytes: !r.History.hasSeen(r.Book.download),
	}
}

func (r *Register) shownDecimals() int { return max(r.Book.shownDecimals, r.History.ShownDecimals) }

// fill sets the file to import and the outcome, and adds both to the history.
func (p *Plan) fill(now time.Time) {
	r, b := p.register, p.register.Book
	h := p.History.withDownload(b.download)
	h.Column, h.Scale, h.Platform, h.ShownDecimals = b.assignment(), b.scale, b.form(), r.shownDecimals()
	h.Points, h.Students, h.Left = r.Points, nil, nil
	if h.Rows == nil {
		h.Rows = map[string]rowHistory{}
	}

	var changed [][]cell
	news, repeats := newScores{}, 0
	for _, s := range r.students {
		if s.HasLeft {
			h.Left = append(h.Left, *s)
		}
		if !s.hasRow {
			continue
		}

		d := p.decisions[s]
		row, history := b.rowToImport(s, d, p.commentFor(s))
		if row != nil {
			changed = append(changed, row)
		}
		if d.action == repeat {
			repeats++
		}
		if d.action == write && !r.cellOf(s).shows(d.after) {
			news[s.Key] = d.after
		}

		after := *s
		after.Cell = p.cellAfter(s)
		h.Rows[s.Key], h.Students = history, append(h.Students, after)
	}

	p.File = b.file(changed, h.Downloads[b.download.checksum].First)
	h.LastFile = writtenFile{Checksum: checksum(p.File), Time: now}

	// An old download cannot show whether the same file has been imported, and so it stays the earlier run's.
	isOld, isSameFile := r.History.isOld(b.download), h.LastFile.Checksum == r.History.LastFile.Checksum
	if p.History = h; !isOld || !isSameFile {
		p.History = h.withFile(news)
	}

	p.MayUndo = isOld && !(isSameFile && slices.EqualFunc(h.Students, r.History.Students, haveSameCell))
	lastFiles := []string{r.History.LastFile.Checksum, r.History.Finished}
	p.IsNoDownload = b.omitsRows() && slices.Contains(lastFiles, b.download.checksum)

	o := p.account()
	o.Changed, o.IsPrecaution = len(changed), repeats > 0 && repeats == len(changed)
	o.IsSameFile = isSameFile && h.LastFile.Checksum == r.History.Finished
	o.IsWithOldDownload = o.IsSameFile && isOld
	p.Outcome = o
}

func haveSameCell(a, b Student) bool { return a.Key == b.Key && valueOf(a.Cell) == valueOf(b.Cell) }

func checksum(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }

// cellAfter returns a student's score after the import, or "". Without a gradebook, it is the adjusted score.
func (p *Plan) cellAfter(s *Student) string {
	if p.register.Maximum() == 0 {
		return ""
	}
	return p.register.scale.format(p.decisions[s].after)
}

// AboveMaximum lists the students whose score is above the maximum.
func (p *Plan) AboveMaximum() []Remark {
	var remarks []Remark
	scale := p.register.scale
	for _, s := range p.register.students {
		if score := p.decisions[s].after; plain(scale.Maximum).isBelow(score) {
			remarks = append(remarks, s.alert(scale.inPoints(score)))
		}
	}
	return remarks
}
