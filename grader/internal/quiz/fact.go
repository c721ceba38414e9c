package quiz

import (
	"slices"
	"strconv"
	"strings"
)

// A fact is what a line has done in all calls so far: it has given a variable these values.
type fact struct {
	Line
	variable string

	// values has the variable's value after each run. inLarger has those for a larger input.
	values, inLarger []int

	// steps says for each value how many lines a reader must follow to know it. It is the most of all calls.
	steps []int
}

// maxVariable is the length of the longest name for which a question has room.
const maxVariable = 30

// emptyFacts returns a fact without values for each thing that could be asked about the lines of an excerpt.
func (s source) emptyFacts(e *Excerpt) []*fact {
	var facts []*fact
	for _, line := range e.Lines {
		for _, variable := range s.variablesAt(line.Place) {
			if len(variable) <= maxVariable {
				facts = append(facts, &fact{Line: line, variable: variable})
			}
		}
	}
	return facts
}

// observe adds what one call has done to the fact, and reports whether the fact still holds.
func (f *fact) observe(h *history) bool {
	values := h.valuesOf(f.variable)
	if f.values == nil {
		f.values, f.steps = values, make([]int, len(values))
	}
	if values == nil || !slices.Equal(values, f.values) {
		return false
	}

	for i, r := range h.runs {
		f.steps[i] = max(f.steps[i], r.steps)
	}
	return true
}

// valuesOf returns a variable's value after each run. It returns nil unless the runs are clear, and all values are
// small whole numbers. A large one would more likely come from a clock than from the input.
func (h *history) valuesOf(variable string) []int {
	const largest = 999

	if !h.isClear() {
		return nil
	}

	var values []int
	for _, r := range h.runs {
		i := slices.IndexFunc(r.values, func(recorded string) bool { return strings.HasPrefix(recorded, variable+"=") })
		if i < 0 {
			return nil
		}
		value, err := strconv.Atoi(strings.TrimPrefix(r.values[i], variable+"="))
		if err != nil || value < -largest || largest < value {
			return nil
		}
		values = append(values, value)
	}
	return values
}
