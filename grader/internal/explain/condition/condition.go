// Package condition says what is wrong with the answers of a program, and when,
// without knowing the mistake:
//
//	You refuse valid bytes, exactly when the user data is null.
//
// An answer is about several things that a program has to get right, such as
// the topics of a group. Each of them has facts ("the user data is null"), and
// symptoms if it is wrong ("you refuse valid bytes"). bytes.go, group.go and topic.go
// list them. Find looks for the facts that are true wherever a
// symptom occurs, and nowhere else (learn.go). Then it asks the program more, to
// refute what it has found.
package condition

import (
	"cmp"
	"context"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
)

// Condition describes wrong answers.
type Condition struct {
	Says    string // one or two short sentences for the student
	Exactly bool   // the answers are wrong in this way in the cases that it names, and in no others

	claim    claim
	explains int // how many of the wrong answers it describes
}

// SaysWhen reports whether c names the cases in which the answers are wrong.
func (c Condition) SaysWhen() bool { return c.claim.facts != 0 }

// Describes reports whether a wrong answer is one of those that c speaks of.
func (c Condition) Describes(wrong *evidence.Case) bool {
	return !wrong.IsLarge() && c.claim.describes(observe(wrong))
}

// WithExample returns Says. If that leaves open how the answers are wrong, it adds how the
// one is wrong that the student sees.
func (c Condition) WithExample(shown *evidence.Case) string {
	if i := c.claim.symptomIn(observe(shown)); i != c.claim.symptom {
		return c.Says + " For example, " + c.claim.words().symptoms[i].says + "."
	}
	return c.Says
}

// IsAsTelling reports whether a wrong answer is as good an example of c as another one. For
// bytes, that means that it does not go wrong at a later field.
func (c Condition) IsAsTelling(wrong, other *evidence.Case) bool {
	return c.claim.symptomIn(observe(wrong)) <= c.claim.symptomIn(observe(other))
}

// Hint returns a question about the wrong answer that the student sees, or "".
func (c Condition) Hint(shown *evidence.Case) string {
	hint := c.claim.words().symptoms[c.claim.symptomIn(observe(shown))].hint
	if hint == shareHint && shown.Question.Op == group.RoundRobin { // which has no ranges
		return turnHint
	}
	return hint
}

// Contradicts reports whether an answer shows that what c says is false.
func (c Condition) Contradicts(other *evidence.Case) bool {
	return slices.ContainsFunc(observe(other).observations, c.claim.isRefutedBy)
}

// Find describes some wrong answers to one op, the one to begin with first. What it says is
// true of the rest of the program's answers too, and of those to further questions.
func Find(ctx context.Context, program group.Leader, wrong, rest evidence.Cases) []Condition {
	toDescribe := observeAll(wrong)
	if len(toDescribe) == 0 {
		return nil
	}
	all := slices.Concat(toDescribe, observeAll(rest))

	found := describe(toDescribe, all)
	if slices.ContainsFunc(found, Condition.isRefutable) {
		further := evidence.Ask(ctx, program, challenges(found, all))
		found = describe(toDescribe, slices.Concat(all, observeAll(further)))
	}

	if wrong[0].Question.Op == group.Decode {
		slices.SortStableFunc(found, inOrderOfBytes)
	}
	return found
}

func (c Condition) isRefutable() bool { return c.claim.strength > often }

func inOrderOfBytes(a, b Condition) int {
	return cmp.Or(cmp.Compare(a.claim.about, b.claim.about), cmp.Compare(a.claim.symptom, b.claim.symptom))
}

// challenges returns new questions. A program that crashes or hangs is not asked for long,
// so those come first that it answers well if the conditions are true.
func challenges(found []Condition, asked []answer) []group.Question {
	const (
		seed  = 0x7768656e // any that the course does not use
		count = 500        // about a twentieth of a second
	)

	op := asked[0].Question.Op
	pool := questions.Draw(op, seed, count)
	if len(asked) < count { // it has not got far into the small ones
		pool = append(pool, questions.Sample(op)...)
	}

	if !slices.ContainsFunc(asked, func(a answer) bool { return a.Got.Fault != nil }) {
		return pool
	}

	var safe, risky []group.Question
	for _, q := range pool {
		right := evidence.New(q, reference.Leader{}.Answer(q))
		switch {
		case right.IsLarge():
		case isCovered(observe(right), found):
			risky = append(risky, q)
		default:
			safe = append(safe, q)
		}
	}
	return append(safe, risky...)
}

func isCovered(a answer, found []Condition) bool {
	for _, c := range found {
		if slices.ContainsFunc(a.observations, c.claim.appliesTo) {
			return true
		}
	}
	return false
}

// describe returns descriptions of the wrong answers, the most useful first.
func describe(wrong, all []answer) []Condition {
	const maxConditions = 3 // more are only variations

	var found []Condition
	for len(found) < maxConditions && len(wrong) >= minShown {
		c := mostUseful(newTally(all, found), wrong)
		if c.explains == 0 || !c.claim.isNews(found) {
			break
		}
		found = append(found, c)
		_, wrong = c.claim.split(wrong)
	}

	if found == nil {
		return describeClearest(wrong)
	}
	return found
}

// describeClearest says what is wrong with one of a few wrong answers.
func describeClearest(wrong []answer) []Condition {
	for _, o := range clearest(wrong).observations {
		if shown := o.shows.list(); len(shown) > 0 {
			return []Condition{newCondition(claim{about: o.about, symptom: shown[0]}, wrong)}
		}
	}
	return nil
}

func clearest(answers []answer) answer {
	var cases evidence.Cases
	for _, a := range answers {
		cases = append(cases, a.Case)
	}
	return observe(cases.Clearest())
}

// mostUseful returns the best description of wrong answers, or the zero Condition.
func mostUseful(all tally, wrong []answer) Condition {
	var best claim
	highest := 0.0
	for about := range kinds {
		for _, symptom := range symptomsOf(about, wrong).list() {
			c := claim{about: about, symptom: symptom}.learn(all)
			described, _ := c.split(wrong)
			if usefulness := float64(len(described)) * c.weight(); len(described) >= minShown && usefulness > highest {
				best = c
				highest = usefulness
			}
		}
	}

	if highest == 0 {
		return Condition{}
	}
	return newCondition(best, wrong)
}

// symptomsOf returns the symptoms of the things of one kind. It leaves out the general
// symptom if all things that are wrong have another one in common.
func symptomsOf(about kind, answers []answer) set {
	var symptoms set
	common := ^set(0)
	for _, a := range answers {
		for _, o := range a.observations {
			if o.about == about && o.shows != 0 {
				symptoms |= o.shows
				common &= o.shows
			}
		}
	}

	general := setOf(len(vocabularies()[about].symptoms) - 1)
	if common&^general != 0 {
		return symptoms &^ general
	}
	return symptoms
}

// newCondition returns what a claim says about wrong answers. It must describe one of them.
func newCondition(c claim, wrong []answer) Condition {
	described, _ := c.split(wrong)
	return Condition{
		Says:     c.sentence(),
		Exactly:  c.strength >= exactly,
		claim:    c,
		explains: len(described),
	}
}
