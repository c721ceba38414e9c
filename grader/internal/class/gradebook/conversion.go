package gradebook

import (
	"math"
	"slices"
)

// This file tells the instructor what a new maximum converts, and what it does not. It changes no score.

// UnconvertedAmounts returns the lines of the adjustments whose points were meant for another scale, and the maximum
// of that scale. Those of students who have left are among them, since the next download may have their rows.
func (r *Register) UnconvertedAmounts() (lines []int, was float64) {
	past := r.History.Adjustments
	if past.Maximum == 0 || past.Maximum == r.scale.Maximum {
		return nil, 0
	}

	for _, a := range r.adjustments {
		isOld := past.Rows == nil || slices.Contains(past.Rows, a.key())
		if isOld && a.amount != 0 && !a.isPercent {
			lines = append(lines, a.line)
		}
	}
	return lines, past.Maximum
}

// UnconvertedScores returns the scores other than 0 that somebody else has entered, if the maximum has changed
// since the last run, and the maximum of that run. It leaves out those that have been converted in the platform.
func (r *Register) UnconvertedScores() (scores []Remark, was float64) {
	if r.Book == nil || r.factor() == 1 {
		return nil, 0
	}

	before, now := r.History.Rows, r.historyOnScale(r.cells()).Rows
	for _, s := range r.students {
		c, row := r.cellOf(s), now[s.Key]
		when := ""
		if s.HasLeft && len(row.Entries) > 0 { // If the download is merely filtered, the cell is still there.
			c.value, when = row.Entries[len(row.Entries)-1].Value, " in an earlier download"
		}

		isMusters := slices.ContainsFunc(row.given(slices.Concat(row.Entries, row.Covered)), c.showsEntry)
		isConverted := c.showsConverted(before[s.Key].Entries, r.factor())
		if c.value.isNumber() && c.value != "0" && !isMusters && !isConverted {
			scores = append(scores, s.remark(r.scale.format(c.value)+when))
		}
	}
	return scores, r.History.Scale.Maximum
}

// conversion returns what a new maximum alone makes of the value of e, so that a change to next can be compared with
// it. That is next itself if it has the same share of the maximum, or differs only by rounding.
//
// If the scale of the value is not known, next counts as a conversion unless it is higher or lower on both scales.
func (e entry) conversion(r result, next value) value {
	score, isNumber := e.Value.number()
	if !isNumber || e.Maximum == 0 || e.Maximum == r.Maximum {
		return e.Value
	}

	// The program's score is rounded, and so is the result of each adjustment.
	factor := r.Maximum / e.Maximum
	tolerance := float64(1+len(r.adjustments)) * roundingAt(factor)
	wanted, _ := next.number()

	maximum, isKnown := e.maximumOfValue(r)
	if !isKnown {
		if wanted < min(score, score*factor)-tolerance || wanted > max(score, score*factor)+tolerance {
			return e.Value
		}
		return next
	}

	share := score / maximum
	kept := share * e.Maximum * e.factorTo(r)
	if math.Abs(wanted-share*r.Maximum) < tolerance || math.Abs(wanted-kept) < tolerance {
		return next
	}
	return plain(round(kept, decimals))
}

// maximumOfValue returns the maximum for which the value of e stands: that of its base, or that of the result if
// the platform has rescaled it. The run that finds the new maximum knows which. A later one expects rescaling only
// of Moodle, which takes no score above its maximum.
func (e entry) maximumOfValue(r result) (maximum float64, isKnown bool) {
	switch {
	case e.valueMaximum != 0:
		return e.valueMaximum, true
	case !r.mayRescale(), e.Value == e.Score, plain(r.Maximum).isBelow(e.Value):
		return e.Maximum, true
	case e.Value == e.Score.times(r.Maximum/e.Maximum, e.Value), plain(e.Maximum).isBelow(e.Value):
		return r.Maximum, true
	}
	return 0, false
}
