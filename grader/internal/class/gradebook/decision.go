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

	// conversion is what a new maximum alone makes of before, if the cell is written.
	conversion value

	// original is after as a person has entered it, if a new maximum has converted it under a set.
	original base

	// due is what the adjustments make of base, which is the program's score or a higher one that is kept.
	// The cell gets it unless the reason is against that.
	base, due value

	// hasEarlierBase is true if due rests on an earlier score: the program now earns less, or nothing.
	hasEarlierBase bool

	// isMusters is true if the cell gets or keeps due as Muster's score.
	isMusters bool

	// history is the row's history for the next run.
	history rowHistory
}

type action int

const (
	leave action = iota
	write

	// repeat writes the value that the download shows, since an import may have changed it since.
	repeat
)

// decide returns what to do with a cell. It keeps these promises:
//
//   - What a person has entered is never replaced unasked.
//   - A bonus never lowers a score.
//   - Deleting an adjustment undoes it. But once a download has shown Muster's score in the place of a
//     platform's 0, that 0 does not replace a program's points.
//   - A mistaken run raises nobody: a regrade keeps only a score that has changed the cell, as a download shows.
//     The exception is a score that the cell has already, and would otherwise lose; see stay.
//   - A new maximum neither rewards nor punishes; see base.factorTo.
//   - If the maximum and the course both return, nobody has less than then, unless a run was allowed to lower.
//   - A new download and an import end at the score that is due, or else the reason says why not.
//
// It finds the entry that the cell stands for now, and the next one that follows from the result. Say that a
// person has entered 15, and an adjustment sets 18. The next entry has the value 18, and still knows of the 15.
// When the adjustment is deleted, the entry that follows from it has the value 15 again.
func decide(c shownCell, h rowHistory, r result, p Permissions) decision {
	now, isSkipped, h := h.withOnlySets(r).observe(c, r)
	if now.Owner == platform && now.isScore() {
		now.HasReplacedZero = true
		h = h.withUpdated(now)
	}

	// A new set replaces any value, so it does not matter why the last score has not arrived.
	if isSkipped && r.sets().exceeds(h.Sets) {
		now, isSkipped = h.enteredBy(person, now.Value), false
	}

	next := now.follow(r, p)
	d := decision{before: now.Value, after: now.Value, base: now.baseFor(r, p).Score, history: h}
	d.due, _ = r.adjust(d.base)
	d.hasEarlierBase = d.base != r.program && !r.has(set)
	d.history.IsWithheld = r.has(withhold) || h.IsWithheld && !c.hasNewBytes

	// A cell that takes no score does not use up a new set.
	if why, isBarred := barrier(c, r); isBarred {
		d.reason = why
		return d
	}
	d.history.Sets = r.sets()

	switch {
	case next.Value == now.Value:
		if undone, isPossible := h.undo(next, r, p); isPossible && !isSkipped {
			d.action, next = repeat, undone
		}
		d.stay(now, next, r)
	case !next.Value.isNumber():
		d.reason, d.history = orphaned, d.history.withLatest(next)
	case !isSkipped:
		d.write(now, next, r)
		d.reason = whyChanged(now, next, r, d.conversion)
	case p.Skipped || p.Overwrite:
		d.write(now, next, r)
		d.reason = retried
	default:
		d.reason = skipped
	}

	if now.Owner == platform && next.Owner == muster && !p.Overwrite && d.reason != skipped {
		d.reason = waived
	}
	d.isMusters = d.after == next.Value && next.isMusters(r) && (r.hasScore() || d.action == write)
	if d.isMusters {
		d.history.Last = d.after
	}
	return d
}

// isDue reports whether the cell ends with the score that is due, whoever has put it there.
func (d decision) isDue() bool { return d.after == d.due }

// isKept reports whether the cell gets or keeps a score of Muster's that rests on an earlier one.
func (d decision) isKept() bool { return d.isMusters && d.hasEarlierBase }

// isByHand reports whether the cell ends with a score above 0 that a person has entered or locked. A 0 does
// not count, since it may only stand for missing work.
func (d decision) isByHand() bool {
	isGivenBack := d.action == write && !d.isMusters
	return d.after.isAboveZero() && (d.reason == entered || d.reason == locked || isGivenBack)
}

// barrier returns the reason why a cell takes no score at all, if there is one.
func barrier(c shownCell, r result) (why reason, isBarred bool) {
	switch {
	case r.has(withhold):
		return withheld, true
	case c.hasLeft:
		return departed, true
	case c.isMissing:
		return unmatched, true
	case c.isLocked:
		return locked, true
	}
	return excused, excusedText.MatchString(string(c.value))
}

// write changes the cell from one entry to another. Until a download shows the import, it may hold either.
//
// If the adjustments make the same value of an earlier base, no download can show that the program earns more.
// So the base does not rise.
func (d *decision) write(from, to entry, r result) {
	for _, e := range append(slices.Clone(d.history.possible()), from) {
		isEarlier := e.hasSameValue(to) || e.hasSameValue(from) && e.Score != empty
		if adjusted, _ := r.adjust(e.on(r).Score); isEarlier && adjusted == to.Value {
			to.base = lowestBase(r, to, e).on(r)
		}
	}

	d.action, d.after, d.conversion = write, to.Value, from.conversion(r, to.Value)
	if original := to.EnteredPast.Original; !to.isMusters(r) && original.Score != to.Value {
		d.original = original
	}
	d.history = d.history.withLatest(from).withLatest(to)
}

// stay changes the entry of a cell, but not its value. No download can show such a change, as when a set hides
// what the program earns. So the base does not rise, unless Muster takes over somebody else's score, or the
// earlier base no longer gives the value: 20 of 25 may have become 20 of 20, which a later run must keep.
func (d *decision) stay(from, to entry, r result) {
	d.reason = whyUnchanged(to, r)

	lowest := lowestBase(r, to, from).on(r)
	adjusted, _ := r.adjust(lowest.Score)
	isTakenOver := from.Owner != to.Owner && !from.isScore()
	if wouldFall := to.isMusters(r) && adjusted.isBelow(to.Value); !isTakenOver && !wouldFall {
		to.base = lowest
	}

	if d.action == repeat {
		d.history = d.history.withLatest(to)
	}
	d.history = d.history.withUpdated(to)
}

// baseFor returns the score to which the adjustments are applied. A regrade lowers it only if that is allowed.
// A run that may lower it also forgets what it was on other scales.
func (e entry) baseFor(r result, p Permissions) base {
	earlier := e.base.on(r)
	earned := base{Score: r.program, Maximum: r.Maximum, Points: r.points}
	switch {
	case r.program == empty:
		return earlier
	case p.Lower || p.Overwrite:
		return earned
	case r.program.isBelow(earlier.Score):
		return earlier
	}
	earned.Former = earlier.Former
	return earned
}

// follow returns the entry that is to take the place of e.
func (e entry) follow(r result, p Permissions) entry {
	earlier := e.on(r)
	e.base = e.baseFor(r, p)
	if e.Owner == person { // What they have entered is still for the course of that time.
		e.Points, e.IsOutgrown = earlier.Points, earlier.IsOutgrown
	}
	e.Value, _ = r.adjust(e.Score)

	isWaived := e.HasReplacedZero && e.Score != empty && !e.isMusters(r)
	switch {
	case isWaived, p.Overwrite && e.Value != empty:
		return entry{Value: e.Value, base: e.base}
	case !e.isMusters(r):
		earlier.Score, earlier.Former = empty, nil
		return entry{
			Value: e.Entered, base: earlier, Owner: e.Owner,
			Entered: e.Entered, EnteredPast: e.EnteredPast, UsedSets: e.UsedSets,
		}
	}
	return e
}

// isMusters reports whether Muster's score goes before whatever else has been entered in a cell.
func (e entry) isMusters(r result) bool {
	replacesZero := e.Owner == platform && e.Score != empty && r.has(add, deduct)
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

// whyChanged returns the reason to write a cell. conversion is as in a decision.
func whyChanged(from, to entry, r result, conversion value) reason {
	switch {
	case from.Value == empty && to.isMusters(r):
		return filled
	case !to.isMusters(r):
		return restored
	case from.Owner != muster && from.Value == from.Entered:
		return replaced
	case to.Value == conversion:
		return converted
	case to.Value.isBelow(conversion):
		return lowered
	}
	return raised
}

func whyUnchanged(e entry, r result) reason {
	switch {
	case !e.isMusters(r) && e.Owner == platform:
		return defaulted
	case !e.isMusters(r) && e.Value == empty:
		return cleared
	case !e.isMusters(r):
		return entered
	case !r.hasScore():
		return noScore
	}
	return current
}
