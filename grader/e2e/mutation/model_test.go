//go:build nightly

package mutation

import (
	"reflect"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// model is a program that makes some known mistakes, each in one way.
type model struct {
	mistakes []mistake.Mistake
	variants []reference.Knobs
	leader   reference.Leader
}

// and returns the model that also makes m, in the given way.
func (m model) and(more mistake.Mistake, variant reference.Knobs) model {
	all := reflect.ValueOf(&m.leader.Knobs).Elem()
	for i := range all.NumField() {
		if knob := reflect.ValueOf(variant).Field(i); !knob.IsZero() {
			all.Field(i).Set(knob)
		}
	}

	m.mistakes = append(slices.Clip(m.mistakes), more)
	m.variants = append(slices.Clip(m.variants), variant)
	return m
}

// without returns the model that does not make the mistake at index i.
func (m model) without(i int) model {
	var rest model
	for j := range m.mistakes {
		if j != i {
			rest = rest.and(m.mistakes[j], m.variants[j])
		}
	}
	return rest
}

// variantsOf returns the known ways to make a mistake, or one of its family.
func variantsOf(id string) []reference.Knobs {
	var variants []reference.Knobs
	for _, m := range mistake.Catalogue() {
		if id != "" && (m.ID == id || m.Family == id) {
			variants = append(variants, m.Variants...)
		}
	}
	return variants
}

// withEach returns a model for each way in which the mistake with an id can be made
// as well.
func (m model) withEach(id string) []model {
	row, _ := mistake.ByID(id)
	var all []model
	for _, variant := range variantsOf(id) {
		all = append(all, m.and(row, variant))
	}
	return all
}

// explains reports whether a program with these mistakes can answer as this one
// did.
func (m model) explains(e *counterexample.Case) bool {
	predicted := m.leader.Answer(e.Request)
	if group.Same(predicted, e.Got) {
		return true
	}

	for i, row := range m.mistakes {
		// A row accepts an answer as if it were the program's only mistake.
		rest := *e
		rest.Expected = m.without(i).leader.Answer(e.Request)
		if row.Accepts != nil && (row.Accepts(e, predicted) || row.Accepts(&rest, predicted)) {
			return true
		}
	}
	return false
}

// fit says how well a model fits the answers of a program.
type fit struct {
	model
	explained counterexample.Cases // wrong answers that it explains
	others    counterexample.Cases // wrong answers that it does not explain
	accused   counterexample.Cases // correct answers that would be wrong
}

// differences says how far the model is from the program. The report says that there
// is more wrong than the names explain, but never that correct answers are wrong.
func (f fit) differences() int {
	const accusationWeight = 50
	return len(f.others) + accusationWeight*len(f.accused)
}

// bestFit returns the model of mistakes that fits the answers best. It tries all
// ways to make the last two, and keeps what fits best for those before.
func bestFit(ids []string, answers counterexample.Cases) fit {
	all := []model{{}}
	if n := len(ids); n > 2 {
		all = []model{bestFit(ids[:n-2], answers).model}
		ids = ids[n-2:]
	}

	for _, id := range ids {
		var more []model
		for _, m := range all {
			more = append(more, m.withEach(id)...)
		}
		all = more
	}

	best := fit{accused: answers}
	for _, m := range all {
		if f := m.fit(answers, best.differences()); f.differences() < best.differences() {
			best = f
		}
	}
	return best
}

// fit compares the model with the answers, until there are too many differences.
func (m model) fit(answers counterexample.Cases, tooMany int) fit {
	f := fit{model: m}
	for _, e := range answers {
		if f.differences() >= tooMany {
			break
		}

		switch explains := m.explains(e); {
		case explains && e.Wrong():
			f.explained = append(f.explained, e)
		case e.Wrong():
			f.others = append(f.others, e)
		case !explains:
			f.accused = append(f.accused, e)
		}
	}
	return f
}

// shows reports whether an answer that is neither an error nor a crash is wrong
// because of the mistake at index i.
func (f fit) shows(i int) bool {
	rest := f.without(i)
	return slices.ContainsFunc(f.explained, func(e *counterexample.Case) bool {
		return (e.Got.Subscription != nil || e.Got.Assignment != nil) && !rest.explains(e)
	})
}
