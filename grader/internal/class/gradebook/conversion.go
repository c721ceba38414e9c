package gradebook

import (
	"cmp"
	"math"
	"slices"
)

// This file tells the instructor what a new maximum converts, and what it does not. It changes no score.

// UnconvertedScores returns the scores other than 0 that somebody else has entered, if the maximum has changed
// since the last run, and the maximum of that run. It leaves out those that have been converted in the platform.
func (r *Register) UnconvertedScores() (scores []Remark, was float64) {
	if r.Book == nil || r.factor() == 1 {
		return nil, 0
	}

	rows := r.historyOnScale(r.cells()).Rows
	for _, s := range r.students {
		c, row := r.cellOf(s), rows[s.Key]
		if s.HasLeft && len(row.Entries) > 0 { // If the download is merely filtered, the cell is still there.
			c.value = row.Entries[len(row.Entries)-1].Value
		}

		isMusters := slices.ContainsFunc(scoresAmong(slices.Concat(row.Entries, row.Covered)), c.showsEntry)
		isConverted := c.showsConverted(r.History.Rows[s.Key].Entries, r.factor())
		if c.value.isNumber() && c.value != "0" && !isMusters && !isConverted {
			scores = append(scores, s.remark(r.scale.format(c.value)))
		}
	}
	return scores, r.History.Scale.Maximum
}

// converted returns what a new maximum alone makes of the value of e. That is next if next has the same share of
// the maximum, or if only rounding tells the two apart.
func (e entry) converted(r result, next value) value {
	score, isNumber := e.Value.number()
	if !isNumber || e.Maximum == 0 || e.Maximum == r.Maximum {
		return e.Value
	}

	factor := r.Maximum / e.Maximum
	isNext := func(score float64) bool {
		other, _ := next.number()
		roundings := float64(1 + len(r.adjustments))
		return math.Abs(other-score) < roundings*roundingAt(factor)
	}

	switch {
	case e.rescaledBy != 0:
		score /= e.rescaledBy
	case !isNext(score*factor) && e.looksRescaled(factor):
		score /= factor
	}

	kept := score * e.factorTo(r)
	if isNext(score*factor) || isNext(kept) {
		return next
	}
	return plain(round(kept, decimals))
}

// looksRescaled reports whether the value of e is nearer to its base on the new scale than on the old one. The history
// does not say which it is on, if a run is repeated before the import.
func (e entry) looksRescaled(factor float64) bool {
	score, _ := e.Value.number()
	old, _ := e.Score.number()
	between := cmp.Or(old, e.Maximum) * math.Sqrt(factor)
	return (score > between) == (factor > 1)
}
