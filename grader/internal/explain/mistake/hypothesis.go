package mistake

import (
	"reflect"
	"slices"
	"strings"
	"sync"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Hypothesis is a set of mistakes that a program may make at the same time.
// The zero Hypothesis is that the program is right.
type Hypothesis struct {
	IDs      []string        // of the mistakes, in the order of the catalogue
	Knobs    reference.Knobs // make the reference leader make all of them
	variants []variant       // the same, one by one
}

// variant is one way of making a mistake.
type variant struct {
	*Mistake
	knobs reference.Knobs
}

// key returns the same text for hypotheses that only differ in variants.
func (h Hypothesis) key() string { return strings.Join(h.IDs, " + ") }

func (h Hypothesis) has(id string) bool { return slices.Contains(h.IDs, id) }

// and returns the hypothesis that the mistakes of both are made. It returns
// false if no program can make all of them.
func (h Hypothesis) and(other Hypothesis) (Hypothesis, bool) {
	knobs, ok := merge(h.Knobs, other.Knobs)
	return Hypothesis{slices.Concat(h.IDs, other.IDs), knobs, slices.Concat(h.variants, other.variants)}, ok
}

// merge returns knobs with the settings of both. It returns false if both set
// the same knob to different values.
func merge(a, b reference.Knobs) (reference.Knobs, bool) {
	merged, other := reflect.ValueOf(&a).Elem(), reflect.ValueOf(b)
	for i := range other.NumField() {
		knob, setting := merged.Field(i), other.Field(i)
		switch {
		case setting.IsZero() || knob.Equal(setting):
		case knob.IsZero():
			knob.Set(setting)
		default:
			return a, false
		}
	}
	return a, true
}

// without returns the hypothesis that all of the mistakes but one are made.
func (h Hypothesis) without(id string) Hypothesis {
	var rest Hypothesis
	for _, v := range h.variants {
		if v.ID != id {
			rest, _ = rest.and(single(v)) // they are compatible, since h has them all
		}
	}
	return rest
}

func single(v variant) Hypothesis { return Hypothesis{[]string{v.ID}, v.knobs, []variant{v}} }

// singles returns a hypothesis for every variant of every mistake in some parts.
func singles(parts ...Part) []Hypothesis {
	var out []Hypothesis
	for _, m := range Catalogue() {
		if slices.ContainsFunc(parts, m.isMadeIn) {
			for _, knobs := range m.Variants {
				out = append(out, single(variant{&m, knobs}))
			}
		}
	}
	return out
}

// Pairs returns a hypothesis for every two mistakes in a part that a program
// can make at the same time. The caller must not change it.
func Pairs(part Part) []Hypothesis {
	pairs, ok := allPairs.Load(part)
	if !ok {
		pairs, _ = allPairs.LoadOrStore(part, pairsOf(singles(part)))
	}
	return pairs.([]Hypothesis)
}

// allPairs has what Pairs has returned, by Part: it takes long to make.
var allPairs sync.Map

func pairsOf(singles []Hypothesis) []Hypothesis {
	var out []Hypothesis
	for i, first := range singles {
		for _, second := range singles[i+1:] {
			if pair, ok := first.and(second); ok && first.key() != second.key() {
				out = append(out, pair)
			}
		}
	}
	return out
}

// Explains reports whether a program that makes these mistakes, and no others,
// can give the answer that this program gave.
func (h Hypothesis) Explains(e *evidence.Case) bool {
	if len(h.IDs) == 0 {
		return !e.Wrong()
	}
	if isOversized(e.Question, e.Got.Assignment) {
		return false
	}
	predicted := h.predict(e.Question)
	if group.Same(predicted, e.Got) {
		return true
	}
	return slices.ContainsFunc(h.variants, func(v variant) bool {
		return v.Accepts != nil && v.Accepts(e, predicted, func(e *evidence.Case) bool { return h.without(v.ID).Explains(e) })
	})
}

// predict returns the answer of a program that makes these mistakes.
func (h Hypothesis) predict(q group.Question) group.Answer {
	return reference.Leader{Knobs: h.Knobs}.Answer(q)
}

// isOversized reports whether an assignment has more members, or assigns more
// topics, than the question has. No known mistake does that, and comparing
// such an answer could take very long.
func isOversized(q group.Question, a group.Assignment) bool {
	const mostEmpty = 128 // topics without partitions, which mean nothing
	if len(a) > len(q.Members) {
		return true
	}
	topics := len(q.Topics)
	for _, m := range q.Members {
		topics += len(m.Topics) + len(m.Metadata)
	}
	for _, owned := range a {
		if len(owned) > topics+mostEmpty {
			return true
		}
		assigned := 0
		for _, partitions := range owned {
			assigned += min(len(partitions), 1)
		}
		if assigned > topics {
			return true
		}
	}
	return false
}
