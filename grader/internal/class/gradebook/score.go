package gradebook

import (
	"cmp"
	"fmt"
	"math"
	"strconv"
	"strings"
)

// Grade is the result of an upload. Of is 0 if it was not graded.
type Grade struct {
	Points, Of int

	// Comment is the feedback for the student. It does not mention the points.
	Comment string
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

// decimals is the number of decimal places in a score.
const decimals = 2

func round(score float64, places int) float64 {
	unit := math.Pow10(places)
	return math.Round(unit*score) / unit
}

// plain returns a score with a decimal point, and without zeros at its end.
func plain(score float64) string { return strconv.FormatFloat(score, 'f', -1, 64) }

func (s Scale) format(score float64) string {
	return strings.Replace(plain(score), ".", cmp.Or(s.DecimalMark, "."), 1)
}

func (s Scale) inPoints(score float64) string {
	return fmt.Sprintf("%s of %s points", s.format(score), s.format(s.Maximum))
}

// A result is what a student is to get: what the program earns, after the student's adjustments.
type result struct {
	// score is valid only if hasScore is true.
	score    float64
	hasScore bool

	isWithheld bool

	// steps has a sentence for what the program earns, for each adjustment, and for the result. It is nil
	// if there is no adjustment.
	steps []string
}

// isDue reports whether there is a score for the gradebook.
func (r result) isDue() bool { return r.hasScore && !r.isWithheld }

// resultOf applies adjustments to the grade of a program, in their order.
func (s Scale) resultOf(g Grade, adjustments []Adjustment) result {
	var r result
	earned := "No program was graded."
	if g.Of > 0 {
		unit := math.Pow10(decimals)
		r.score, r.hasScore = math.Round(unit*s.Maximum*float64(g.Points)/float64(g.Of))/unit, true
		earned = "The program earns " + s.inPoints(r.score) + "."
	}
	if len(adjustments) == 0 {
		return r
	}

	r.steps = []string{earned}
	for _, a := range adjustments {
		step := s.apply(a, &r)
		if a.reason != "" {
			step += " Reason: " + a.reason
		}
		if !strings.HasSuffix(step, ".") {
			step += "."
		}
		r.steps = append(r.steps, step)
	}

	if s.IsCapped && r.score > s.Maximum {
		r.score = s.Maximum
		r.steps = append(r.steps, "The gradebook takes no score above its maximum.")
	}
	switch {
	case r.isWithheld:
		r.steps = append(r.steps, "The result is withheld.")
	case r.hasScore:
		r.steps = append(r.steps, "The result is "+s.inPoints(r.score)+".")
	default:
		r.steps = append(r.steps, "There is no score.")
	}
	return r
}

// apply changes r, and returns a sentence that says how.
func (s Scale) apply(a Adjustment, r *result) string {
	points, amount := a.amount, s.format(a.amount)
	if a.isPercent {
		points, amount = r.score*a.amount/100, amount+"%"
	}

	var words string
	score := r.score
	switch a.action {
	case withhold:
		r.isWithheld = true
		return "Withheld."
	case add:
		words, score = "Plus "+amount, score+points
	case deduct:
		words, score = "Minus "+amount, score-points
	case set:
		words, score = "Set to "+amount, points
	}

	if a.action == set && !a.isPercent {
		r.score, r.hasScore = round(score, decimals), true
		return words + "."
	}
	if !r.hasScore {
		return words + ", once there is a score."
	}
	r.score = max(0, round(score, decimals))
	return words + ", which makes " + s.format(r.score) + "."
}

// isIn reports whether the text of a cell is the score of r.
func (r result) isIn(cell string) bool {
	number, ok := ParseNumber(cell)
	return ok && r.isDue() && number == r.score
}

// scoreInWords returns a sentence that tells a student the score in their cell. If that score is not
// their result, a second sentence says that the instructor has set or kept it.
func (s Scale) scoreInWords(cell string, r result) string {
	number, ok := ParseNumber(cell)
	if !ok {
		return fmt.Sprintf("Your score is %q.", cell)
	}

	words := "Your score is " + s.inPoints(number) + "."
	if !r.isIn(cell) {
		words += " Your instructor has set or kept it."
	}
	return words
}
