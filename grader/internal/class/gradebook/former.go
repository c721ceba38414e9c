package gradebook

import (
	"fmt"
	"maps"
)

// Converting a score back does not always undo a conversion. 100 of 100 becomes 100 of 109 if the
// course grows along with the maximum, and that keeps its share when both return: 91.74 of 100. So
// whenever a run leaves a maximum or a course behind, each entry notes what its score was on those. A
// run that comes back to both gives at least that.

// formerBases has what a score was on earlier maximums and courses. It is keyed by result.scaleKey.
type formerBases map[string]base

// scaleKey identifies the maximum and the course of a result, as in "20 for 100 points".
func (r result) scaleKey() string { return fmt.Sprintf("%v for %d points", r.Maximum, r.points) }

// with returns f with b as the base on the scale of a result.
func (f formerBases) with(r result, b base) formerBases {
	b.Former = nil
	next := formerBases{}
	maps.Copy(next, f)
	next[r.scaleKey()] = b
	return next
}

// above returns the base on the scale of a result, and reports whether it is above a score.
func (f formerBases) above(score value, r result) (b base, ok bool) {
	b = f[r.scaleKey()]
	return b, score.isBelow(b.Score)
}

// An enteredPast is what an entry remembers of the score that a person has entered.
type enteredPast struct {
	Former formerBases `json:"former,omitempty"`

	// Original is the score with its maximum, before it was first converted under a set.
	Original base `json:"original,omitzero"`

	// Points is the course for which the score stands, if it has come back from Former since the
	// maximum last changed. Otherwise it is 0, and the entry's base has that course. The base cannot hold
	// both, since follow replaces its course when it converts Muster's score.
	Points int `json:"points,omitempty"`
}

// enteredBase returns what a person has entered, as a base. last has the scale of the last run.
func (e entry) enteredBase(last result) base {
	if e.EnteredPast.Points != 0 {
		return base{Score: e.Entered, Maximum: last.Maximum, Points: e.EnteredPast.Points}.on(last)
	}
	return base{Score: e.Entered, Maximum: last.Maximum, Points: e.Points, IsOutgrown: e.IsOutgrown}
}

// withFormer returns h with a note in each entry of what its score is on the scale of the last run.
func (h History) withFormer(last result) History {
	return h.withEach(func(key string, e *entry) {
		if e.Owner != person {
			if e.Score != empty && e.Maximum == last.Maximum {
				e.Former = e.Former.with(last, e.on(last))
			}
			return
		}

		past, entered := &e.EnteredPast, e.enteredBase(last)
		past.Former = past.Former.with(last, entered)
		switch {
		case !h.Rows[key].hidesEntered(*e):
			past.Original = base{}
		case past.Original.Score == empty:
			past.Original = base{Score: entered.Score, Maximum: entered.Maximum}
		}
	})
}

// withReturned returns h after a change of the scale. A person's score that lies under another value is
// then at least what it has been on the new scale. base.on does the same for Muster's scores.
func (h History) withReturned(last, now result) History {
	return h.withEach(func(_ string, e *entry) {
		if now.Maximum != last.Maximum {
			e.EnteredPast.Points = 0
		}

		// withFormer has noted whether the score is hidden. Once it is converted, it may equal the value above it.
		isHidden := e.EnteredPast.Original.Score != empty
		if former, ok := e.EnteredPast.Former.above(e.Entered, now); ok && isHidden {
			e.Entered, e.EnteredPast.Points = former.Score, former.Points
		}
	})
}
