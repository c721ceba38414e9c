package mistake

import (
	"cmp"
	"slices"

	"muster/grader/internal/explain/evidence"
)

// partly returns the mistakes that explain many of the wrong answers, if no known
// ones explain all: the program makes others as well, or one of them in a way of
// its own. It adds one mistake after the other, and stops when that is of no use.
// It returns no hypothesis if there is none that it is sure of.
func partly(part Part, answers evidence.Cases) []Hypothesis {
	const maxMistakes = 4
	_, answers = split(answers, (*evidence.Case).IsLarge)
	wrong, _ := split(answers, hasWrongResult)
	slices.SortStableFunc(wrong, func(a, b *evidence.Case) int { return cmp.Compare(a.Size(), b.Size()) })
	_, right := split(answers, (*evidence.Case).Wrong)
	var found Hypothesis
	for range maxMistakes {
		next, ok := oneMore(found, part, wrong, right)
		if !ok {
			break
		}
		found = next
	}
	if len(found.IDs) == 0 {
		return nil
	}
	return []Hypothesis{found}
}

// candidate is a hypothesis that explains some of the answers.
type candidate struct {
	Hypothesis
	fit int // how many wrong answers it explains, less a penalty for each right one that it contradicts
}

func compareFit(a, b candidate) int { return cmp.Compare(b.fit, a.fit) }

// oneMore returns the hypothesis with the mistake added that explains most of the
// other wrong answers. It returns false if it is not clear which one that is, or if
// it explains too few of them to be likely.
func oneMore(h Hypothesis, part Part, wrong, right evidence.Cases) (Hypothesis, bool) {
	const sample, finalists, penalty = 60, 8, 50
	_, open := split(wrong, h.Explains)
	var candidates []candidate
	for _, single := range singles(part) {
		if single.variants[0].Accepts != nil { // it fits too much to be sure
			continue
		}
		if both, ok := h.and(single); ok && !h.has(single.IDs[0]) {
			candidates = append(candidates, candidate{both, both.countExplained(spread(open, sample))})
		}
	}
	slices.SortStableFunc(candidates, compareFit)
	candidates = candidates[:min(finalists, len(candidates))]
	for i, c := range candidates {
		candidates[i].fit = c.countExplained(wrong) - penalty*(len(right)-c.countExplained(right))
	}
	slices.SortStableFunc(candidates, compareFit)

	const atLeast, leastPart = 8, 4
	before := len(wrong) - len(open)
	if len(candidates) == 0 || candidates[0].fit-before < max(atLeast, len(open)/leastPart) {
		return h, false
	}
	isTie := len(candidates) > 1 && candidates[0].fit == candidates[1].fit && candidates[0].key() != candidates[1].key()
	return candidates[0].Hypothesis, !isTie
}

func (h Hypothesis) countExplained(cases evidence.Cases) int {
	explained, _ := split(cases, h.Explains)
	return len(explained)
}

// spread returns at most n elements, evenly taken from all.
func spread[T any](all []T, n int) []T {
	if len(all) <= n {
		return all
	}
	out := make([]T, n)
	for i := range out {
		out[i] = all[i*len(all)/n]
	}
	return out
}
