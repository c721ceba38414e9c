package gradebook

import "slices"

// Permissions say which cells a run may change besides the usual ones.
type Permissions struct {
	// Lower allows lowering the scores that Muster has written.
	Lower bool

	// Overwrite allows replacing any score that is not locked or excused, whoever has written it.
	Overwrite bool

	// Skipped allows writing the cells that an imported file has not changed.
	Skipped bool
}

// A decision says what happens to one student's cell, and why. The file to import, the lists for the
// instructor and the students' pages all read it.
type decision struct {
	action action
	reason reason

	// before and after are what the cell holds before the import and after it.
	before, after value

	// due is what the adjustments make of base, which is the program's score or a higher one that is kept.
	// The cell gets it unless the reason is against that.
	base, due value

	// hasEarlierBase is true if due rests on an earlier score: the program now earns less, or nothing.
	// isKept is true if, besides, the cell gets or keeps that score as Muster's.
	hasEarlierBase, isKept bool

	// isDefault is true if the cell keeps, or gets back, the 0 that a platform gives for missing work.
	isDefault bool

	// history is the row's history for the next run.
	history rowHistory
}

type action int

const (
	leave action = iota
	write
)

type reason int

const (
	// These are the reasons to write a cell.
	filled   reason = iota // It is empty.
	raised                 // It has a lower score of Muster's.
	lowered                // It has a higher score of Muster's.
	replaced               // It has somebody else's score.
	restored               // It gets back the score that a deleted adjustment had replaced.
	retried                // An import has left it as it was, and the permissions allow another try.
	repeated               // The download shows the score, but an import may have changed it since.

	// These are the reasons to leave a cell.
	current   // It has the score.
	noScore   // There is no score to write.
	locked    // Moodle takes no score for it.
	excused   // The student is excused.
	withheld  // An adjustment withholds the score.
	entered   // A person has filled or cleared it.
	defaulted // It has the 0 that a platform gives for missing work.
	skipped   // It has been cleared, set back or skipped since Muster's score was imported.
	orphaned  // It has the score of a deleted adjustment, and Muster has none to put in its place.
)

// decide returns what to do with a cell. It keeps these promises:
//
//   - What a person has entered is never replaced unasked.
//   - A bonus never lowers a score.
//   - Deleting an adjustment undoes it.
//   - A new download and an import end at the score that is due, or else the reason says why not.
//
// It finds the entry that the cell stands for now, and the next one that follows from the result. Say that a
// person has entered 15, and an adjustment sets 18. The next entry has the value 18, and still knows of the 15.
// When the adjustment is deleted, the entry that follows from it has the value 15 again.
func decide(c shownCell, h rowHistory, r result, p Permissions) decision {
	now, isSkipped, h := h.withOnlySets(r.sets()).observe(c, r.has(withhold))

	// A new set replaces any value, so it does not matter why the last score has not arrived.
	if isSkipped && r.sets().exceeds(h.Sets) {
		now, isSkipped = h.enteredBy(person, now.Value), false
	}

	next := now.follow(r, p)
	d := decision{before: now.Value, after: now.Value, base: now.baseFor(r, p), history: h}
	d.due, _ = r.adjust(d.base)
	d.hasEarlierBase = d.base != r.program && !r.has(set)
	d.history.IsWithheld = r.has(withhold) || h.IsWithheld && !c.hasNewBytes

	// A cell that takes no score does not use up a new set.
	if why, isBarred := barrier(c, r); isBarred {
		d.reason = why
		return d
	}
	d.history.Sets = r.sets()
	d.isDefault = next.Owner == platform && !next.isMusters(r)

	switch {
	case next.Value == now.Value:
		d.reason, d.history = whyUnchanged(next, r), d.history.withUpdated(next)
		if undone, isPossible := h.undo(next, r, p); isPossible && !isSkipped {
			next = undone
			d.write(now, next, repeated)
		}
	case !next.Value.isNumber():
		d.reason, d.history = orphaned, d.history.withLatest(next)
	case !isSkipped:
		d.write(now, next, whyChanged(now, next, r))
	case p.Skipped || p.Overwrite:
		d.write(now, next, retried)
	default:
		d.reason = skipped
	}

	if d.reason == current || d.action == write && next.isMusters(r) {
		d.history.Last = d.after
		d.isKept = d.hasEarlierBase
	}
	return d
}

// isDue reports whether the cell ends with the score that is due, whoever has put it there.
func (d decision) isDue() bool { return d.after == d.due }

// barrier returns the reason why a cell takes no score at all, if there is one.
func barrier(c shownCell, r result) (why reason, isBarred bool) {
	switch {
	case c.isLocked:
		return locked, true
	case excusedText.MatchString(string(c.value)):
		return excused, true
	}
	return withheld, r.has(withhold)
}

// write changes the cell from one entry to another. Until a download shows the import, it may hold either.
func (d *decision) write(from, to entry, why reason) {
	d.action, d.reason, d.after = write, why, to.Value
	d.history = d.history.withLatest(from).withLatest(to)
}

// baseFor returns the score to which the adjustments are applied. A regrade lowers it only if that is allowed.
func (e entry) baseFor(r result, p Permissions) value {
	if r.program == empty || r.program.isBelow(e.Base) && !p.Lower && !p.Overwrite {
		return e.Base
	}
	return r.program
}

// follow returns the entry that is to take the place of e.
func (e entry) follow(r result, p Permissions) entry {
	e.Base = e.baseFor(r, p)
	e.Value, _ = r.adjust(e.Base)
	if p.Overwrite && e.Value != empty {
		e.Owner, e.Entered, e.UsedSets = muster, empty, nil
	}

	if !e.isMusters(r) {
		e.Value, e.Base = e.Entered, empty
	}
	return e
}

// isMusters reports whether Muster's score goes before whatever else has been entered in a cell.
func (e entry) isMusters(r result) bool {
	replacesZero := e.Owner == platform && e.Base != empty && r.has(add, deduct)
	return e.Owner == muster || r.sets().exceeds(e.UsedSets) || replacesZero
}

// undo reports whether the cell may hold another value than the shown one, which is to become that again. That
// is so if an adjustment has been written and deleted, and the download may be from before its import. undo
// returns the entry to write. If the history lacks the shown one, it is a score that Muster has forgotten.
func (h rowHistory) undo(shown entry, r result, p Permissions) (e entry, isPossible bool) {
	for _, other := range h.possible() {
		undone := other.follow(r, p)
		switch {
		case other.hasSameValue(shown) || !undone.hasSameValue(shown) || !shown.Value.isNumber():
		case slices.ContainsFunc(h.Entries, shown.hasSameValue):
			return shown, true
		default:
			return undone, true
		}
	}
	return entry{}, false
}

func whyChanged(from, to entry, r result) reason {
	switch {
	case from.Value == empty && to.isMusters(r):
		return filled
	case !to.isMusters(r):
		return restored
	case from.Owner != muster && from.Value == from.Entered:
		return replaced
	case to.Value.isBelow(from.Value):
		return lowered
	}
	return raised
}

func whyUnchanged(e entry, r result) reason {
	switch {
	case !e.isMusters(r) && e.Owner == platform:
		return defaulted
	case !e.isMusters(r):
		return entered
	case !r.hasScore():
		return noScore
	}
	return current
}
