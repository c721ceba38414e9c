package mistake

import (
	"reflect"
	"slices"
	"strings"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// hypothesis is a set of mistakes that a program may make at the same time. The zero
// hypothesis is that the program is right.
type hypothesis struct {
	variants []variant       // in the order of the catalogue
	knobs    reference.Knobs // make the reference make all of them
}

// variant is one way of making a mistake.
type variant struct {
	*Mistake
	knobs reference.Knobs
}

// variantsIn returns every variant of every mistake that is made in an op.
func variantsIn(op group.Op) []variant {
	var variants []variant
	for _, m := range Catalogue() {
		if !slices.Contains(m.Ops, op) {
			continue
		}
		for _, knobs := range m.Variants {
			variants = append(variants, variant{Mistake: &m, knobs: knobs})
		}
	}
	return variants
}

func (v variant) alone() hypothesis { return hypothesis{variants: []variant{v}, knobs: v.knobs} }

// singles returns a hypothesis for each variant.
func singles(variants []variant) []hypothesis {
	var all []hypothesis
	for _, v := range variants {
		all = append(all, v.alone())
	}
	return all
}

// pairs returns a hypothesis for every two mistakes that a program can make at once.
func pairs(variants []variant) []hypothesis {
	var all []hypothesis
	for i, first := range variants {
		for _, second := range variants[i+1:] {
			if knobs, ok := merge(first.knobs, second.knobs); ok && first.ID != second.ID {
				all = append(all, hypothesis{variants: []variant{first, second}, knobs: knobs})
			}
		}
	}
	return all
}

// merge returns knobs with the settings of both. It returns false if they set the same
// knob to different values.
func merge(a, b reference.Knobs) (reference.Knobs, bool) {
	merged := reflect.ValueOf(&a).Elem()
	other := reflect.ValueOf(b)
	for i := range other.NumField() {
		switch knob, setting := merged.Field(i), other.Field(i); {
		case setting.IsZero() || knob.Equal(setting):
		case knob.IsZero():
			knob.Set(setting)
		default:
			return a, false
		}
	}
	return a, true
}

// String returns the ids of the mistakes. It is the same for all their variants.
func (h hypothesis) String() string {
	var ids []string
	for _, v := range h.variants {
		ids = append(ids, v.ID)
	}
	return strings.Join(ids, " + ")
}

func (h hypothesis) has(id string) bool {
	return slices.ContainsFunc(h.variants, func(v variant) bool { return v.ID == id })
}

// without returns what is left of one or two mistakes if one of them is fixed.
func (h hypothesis) without(id string) hypothesis {
	for _, v := range h.variants {
		if v.ID != id {
			return v.alone()
		}
	}
	return hypothesis{}
}

// predict returns the answer of a program that makes these mistakes.
func (h hypothesis) predict(q group.Question) group.Answer {
	return reference.Leader{Knobs: h.knobs}.Answer(q)
}

// predicts reports whether the program's answer is exactly the predicted one.
func (h hypothesis) predicts(c *evidence.Case) bool { return group.Same(h.predict(c.Question), c.Got) }

// explains reports whether a program that makes these mistakes, and no others, can give
// the answer that this program gave.
func (h hypothesis) explains(c *evidence.Case) bool {
	if len(h.variants) == 0 {
		return !c.Wrong()
	}
	if isOversized(c.Question, c.Got.Assignment) {
		return false
	}

	predicted := h.predict(c.Question)
	return group.Same(predicted, c.Got) || slices.ContainsFunc(h.variants, func(v variant) bool {
		return v.Accepts != nil && v.Accepts(c, predicted, h.without(v.ID).explains)
	})
}

// isOversized reports whether an assignment has more members, or many more topics, than
// the question. No known mistake does that, and comparing such an answer thousands of
// times would take very long.
func isOversized(q group.Question, a group.Assignment) bool {
	if len(a) > len(q.Members) {
		return true
	}

	const maxEmptyTopics = 128 // a topic without partitions means nothing
	limit := len(q.Topics) + maxEmptyTopics
	for _, m := range q.Members {
		limit += len(m.Topics) + len(m.Metadata)
	}
	for _, owned := range a {
		if len(owned) > limit {
			return true
		}
	}
	return false
}
