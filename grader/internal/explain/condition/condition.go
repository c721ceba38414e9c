// Package condition says what is wrong with the answers of a program, and when,
// without knowing the mistake:
//
//	You refuse valid bytes, exactly when the user data is null.
//
// An answer is about several things that a program has to get right, such as
// the topics of a group. Each of them has facts ("the user data is null"), and
// symptoms if it is wrong ("you refuse valid bytes"). The files observe_*.go list
// them. Then package condition looks for the facts that are true wherever a
// symptom occurs, and nowhere else (claim.go).
package condition

import (
	"slices"

	"muster/grader/internal/explain/evidence"
)

// Condition describes wrong answers.
type Condition struct {
	Says     string         // one or two short sentences for the student
	Exactly  bool           // whether the answers are wrong in this way in the cases that it names, and in no others
	Explains int            // how many of the wrong answers it describes
	Smallest *evidence.Case // the smallest of them

	claim claim
}

// SaysWhen reports whether c names the cases in which the answers are wrong.
func (c Condition) SaysWhen() bool { return c.claim.facts != 0 }

// Describes reports whether a wrong answer is one of those that c speaks of.
func (c Condition) Describes(e *evidence.Case) bool {
	return !e.IsLarge() && c.claim.describes(answer{e, observe(e)})
}

// Contradicts reports whether evidence shows that what c says is false.
func (c Condition) Contradicts(e *evidence.Case) bool {
	return slices.ContainsFunc(observe(e), func(o *observation) bool { return c.claim.isRefutedBy(o.pattern) })
}

// fewest is how many wrong answers there must be to say anything about them.
const fewest = 5

// Find describes the wrong answers to one op, the most useful description
// first. What it says is true of the rest of the evidence, too.
func Find(wrong, rest evidence.Cases) []Condition {
	const most = 3
	if len(wrong) == 0 {
		return nil
	}
	left := observeAll(wrong)
	all := slices.Concat(left, observeAll(rest))
	var found []Condition
	for len(found) < most {
		c := best(count(all, found), left)
		if c.Explains < fewest || !c.claim.isNews(found) {
			break
		}
		found = append(found, c)
		left = slices.DeleteFunc(left, c.claim.describes)
	}
	if len(found) == 0 {
		return describeSmallest(left)
	}
	return found
}

// describeSmallest says what is wrong with the smallest of a few wrong answers.
func describeSmallest(wrong []answer) []Condition {
	var cases evidence.Cases
	for _, a := range wrong {
		cases = append(cases, a.Case)
	}
	for _, o := range observe(cases.Smallest()) {
		if shown := o.shows.list(); len(shown) > 0 {
			return []Condition{newCondition(claim{about: o.about, symptom: shown[0], words: o}, wrong)}
		}
	}
	return nil
}

// best returns the most useful description of wrong answers.
func best(all tally, wrong []answer) Condition {
	var best Condition
	for about := range kinds {
		words, symptoms := symptomsOf(about, wrong)
		for _, symptom := range symptoms.list() {
			c := claim{about: about, symptom: symptom, words: words}.learn(all)
			if d := newCondition(c, wrong); d.Explains >= fewest && d.usefulness() > best.usefulness() {
				best = d
			}
		}
	}
	return best
}

// symptomsOf returns the symptoms of the things of one kind, and an observation
// with the words for them. It leaves out the general symptom if all things that
// are wrong have another one in common.
func symptomsOf(about kind, answers []answer) (words *observation, symptoms set) {
	common := ^set(0)
	for _, a := range answers {
		for _, o := range a.observations {
			if o.about == about && o.shows != 0 {
				words, symptoms, common = o, symptoms|o.shows, common&o.shows
			}
		}
	}
	if words != nil {
		if general := set(1) << (len(words.symptoms) - 1); common&^general != 0 {
			symptoms &^= general
		}
	}
	return words, symptoms
}

// newCondition returns what a claim says about wrong answers.
func newCondition(c claim, wrong []answer) Condition {
	var described evidence.Cases
	for _, a := range wrong {
		if c.describes(a) {
			described = append(described, a.Case)
		}
	}
	if len(described) == 0 {
		return Condition{}
	}
	smallest := described.Clearest()
	return Condition{Says: c.sentence(answer{smallest, observe(smallest)}), Exactly: c.strength >= exactly, Explains: len(described), Smallest: smallest, claim: c}
}

// usefulness is higher for a description of more answers that says more exactly,
// and in fewer words, when they are wrong.
func (c Condition) usefulness() float64 {
	n := float64(c.Explains) * map[strength]float64{sometimes: 1, often: 1, when: 6, only: 6, exactly: 8, later: 8}[c.claim.strength]
	if len(c.claim.facts.list()) > 1 {
		n /= 2
	}
	if c.claim.words != nil { // the most telling symptoms come first
		n *= 1 - float64(c.claim.symptom)/float64(4*len(c.claim.words.symptoms))
	}
	if c.claim.about == invalidBytes {
		n /= 1e6 // valid bytes come first
	}
	return n
}
