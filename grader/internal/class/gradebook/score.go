package gradebook

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Grade is the result of an upload. Of is 0 if it was not graded.
type Grade struct {
	Points, Of int

	// HasProgram is true if the upload has a program, whether or not that could be graded.
	HasProgram bool

	// Comment is the feedback for the student. It does not mention the points.
	Comment string
}

// A value is what a cell for a score holds, in a form that is the same after a platform has imported and
// exported it. It is empty, or a number with a decimal point and without zeros at its end, or any other text.
type value string

const empty value = ""

// valueOf returns the value of a cell's text. Moodle's gradebook writes "-" in an empty cell, and
// Blackboard's "Needs Grading".
func valueOf(text string) value {
	if number, ok := ParseNumber(text); ok {
		return plain(number)
	}
	if text == "-" || strings.EqualFold(text, "Needs Grading") {
		return empty
	}
	return value(text)
}

func plain(score float64) value { return value(strconv.FormatFloat(score, 'f', -1, 64)) }

func (v value) number() (score float64, ok bool) { return ParseNumber(string(v)) }

func (v value) isNumber() bool {
	_, ok := v.number()
	return ok
}

// isBelow reports whether both values are numbers, and v is the smaller one.
func (v value) isBelow(other value) bool {
	a, isNumber := v.number()
	b, isAlsoNumber := other.number()
	return isNumber && isAlsoNumber && a < b
}

func (v value) isAboveZero() bool { return plain(0).isBelow(v) }

// decimals is the number of decimal places in a score.
const decimals = 2

func round(score float64, places int) float64 {
	unit := math.Pow10(places)
	return math.Round(unit*score) / unit
}

// A Scale converts the points of a course to the scores of students, and writes those.
type Scale struct {
	// Maximum is how many points the assignment is worth.
	Maximum float64 `json:"maximum"`

	// DecimalMark is "." or ",". If it is empty, a point is used.
	DecimalMark string `json:"decimalMark"`

	// IsCapped is true if no score can be above Maximum. Moodle skips such a score in an import.
	IsCapped bool `json:"capped"`
}

// mayRescale reports whether the platform is known to offer converting all scores to a new maximum. That is
// Moodle, the only one whose scale is capped. Others can rescale too, such as Sakai, but a plain file does
// not name its platform.
func (s Scale) mayRescale() bool { return s.IsCapped }

// earned returns the score of a program, which is empty if it was not graded.
func (s Scale) earned(g Grade) value {
	if g.Of == 0 {
		return empty
	}
	unit := math.Pow10(decimals)
	return plain(math.Round(unit*s.Maximum*float64(g.Points)/float64(g.Of)) / unit)
}

func (s Scale) format(v value) string {
	if !v.isNumber() {
		return string(v)
	}
	return strings.Replace(string(v), ".", cmp.Or(s.DecimalMark, "."), 1)
}

func (s Scale) inPoints(v value) string {
	return fmt.Sprintf("%s of %s points", s.format(v), s.format(plain(s.Maximum)))
}

// DescribeCell says what the gradebook has for a student after the last run's import, as in "Ann Lee (7) has 15 of
// 20 points". It returns "" if that run has not seen the student's row. The result is safe to print.
func (s Scale) DescribeCell(student *Student) string {
	switch score := valueOf(student.Cell); {
	case student.Key == "" || student.HasLeft:
		return ""
	case score == empty:
		return student.shownName() + " has no score"
	case !score.isNumber():
		return fmt.Sprintf("%s has %q", student.shownName(), score)
	default:
		return student.shownName() + " has " + s.inPoints(score)
	}
}

// A result is what one student's program earns, with the student's adjustments.
type result struct {
	Scale
	program     value
	adjustments []Adjustment

	// points is what the course is worth.
	points int

	// isOverruled is true if the cell would not take a score, so that the steps of adjust must promise none.
	isOverruled bool
}

// has reports whether an adjustment has one of the verbs.
func (r result) has(verbs ...verb) bool {
	return slices.ContainsFunc(r.adjustments, func(a Adjustment) bool { return slices.Contains(verbs, a.verb) })
}

// hasScore reports whether the program or an adjustment gives a score. One that is merely kept does not count.
func (r result) hasScore() bool { return r.program != empty || r.has(set) }

// sets returns the adjustments that set the score.
func (r result) sets() sets {
	var amounts sets
	for _, a := range r.adjustments {
		if a.verb == set {
			amounts = append(amounts, a.amount)
		}
	}
	return amounts
}

// adjust applies the adjustments to a score, in their order. It also returns a sentence for each step.
func (r result) adjust(base value) (score value, steps []string) {
	score = base
	for _, a := range r.adjustments {
		var step string
		score, step = r.apply(a, score)
		steps = append(steps, step+a.reasonInWords())
	}

	if limit := plain(r.Maximum); r.IsCapped && limit.isBelow(score) {
		return limit, append(steps, "The gradebook takes no score above its maximum.")
	}
	return score, steps
}

// apply returns a score after one adjustment, and a sentence that says how it has changed.
func (r result) apply(a Adjustment, before value) (value, string) {
	score, hasScore := before.number()
	points, amount := a.amount, r.format(plain(a.amount))
	if a.isPercent {
		points, amount = score*a.amount/100, amount+"%"
	}

	var words string
	switch a.verb {
	case withhold:
		return before, "Withheld."
	case set:
		return plain(round(points, decimals)), "Set to " + amount + "."
	case add:
		words, score = "Plus "+amount, score+points
	case deduct:
		words, score = "Minus "+amount, score-points
	}

	switch {
	case !hasScore && r.isOverruled:
		return empty, words + "."
	case !hasScore:
		return empty, words + ", once a program is graded."
	}
	after := plain(max(0, round(score, decimals)))
	return after, words + ", which makes " + r.format(after) + "."
}
