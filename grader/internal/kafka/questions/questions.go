// Package questions generates the questions beyond the feature files.
//
// Every program is asked the [Sample], and what [Draw] returns for the seed of its class.
// [Small] has many more, for tests that need all small cases. All of them are [Fair].
// [Disguise] gives a question other names, so that a remembered answer is of no use.
package questions

import (
	"slices"

	"muster/grader/internal/kafka/group"
)

// fixedSeed is for the random choices that are the same in every grading.
const fixedSeed = 1

// Small returns all small questions of an op, in order of size: tens of thousands, built
// anew by each call. group.Lead has none, since it only joins two other ops.
func Small(op group.Op) []group.Question {
	switch op {
	case group.Decode:
		return decodeQuestions(smallSubscriptions())
	case group.Lead:
		return nil
	}
	return newRandom(fixedSeed).questions(op, smallGroups())
}

// Sample returns the 600 to 1,000 questions of an op that every program is asked, whatever
// the seed. They begin with the smallest. Most are a selection of those of Small; the
// others take one size at a time through its middle values.
//
// Questions share their slices, so callers must copy what they change.
func Sample(op group.Op) []group.Question {
	if op == group.Decode {
		return decodeQuestions(sampleSubscriptions())
	}

	r := newRandom(fixedSeed)
	small := r.questions(op, sampleGroups())
	switch {
	case op == group.Lead:
		small = slices.Concat(small, r.leadsOfAllLengths(), r.leadsWithBadBytes())
	case op.HasManyAnswers():
		small = slices.Concat(small, r.allShares(op), r.outdatedGroups(op), r.questions(op, r.mixedGroups()))
	}
	return append(inOrderOfSize(small), inOrderOfSize(r.questions(op, r.middleGroups()))...)
}

// Draw returns n random questions of an op, the same for the same seed. They look like those
// of the feature files, but with names and numbers that a program cannot know beforehand.
func Draw(op group.Op, seed uint64, n int) []group.Question {
	r := newRandom(seed)
	drawn := make([]group.Question, 0, n)
	for len(drawn) < n {
		if op == group.Decode {
			drawn = append(drawn, group.Question{Op: op, Metadata: r.subscription()})
			continue
		}

		q := r.question(op, r.group(op))
		r.disturb(q)
		if Fair(q) {
			drawn = append(drawn, q)
		}
	}
	return drawn
}

// questions turns groups into questions of an op, and leaves out those that are not fair.
func (r random) questions(op group.Op, groups []group.Question) []group.Question {
	fair := make([]group.Question, 0, len(groups))
	for _, g := range groups {
		if q := r.question(op, g); Fair(q) {
			fair = append(fair, q)
		}
	}
	return fair
}

// question turns a group into a question of an op. It changes the members in place.
func (r random) question(op group.Op, q group.Question) group.Question {
	q.Op = op
	switch {
	case op == group.Lead:
		for i, m := range q.Members {
			q.Members[i].Metadata = r.validSubscription(m.Topics)
			q.Members[i].Topics = nil
		}
	case op.HasManyAnswers() && len(q.Members) > 0:
		r.addHistory(q)
	}
	return q
}
