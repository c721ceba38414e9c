package gradebook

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

	// isKept is true if the cell's score rests on an earlier one: the program now earns less, or nothing.
	isKept bool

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
	retried                // An import has left it as it was, and Permissions.Skipped allows another try.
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
func decide(c shownCell, h rowHistory, r result, p Permissions) decision {
	now, isSkipped, h := h.withOnlySets(r.sets()).observe(c, r.has(withhold))
	if isSkipped && r.sets().exceeds(h.Sets) {
		now, isSkipped = h.enteredBy(person, now.Value), false
	}

	next := now.follow(r, p)
	d := decision{before: now.Value, after: now.Value, base: now.baseFor(r, p), history: h}
	d.due, _ = r.adjust(d.base)
	d.history.IsWithheld = r.has(withhold)

	// A cell that takes no score does not use up a new adjustment that sets one.
	why, isBarred := barrier(c, r)
	if !isBarred {
		d.history.Sets = r.sets()
	}

	switch {
	case isBarred:
		d.reason = why
	case next.Value != now.Value && !next.Value.isNumber():
		d.reason, d.history = orphaned, d.history.withLatest(next)
	case next.Value != now.Value && isSkipped && !p.Skipped && !p.Overwrite:
		d.reason = skipped
	case next.Value != now.Value && isSkipped:
		d.write(now, next, retried)
	case next.Value != now.Value:
		d.write(now, next, whyChanged(now, next, r))
	case !isSkipped && h.mayHoldOutdated(next.Value, r, p):
		d.write(now, next, repeated)
	default:
		d.reason, d.history = whyUnchanged(next, r), d.history.withUpdated(next)
	}

	if d.reason == current || d.action == write && next.isMusters(r) {
		d.history.Last = d.after
		d.isKept = d.base != r.program && !r.has(set)
	}
	return d
}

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

// mayHoldOutdated reports whether the cell may hold a value that is to become v. That is so if the download
// is a copy of an old one, and an adjustment has been imported and deleted since.
func (h rowHistory) mayHoldOutdated(v value, r result, p Permissions) bool {
	for _, e := range h.possible() {
		if e.Value != v && v.isNumber() && e.follow(r, p).Value == v {
			return true
		}
	}
	return false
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
	case r.program == empty && !r.has(set):
		return noScore
	}
	return current
}
