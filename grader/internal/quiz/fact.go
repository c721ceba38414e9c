package quiz

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// A fact is something that a statement has done in all calls so far: it has run so often, or it has given a
// variable these values.
type fact struct {
	statement

	// variable is "" for a fact about how often the statement runs.
	variable string

	// values has the variable's value after each run, or "" for each run if there is no variable.
	values []string

	// steps says for each value how many lines a reader must follow to know it. It is the most of all calls. To know
	// how often a line runs, a reader must follow the whole call.
	steps []int
}

// maxVariable is the length of the longest name for which a question has room.
const maxVariable = 30

// emptyFacts returns a fact without values for each thing that could be asked about the lines of an excerpt.
func (s source) emptyFacts(e *Excerpt) []*fact {
	var facts []*fact
	for _, line := range e.Lines {
		st, ok := s.statementAt(line.Place)
		if !ok {
			continue
		}
		for _, variable := range append([]string{""}, st.variables...) {
			if len(variable) <= maxVariable {
				facts = append(facts, &fact{statement: st, variable: variable})
			}
		}
	}
	return facts
}

// observe adds what one call has done to the fact, and reports whether the fact still holds. The call has taken so many
// steps, and its request had the given names.
func (f *fact) observe(h *history, steps int, names renaming) bool {
	if !h.isClear() || h.isNested && f.variable != "" {
		return false
	}

	values := make([]string, len(h.runs))
	for i, r := range h.runs {
		if values[i] = r.valueOf(f.variable, names); values[i] == "" && f.variable != "" {
			return false
		}
	}
	if f.values == nil {
		f.values, f.steps = values, make([]int, len(values))
	} else if !slices.Equal(values, f.values) {
		return false
	}

	for i, r := range h.runs {
		f.steps[i] = max(f.steps[i], r.steps)
		if f.variable == "" {
			f.steps[i] = max(f.steps[i], steps)
		}
	}
	return true
}

// simpleValue matches a whole number or a short text, and captures either. A large number would more likely come from
// a clock than from the input.
var simpleValue = regexp.MustCompile(`^(?:(-?\d{1,3})|["']([\w-]{1,12})["'])$`)

// valueOf returns a variable's value after the run, as the key shows it, or "" if that is no simpleValue.
func (r run) valueOf(variable string, names renaming) string {
	for _, recorded := range r.values {
		value, isVariable := strings.CutPrefix(recorded, variable+"=")
		switch m := simpleValue.FindStringSubmatch(value); {
		case !isVariable || m == nil:
		case m[1] != "":
			return m[1]
		default:
			return strconv.Quote(names.original(m[2]))
		}
	}
	return ""
}
