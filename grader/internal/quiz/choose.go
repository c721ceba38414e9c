package quiz

import (
	"cmp"
	"math/rand/v2"
	"regexp"
	"slices"

	"muster/grader/internal/text"
)

// A Question asks what a variable is after a line of the student's code has run.
type Question struct {
	Place    text.Place
	Variable string

	// Values has the variable's value after each run of the line. The question is about the run with the number Time,
	// from 1.
	Values []int
	Time   int

	// merit is higher for a question that takes more understanding.
	merit int
}

// Answer returns the value that the question asks for.
func (q Question) Answer() int { return q.Values[q.Time-1] }

// maxSteps is how many lines a person can follow in three minutes, in code that they know.
const maxSteps = 70

// choose returns the two best questions about some facts, in the order of their lines, or nil if there are no two.
// Neither has one of the known answers.
func choose(r *rand.Rand, facts []*fact, known []int) []Question {
	var all []Question
	for _, f := range facts {
		all = append(all, f.questions(known)...)
	}
	all = sample(r, len(all), all) // The seed decides among equals.

	var best []Question
	highest := 0
	for i, a := range all {
		for _, b := range all[:i] {
			if merit := pairMerit(a, b); a.Answer() != b.Answer() && (best == nil || merit > highest) {
				best, highest = []Question{a, b}, merit
			}
		}
	}
	slices.SortFunc(best, func(a, b Question) int { return cmp.Or(a.Place.Line-b.Place.Line, a.Time-b.Time) })
	return best
}

// pairMerit returns the merit of two questions together. It is lower if one answer nearly gives the other.
func pairMerit(a, b Question) int {
	merit := a.merit + b.merit
	if a.Variable == b.Variable || a.Time == b.Time {
		merit -= 2
	}
	if a.Answer() == b.Answer()+1 || b.Answer() == a.Answer()+1 {
		merit -= 3
	}
	return merit
}

// questions returns what can be asked about a fact. An answer must change with the sizes in the input. Otherwise it
// is the same on many sheets, as a constant is, or the third value of a counter.
func (f *fact) questions(known []int) []Question {
	var all []Question
	for i, value := range f.values[:min(len(f.values), len(f.inLarger), len(ordinals))] {
		if f.steps[i] <= maxSteps && value != f.inLarger[i] && !slices.Contains(known, value) {
			q := Question{Place: f.Place, Variable: f.variable, Values: f.values, Time: i + 1, merit: f.valueMerit(i)}
			all = append(all, q)
		}
	}
	return all
}

var arithmetic = regexp.MustCompile(`[-+*/%]|(?i)\b(divmod|min|max)\(`)

// valueMerit favours a value that is computed, and that differs from the one before it. It does not favour a late run
// of the line, for which a reader must count more than think.
func (f *fact) valueMerit(i int) int {
	const lastEasyToFind = 4

	merit := 0
	if arithmetic.MatchString(f.Code) {
		merit += 3
	}
	if 0 < i && i < lastEasyToFind && f.values[i] != f.values[i-1] {
		merit += 2
	}
	return merit
}
