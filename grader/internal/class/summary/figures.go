package summary

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"muster/grader/internal/class/gradebook"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// verdictCount is the number of submissions with one particular verdict.
type verdictCount struct {
	Verdict string
	Words   string
	Count   int
}

// Verdicts counts the submissions by verdict. It omits the verdicts that do not occur, except for
// report.Pass.
func (c *Class) Verdicts() []verdictCount {
	byVerdict := map[string]int{}
	for _, e := range c.Submissions {
		byVerdict[e.Verdict]++
	}

	var counts []verdictCount
	for _, verdict := range []string{report.Pass, report.Fail, report.Broken, report.SetByHand, report.NotGraded} {
		if n := byVerdict[verdict]; n > 0 || verdict == report.Pass {
			counts = append(counts, verdictCount{Verdict: verdict, Words: report.VerdictInSentence(verdict), Count: n})
		}
	}
	return counts
}

// headline returns a sentence that gives the number of submissions with each verdict.
func (c *Class) headline() string {
	var counts []string
	for _, v := range c.Verdicts() {
		counts = append(counts, fmt.Sprintf("%d %s", v.Count, v.Words))
	}
	return fmt.Sprintf("%s: %s.", text.Count(len(c.Submissions), "submission"), strings.Join(counts, ", "))
}

// tenths is the number of histogram columns below the column for full points.
const tenths = 10

// distribution holds the histogram and the median of a class's scores. Class.scoreOf defines the
// score of a submission.
type distribution struct {
	Graded int
	Median float64
	Of     float64

	// inGradebook is true if the scores are the gradebook's cells, including those that were kept.
	inGradebook bool

	// Columns has a column for each tenth of the scale, and a last column for full points.
	Columns [tenths + 1]column
}

// column is a bar of the histogram. It counts the submissions with at least From points, but fewer
// than the next column's From.
type column struct {
	From   float64
	IsFull bool // IsFull marks the column for full points.
	Count  int
	Height int // Height is a percentage of the tallest column's height.
}

// scoreOf returns the score of a submission: its cell, if the class has cells, or
// else its points. ok is false if the submission has no numeric score.
func (c *Class) scoreOf(e Entry) (score float64, ok bool) {
	switch {
	case c.Maximum != 0:
		return gradebook.ParseNumber(e.Cell)
	case e.Score != nil && e.Of > 0:
		return float64(e.Points), true
	}
	return 0, false
}

// Distribution returns the distribution of the scores, or nil if nobody has a score.
func (c *Class) Distribution() *distribution {
	d := &distribution{Of: c.scale(), inGradebook: c.Gradebook != nil}
	var scores []float64
	for _, e := range c.Submissions {
		if score, ok := c.scoreOf(e); ok {
			scores = append(scores, score)
			d.Columns[int(min(max(0, tenths*score/d.Of), tenths))].Count++
		}
	}
	if scores == nil {
		return nil
	}

	slices.Sort(scores)
	d.Graded = len(scores)
	d.Median = hundredths((scores[(d.Graded-1)/2] + scores[d.Graded/2]) / 2)

	highest := 0
	for _, col := range d.Columns {
		highest = max(highest, col.Count)
	}
	for i, col := range d.Columns {
		d.Columns[i].From = hundredths(d.Of * float64(i) / tenths)
		d.Columns[i].IsFull = i == tenths
		d.Columns[i].Height = percent(col.Count, highest)
	}
	return d
}

func (d *distribution) String() string {
	what := text.Count(d.Graded, "graded submission")
	if d.inGradebook {
		what = text.Count(d.Graded, "submission") + " in the gradebook"
	}
	return fmt.Sprintf("The median score of %s is %v of %v points.", what, d.Median, d.Of)
}

func percent(part, whole int) int { return 100 * part / max(1, whole) }

// hundredths rounds a score as the gradebook does.
func hundredths(score float64) float64 { return math.Round(100*score) / 100 }
