package gradebook

import (
	"cmp"
	"maps"
	"math"
	"slices"
)

// An instructor may change an assignment's maximum during a term. Two things then change their scale, each in
// its own way. A base knows the scale on which it was earned, and is converted whenever it is used. The values
// of the cells are converted once, and only if the platform has done that too, as Moodle offers to. If it has not,
// a person's score that lies under a set is converted like a base, since nobody else can reach it there.

// A base is a program's score, to which the adjustments are applied.
type base struct {
	Score value `json:"base,omitempty"`

	// Maximum is what the assignment was worth when the score was earned, and Points what the course was.
	// Either is 0 if it is not known.
	Maximum float64 `json:"maximum,omitempty"`
	Points  int     `json:"points,omitempty"`

	// IsOutgrown is true if the course has grown since, while the maximum has stayed.
	IsOutgrown bool `json:"outgrown,omitempty"`

	// Former has the bases that the score has had on other maximums and courses.
	Former formerBases `json:"former,omitempty"`
}

// on returns b on the scale of a result. If it has been there before, it is at least what it was then.
func (b base) on(r result) base {
	next := b
	if b.Maximum == r.Maximum {
		next.IsOutgrown = b.growthTo(r) > 1
	} else {
		next = base{Score: b.Score.times(b.factorTo(r), r.program), Maximum: r.Maximum, Points: r.points}
	}

	if former, ok := b.Former.above(next.Score, r); ok {
		next = former
	}
	next.Former = b.Former
	return next
}

// factorTo returns the factor that converts b to the maximum of a result. The score keeps its share of the maximum:
// 20 of 20 becomes 100 of 100. But if the course has grown along with the maximum, nobody has earned the new points
// yet, and the score keeps its own: 80 of 100 becomes 80 of 109. A maximum that grows later counts only if it
// catches up with the course. Any other is merely a new unit.
func (b base) factorTo(r result) float64 {
	// nearly allows for a round maximum, such as 22 in place of 21.8.
	const nearly = 1.05

	factor, growth := r.Maximum/cmp.Or(b.Maximum, r.Maximum), b.growthTo(r)
	if factor > 1 && growth > 1 && (!b.IsOutgrown || factor < nearly*growth) {
		return max(1, factor/growth)
	}
	return factor
}

// growthTo returns the factor by which the course has grown since b was earned.
func (b base) growthTo(r result) float64 {
	return float64(r.points) / float64(cmp.Or(b.Points, r.points, 1))
}

// lowestBase returns the lowest base of some entries, on the scale of a result. An empty one is the lowest.
func lowestBase(r result, entries ...entry) base {
	rank := func(e entry) float64 {
		if score, ok := e.on(r).Score.number(); ok {
			return score
		}
		return -1
	}
	return slices.MinFunc(entries, func(a, b entry) int { return cmp.Compare(rank(a), rank(b)) }).base
}

// times returns a score on another scale. Both scales round, so it returns expected if only that rounding tells
// the two apart: 6.67 of 20 may well be 33.33 of 100.
func (v value) times(factor float64, expected value) value {
	score, isNumber := v.number()
	if !isNumber {
		return v
	}

	if other, ok := expected.number(); ok && math.Abs(other-score*factor) < roundingAt(factor) {
		return expected
	}
	return plain(round(score*factor, decimals))
}

// roundingAt returns the most that a score changes by being rounded both before and after it is multiplied.
func roundingAt(factor float64) float64 { return (factor + 1) * math.Pow10(-decimals) / 2 }

// historyOnScale returns the History as it is on the scale of this run. cells is keyed by Student.Key.
func (r *Register) historyOnScale(cells map[string]shownCell) History {
	last := result{Scale: r.History.Scale, points: r.History.Points}
	now := result{Scale: r.scale, points: r.Points}
	if last.scaleKey() == now.scaleKey() {
		return r.History
	}

	h := r.History.withFormer(last)
	switch factor := r.factor(); {
	case factor == 1:
	case h.isRescaled(factor, cells):
		h = h.rescaled(factor, cells)
	default:
		h = h.withEnteredOn(last, now, cells)
	}
	return h.withReturned(last, now)
}

// factor returns the ratio of the gradebook's maximum to that of the last run. It is 1 in a first run.
func (r *Register) factor() float64 {
	return r.scale.Maximum / cmp.Or(r.History.Scale.Maximum, r.scale.Maximum)
}

// withEnteredOn returns h after a new maximum that has left Muster's scores as they were. What a person has entered
// is converted to the new scale if it lies under another value. If it has been converted in its cell, it is
// still the same score, which a set that is not imported yet replaces.
func (h History) withEnteredOn(last, now result, cells map[string]shownCell) History {
	return h.withEach(func(key string, e *entry) {
		c := cells[key]
		converted := e.Value.times(now.Maximum/last.Maximum, c.value)
		switch {
		case e.Owner != person:
		case h.Rows[key].hidesEntered(*e):
			e.Entered, e.Points, e.IsOutgrown = e.enteredBase(last).on(now).Score, now.points, false
		case c.shows(converted):
			e.Value, e.Entered = converted, converted
		}
		e.valueMaximum = e.Maximum
	})
}

// rescaled returns h after the platform has multiplied its scores by a factor.
func (h History) rescaled(factor float64, cells map[string]shownCell) History {
	rescale := func(key string, v value) value { return v.times(factor, cells[key].value) }
	h.Rows, h.Files = maps.Clone(h.Rows), slices.Clone(h.Files)
	for key, row := range h.Rows {
		row.Last = rescale(key, row.Last)
		h.Rows[key] = row.withEach(func(e *entry) {
			e.Value, e.Entered = rescale(key, e.Value), rescale(key, e.Entered)
			e.valueMaximum = factor * h.Scale.Maximum
		})
	}
	for i, file := range h.Files {
		h.Files[i] = newScores{}
		for key, score := range file {
			h.Files[i][key] = rescale(key, score)
		}
	}
	return h
}

// isRescaled reports whether the platform has multiplied its scores by a factor. It does so with all or none, so
// the majority decides. A cell that fits only the other case is a person's.
//
// Only Muster's scores count, since an instructor converts their own by hand. But a filtered download may have
// none of them. So the others break a tie in Moodle, which is known to rescale.
func (h History) isRescaled(factor float64, cells map[string]shownCell) bool {
	own, all := 0, 0
	for key, c := range cells {
		row := h.Rows[key]
		own += c.vote(row.given(row.Entries), factor)
		all += c.vote(row.Entries, factor)
	}
	return own > 0 || own == 0 && h.Scale.mayRescale() && all > 0
}

// vote returns 1 if the cell shows one of the entries multiplied by a factor, and -1 if it shows one as it is. It
// returns 0 for both or neither.
func (c shownCell) vote(entries []entry, factor float64) int {
	vote := 0
	if c.showsConverted(entries, factor) {
		vote++
	}
	if slices.ContainsFunc(entries, c.showsEntry) {
		vote--
	}
	return vote
}

// showsConverted reports whether the cell shows the value of one of the entries, multiplied by a factor.
func (c shownCell) showsConverted(entries []entry, factor float64) bool {
	return slices.ContainsFunc(entries, func(e entry) bool { return c.shows(e.Value.times(factor, c.value)) })
}

// rewritten returns s with the amounts that the instructor has converted by a factor, so that they are no new sets.
func (s sets) rewritten(factor float64, inForce sets) sets {
	next := slices.Clone(s)
	for i, old := range s {
		isSameShare := func(amount float64) bool { return plain(old).times(factor, plain(amount)) == plain(amount) }
		if j := slices.IndexFunc(inForce, isSameShare); j >= 0 && factor != 1 && !slices.Contains(inForce, old) {
			next[i] = inForce[j]
		}
	}
	return next
}
