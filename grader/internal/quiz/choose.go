package quiz

import (
	"cmp"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// A Question asks how often a line of the student's code runs, or what a variable is after it has run.
type Question struct {
	Place text.Place

	// Variable is "" if the question is how often the line runs.
	Variable string

	// Values has the variable's value after each run of the line. The question is about the run with the number Time,
	// from 1.
	Values []string
	Time   int

	Answer string
}

// maxSteps is how many lines a person can follow in three minutes, in code that they know.
const maxSteps = 70

// A candidate is a question that may be asked.
type candidate struct {
	Question

	// merit is higher for a question that takes more understanding, and is harder to guess.
	merit int
}

// choose returns the two best questions about some facts, in the order of their lines, or nil if there are no two.
func choose(r *rand.Rand, facts []*fact, input group.Request) []Question {
	var all []candidate
	for _, f := range facts {
		all = append(all, f.questions(input)...)
	}
	all = sample(r, len(all), all) // The seed decides among equals.

	var best []Question
	highest := 0
	for i, a := range all {
		for _, b := range all[:i] {
			if merit, ok := pairMerit(a, b); ok && (best == nil || merit > highest) {
				best, highest = []Question{a.Question, b.Question}, merit
			}
		}
	}
	slices.SortFunc(best, func(a, b Question) int { return cmp.Compare(a.Place.Line, b.Place.Line) })
	return best
}

// pairMerit returns the merit of two questions together. It returns false if one would answer the other.
func pairMerit(a, b candidate) (int, bool) {
	const forVariety, forSameStep = 2, -2

	merit, isMixed := a.merit+b.merit, (a.Variable == "") != (b.Variable == "")
	if isMixed {
		merit += forVariety
	}
	if a.Variable != "" && (a.Variable == b.Variable || a.Time == b.Time) { // One answer nearly gives the other.
		merit += forSameStep
	}
	isAlike := a.Answer == b.Answer || a.Place == b.Place && (isMixed || a.Variable == b.Variable)
	return merit, !isAlike
}

// questions returns what can be asked about a fact.
func (f *fact) questions(input group.Request) []candidate {
	if f.variable == "" {
		count := len(f.values)
		if count < 2 || f.steps[0] > maxSteps {
			return nil
		}
		q := Question{Place: f.place, Answer: strconv.Itoa(count)}
		return []candidate{{Question: q, merit: 1 + 2*answerMerit(q.Answer, input)}}
	}

	var all []candidate
	for i, value := range f.values[:min(len(f.values), len(ordinals))] {
		if f.steps[i] <= maxSteps && !f.givesAway(value) && i >= countingRuns(f.values) {
			q := Question{Place: f.place, Variable: f.variable, Values: f.values, Time: i + 1, Answer: value}
			all = append(all, candidate{Question: q, merit: f.valueMerit(i) + answerMerit(value, input)})
		}
	}
	return all
}

var (
	token      = regexp.MustCompile(`\w+`)
	arithmetic = regexp.MustCompile(`[-+*/%]|(?i)\b(divmod|min|max)\(`)
)

// givesAway reports whether a value can be read off the statement, as in "start = 0".
func (f *fact) givesAway(value string) bool {
	return slices.Contains(token.FindAllString(f.code, -1), strings.Trim(value, `"-`))
}

// valueMerit favours a value that is computed, and that differs from the one before it. It does not favour a late run
// of the line, for which a reader must count more than think.
func (f *fact) valueMerit(i int) int {
	const lastEasyToFind = 4

	merit := 0
	if arithmetic.MatchString(f.code) {
		merit += 3
	}
	if 0 < i && i < lastEasyToFind && f.values[i] != f.values[i-1] {
		merit += 2
	}
	return merit
}

// countingRuns returns how many of the first values just count the runs, from 0 or from 1. The words "the third time"
// give such a value away.
func countingRuns(values []string) int {
	n := 0
	for first := range 2 {
		counted := 0
		for counted < len(values) && values[counted] == strconv.Itoa(first+counted) {
			counted++
		}
		n = max(n, counted)
	}
	return n
}

// answerMerit is low for an answer that a student would try first: one up to 2, or a number of the input.
func answerMerit(answer string, input group.Request) int {
	given := []int{len(input.Members), len(input.Topics), len(input.Metadata)}
	for _, t := range input.Topics {
		given = append(given, int(t.Partitions))
	}
	subscriptions := 0
	for _, m := range input.Members {
		subscriptions += len(m.Topics)
	}

	switch n, err := strconv.Atoi(answer); {
	case err != nil:
		return 0 // A text is one of the input's few names.
	case n == 0 || n == 1:
		return -3
	case n == 2 || n == subscriptions || slices.Contains(given, n):
		return 0
	}
	return 2
}
