package gradebook

import (
	"crypto/sha256"
	"fmt"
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

	// History is for the next run.
	History History

	// MayUndo is true if the download was saved before the last file to import, and yet that file or
	// a student's score would change. The import could then undo whatever has happened since.
	MayUndo bool

	// IsNoDownload is true if the gradebook is the last file to import, which shows its scores whether or not
	// the platform has them. It is false for a plain CSV file, whose filled copy may well take its place.
	IsNoDownload bool

	// OutdatedSets lists the students who have handed in other work since their score was set.
	OutdatedSets []Remark

	register *Register

	// grades is keyed by the names of the uploads.
	grades    map[string]Grade
	decisions map[*Student]decision

	// changed has the names of the uploads that have a row which the import changes.
	changed map[string]bool
}

// Plan decides each student's cell. grades is keyed by the names of the uploads, and now is the time at
// which the file to import counts as written.
func (r *Register) Plan(grades map[string]Grade, allowed Permissions, now time.Time) *Plan {
	p := &Plan{
		History: r.History, register: r, grades: grades,
		decisions: map[*Student]decision{}, changed: map[string]bool{},
	}
	p.History.Known = r.known()
	p.History.Adjustments, p.OutdatedSets = r.recordAdjustments()

	cells := r.cells()
	if r.Book != nil {
		p.History = p.History.withImports(cells)
	}
	for _, s := range r.students {
		p.decisions[s] = decide(r.cellOf(s), p.History.Rows[s.Key], p.resultOf(s), r.permissionsFor(s, allowed))
	}

	if r.Book != nil {
		p.fill(now)
	}
	return p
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
	scale := p.register.scale
	return result{Scale: scale, program: scale.earned(p.grades[s.Upload]), adjustments: s.adjustments}
}

// cells returns the cells of the gradebook, keyed by Student.Key.
func (r *Register) cells() map[string]shownCell {
	cells := map[string]shownCell{}
	for _, s := range r.students {
		if s.Key != "" {
			cells[s.Key] = r.cellOf(s)
		}
	}
	return cells
}

// cellOf returns a student's cell. Without a gradebook, that is the cell after the last import.
func (r *Register) cellOf(s *Student) shownCell {
	c := shownCell{value: valueOf(s.Cell), isLocked: s.IsLocked, decimals: decimals}
	if r.Book != nil {
		c.decimals, c.hasNewBytes = r.shownDecimals(), !r.History.hasSeen(r.Book.download)
	}
	return c
}

func (r *Register) shownDecimals() int { return max(r.Book.shownDecimals, r.History.ShownDecimals) }

// fill sets the file to import and the outcome, and adds both to the history.
func (p *Plan) fill(now time.Time) {
	r, b := p.register, p.register.Book
	h := p.History.withDownload(b.download)
	h.Column, h.Scale, h.ShownDecimals, h.Students = b.assignment(), b.scale, r.shownDecimals(), nil
	if h.Rows == nil {
		h.Rows = map[string]rowHistory{}
	}

	var changed [][]cell
	news, repeats := newScores{}, 0
	for _, s := range r.students {
		if !s.hasRow {
			continue
		}

		d := p.decisions[s]
		row, history := b.rowToImport(s, d, p.commentFor(s))
		if row != nil {
			changed, p.changed[s.Upload] = append(changed, row), true
		}
		if d.reason == repeated {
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
	p.History = h.withFile(news)

	isOld, isSameFile := r.History.isOld(b.download), h.LastFile.Checksum == r.History.LastFile.Checksum
	p.MayUndo = isOld && !(isSameFile && slices.EqualFunc(h.Students, r.History.Students, haveSameCell))
	p.IsNoDownload = b.omitsRows() && b.download.checksum == r.History.LastFile.Checksum
	p.Outcome = p.account()
	p.Outcome.Changed, p.Outcome.IsPrecaution = len(changed), repeats > 0 && repeats == len(changed)
	p.Outcome.IsSameFile, p.Outcome.IsWithOldDownload = isSameFile, isSameFile && isOld
}

func haveSameCell(a, b Student) bool { return a.Key == b.Key && valueOf(a.Cell) == valueOf(b.Cell) }

func checksum(content []byte) string { return fmt.Sprintf("%x", sha256.Sum256(content)) }

// canWrite reports whether a decision takes effect in this run. If only an earlier run has had the
// gradebook, it must wait for the next one that has.
func (r *Register) canWrite(s *Student) bool {
	return s.hasRow || !r.hasGradebook() && r.adjustments != nil
}

// isPending reports whether a student's cell is to change, but not in this run.
func (p *Plan) isPending(s *Student) bool {
	d := p.decisions[s]
	return d.action == write && d.reason != repeated && !p.register.canWrite(s)
}

// cellAfter returns a student's score after the import, or "". If no run has had a gradebook, it is the
// adjusted score.
func (p *Plan) cellAfter(s *Student) string {
	r, d := p.register, p.decisions[s]
	switch {
	case r.canWrite(s) && (d.action == write || d.reason == current && !d.isKept):
		return r.scale.format(d.after)
	case d.before == empty:
		return ""
	case d.before != valueOf(s.Cell): // Moodle shows fewer decimal places than it has.
		return r.scale.format(d.before)
	}
	return s.Cell
}

// MayHaveChanged reports whether the page of an upload may differ from the one that was given back with its
// export: one of its students has had an adjustment, or the import changes their row.
func (p *Plan) MayHaveChanged(upload string) bool {
	_, isAdjusted := slices.BinarySearch(p.History.Adjustments.Uploads, upload)
	return isAdjusted || p.changed[upload]
}
