package gradebook

import (
	"cmp"
	"slices"
)

// A shownCell is a student's cell as a download shows it.
type shownCell struct {
	value    value
	isLocked bool

	// isMissing is true if the download has no row for the student, and hasLeft if an earlier one had.
	isMissing, hasLeft bool

	// decimals is the number of decimal places with which the download shows a score.
	decimals int

	// hasNewBytes is true if no earlier download had the same bytes. Any other may be a copy of an old one.
	hasNewBytes bool
}

// shows reports whether the cell may hold v. Moodle can show a score with fewer decimal places than it
// has stored.
func (c shownCell) shows(v value) bool {
	score, isNumber := v.number()
	return v == c.value || isNumber && plain(round(score, c.decimals)) == c.value
}

func (c shownCell) showsEntry(e entry) bool { return c.shows(e.Value) }

// A rowHistory is all that Muster remembers about one row of a gradebook.
type rowHistory struct {
	// Entries has the values that the cell is known to have had or may have got since, from oldest to
	// newest, each once. Say that Muster writes 0, and then 100. Either may be in the platform, until a
	// download shows the 100. From then on, a 0 in that cell is a person's, and so is an empty cell.
	Entries []entry `json:"entries"`

	// Covered has the scores of Muster's in whose place a download has shown somebody else's value. That may
	// have been an old download, saved again. So they stay Muster's, until a download shows a later score.
	Covered []entry `json:"covered,omitempty"`

	// Last is the score that Muster last gave the student.
	Last value `json:"last,omitempty"`

	// Sets has the adjustments that have set the score, and SetsMaximum is the scale for which they were written.
	Sets        sets    `json:"sets,omitempty"`
	SetsMaximum float64 `json:"setsMaximum,omitempty"`

	// IsWithheld is true if a run has withheld the score, and no later one has had a download with new bytes.
	IsWithheld bool `json:"withheld,omitempty"`

	// Comments has the comments that Muster has written, in the form that commentKey returns.
	Comments []string `json:"comments,omitempty"`
}

// An entry is a value of a cell, with what the cell would hold without adjustments. That makes each
// adjustment reversible.
type entry struct {
	Value value `json:"value"`

	// After a regrade, the base may be more than the program earns. If a person owns the cell, the base has the
	// course for which they have entered their score.
	base

	// Owner says who has filled the cell, apart from adjustments. Unless that is Muster, Entered is what
	// they have put there.
	Owner   owner `json:"owner,omitempty"`
	Entered value `json:"entered,omitempty"`

	// EnteredPast is zero until the maximum or the course changes, and unless a person owns the cell.
	EnteredPast enteredPast `json:"enteredPast,omitzero"`

	// HasReplacedZero is true if a download has shown a score of Muster's in the place of the platform's 0.
	HasReplacedZero bool `json:"replacedZero,omitempty"`

	// UsedSets has the adjustments that had set the score before Entered came. They do not replace it.
	UsedSets sets `json:"usedSets,omitempty"`

	// IsImported is true if Value was in a file that has been imported.
	IsImported bool `json:"imported,omitempty"`

	// valueMaximum is the maximum for which Value stands, if this run has found a new one. It is not stored.
	valueMaximum float64
}

func (e entry) hasSameValue(other entry) bool { return e.Value == other.Value }

// isScore reports whether the value is a score that Muster has worked out.
func (e entry) isScore() bool { return e.Value != empty && e.Value != e.Entered }

// hasGiven reports whether Muster has given the value of an entry. A set may give just what a person had entered.
func (h rowHistory) hasGiven(e entry) bool {
	return e.isScore() || e.Value != empty && e.Value == h.Last && h.Sets.exceeds(e.UsedSets)
}

// hidesEntered reports whether what has been entered lies under another value, where no person can reach it.
func (h rowHistory) hidesEntered(e entry) bool { return e.Value == empty || h.hasGiven(e) }

// given returns those of some entries whose values Muster has given.
func (h rowHistory) given(entries []entry) []entry {
	return slices.DeleteFunc(slices.Clone(entries), func(e entry) bool { return !h.hasGiven(e) })
}

type owner string

const (
	muster owner = ""
	person owner = "person"

	// platform owns a 0 that came before any score, as a platform gives for missing work.
	platform owner = "platform"
)

// enteredBy returns the entry for a value that has been entered since the last run.
func (h rowHistory) enteredBy(o owner, v value) entry {
	return entry{Value: v, Owner: o, Entered: v, UsedSets: h.Sets}
}

// observe returns the entry that a cell stands for, and h without what the cell has shown to be past. If the
// cell may stand for several, the entry has the lowest of their bases, since no download has shown a higher one.
//
// isSkipped is true if the cell still has an earlier value, although a later one was imported. It has
// been cleared or set back, or the platform has skipped it. The entry then has the owner of the later one.
func (h rowHistory) observe(c shownCell, r result) (e entry, isSkipped bool, rest rowHistory) {
	oldest := slices.IndexFunc(h.Entries, c.showsEntry)
	if oldest < 0 {
		e = h.explain(c, r)
		if c.hasNewBytes {
			h = h.withShown(e)
		}
		return e, false, h
	}

	if c.hasNewBytes {
		h.Entries = h.Entries[oldest:]
	}
	if c.hasNewBytes && h.Entries[0].isScore() {
		h.Covered = nil
	}

	shown := slices.DeleteFunc(slices.Clone(h.possible()), func(e entry) bool { return !c.showsEntry(e) })
	if len(shown) == 0 {
		return h.inDoubt(h.possible()[0], c, r), true, h
	}
	e = shown[len(shown)-1]
	e.base = lowestBase(r, shown...)
	return e, false, h
}

// inDoubt returns e with the value of a cell that does not show whether it has had that of e.
func (h rowHistory) inDoubt(e entry, c shownCell, r result) entry {
	e.Value, e.base, e.IsImported = c.value, lowestBase(r, h.Entries...), false
	return e
}

// withShown returns h with only e among its entries, since a download has shown that.
func (h rowHistory) withShown(e entry) rowHistory {
	h.Covered = slices.DeleteFunc(slices.Concat(h.Covered, h.possible()), func(earlier entry) bool {
		return e.isScore() || !earlier.isScore()
	})
	h.Entries = []entry{e}
	return h
}

// explain returns the entry for a cell that shows none of the Entries.
func (h rowHistory) explain(c shownCell, r result) entry {
	for _, e := range slices.Backward(h.Covered) {
		if c.showsEntry(e) {
			return e
		}
	}

	v := c.value
	isGiven := func(e entry) bool { return e.Value != empty && e.Owner != platform }
	isFirst := h.Last == empty && !slices.ContainsFunc(h.Entries, isGiven)
	isWithheld := r.has(withhold) || h.IsWithheld
	switch {
	case isFirst && v == empty:
		return entry{}
	case isFirst && v == "0" && !h.IsWithheld: // For a withheld score, a 0 is the verdict.
		return h.enteredBy(platform, v)
	case isWithheld && v == empty && len(h.Entries) > 0: // Clearing the cell is a part of withholding it.
		return h.inDoubt(h.Entries[len(h.Entries)-1], c, r)
	}
	return h.enteredBy(person, v)
}

// possible returns the entries that no import has replaced.
func (h rowHistory) possible() []entry {
	for i, e := range slices.Backward(h.Entries) {
		if e.IsImported {
			return h.Entries[i:]
		}
	}
	return h.Entries
}

// withImported returns h with the entry of a score marked as imported.
func (h rowHistory) withImported(score value) rowHistory {
	h.Entries = slices.Clone(h.Entries)
	for i, e := range h.Entries {
		h.Entries[i].IsImported = e.IsImported || e.Value == score
	}
	return h
}

// withLatest returns h with e as its newest entry, which is not imported yet.
func (h rowHistory) withLatest(e entry) rowHistory {
	e.IsImported = false
	h.Entries = append(slices.DeleteFunc(slices.Clone(h.Entries), e.hasSameValue), e)
	return h
}

// withUpdated returns h with e in the place of the entry that has its value, if there is one.
func (h rowHistory) withUpdated(e entry) rowHistory {
	h.Entries = slices.Clone(h.Entries)
	for i, old := range h.Entries {
		if old.Value == e.Value {
			e.IsImported = old.IsImported
			h.Entries[i] = e
		}
	}
	return h
}

// withOnlySets returns h without the sets that a result lacks. If one is written again, it is new. One that is
// converted to a new maximum is not.
func (h rowHistory) withOnlySets(r result) rowHistory {
	inForce, factor := r.sets(), r.Maximum/cmp.Or(h.SetsMaximum, r.Maximum)
	if inForce.exceeds(h.Sets) {
		h.SetsMaximum = r.Maximum
	}

	h.Sets = h.Sets.rewritten(factor, inForce).among(inForce)
	return h.withEach(func(e *entry) { e.UsedSets = e.UsedSets.rewritten(factor, inForce).among(inForce) })
}

// withEach returns h with a change to all its entries, even the covered ones.
func (h rowHistory) withEach(change func(*entry)) rowHistory {
	h.Entries, h.Covered = slices.Clone(h.Entries), slices.Clone(h.Covered)
	for _, entries := range [][]entry{h.Entries, h.Covered} {
		for i := range entries {
			change(&entries[i])
		}
	}
	return h
}

// afterLoss returns the history of a row in a folder that has lost its own. Any value may be a person's, and
// may have come after any of the sets.
func afterLoss(c shownCell, r result) rowHistory {
	h := rowHistory{Sets: r.sets(), SetsMaximum: r.Maximum}
	if c.value != empty {
		h.Entries = []entry{h.enteredBy(person, c.value)}
	}
	return h
}

// sets has the amounts of some adjustments that set a score. An amount may occur several times.
type sets []float64

// among returns the sets that others has too.
func (s sets) among(others sets) sets {
	var both sets
	others = slices.Clone(others)
	for _, amount := range s {
		if i := slices.Index(others, amount); i >= 0 {
			both, others = append(both, amount), slices.Delete(others, i, i+1)
		}
	}
	return both
}

// exceeds reports whether s has a set that others lacks.
func (s sets) exceeds(others sets) bool { return len(s.among(others)) < len(s) }
