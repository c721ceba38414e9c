package condition

import (
	"math/bits"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
)

// kind is a kind of thing that a program has to get right.
type kind int

const (
	validBytes kind = iota
	invalidBytes
	wholeGroup
	topicOfGroup
	memberOfGroup
	kinds // how many there are
)

// observation is what an answer shows about one thing: its facts, and its
// symptoms if it is wrong.
type observation struct {
	pattern
	isWrong  bool
	facts    []string // for each bit of pattern.facts, such as "the user data is null"
	symptoms []string // such as "you refuse valid bytes"; the last one fits whatever is wrong
}

// pattern is an observation without words. Each bit of a set is a fact or a
// symptom.
type pattern struct {
	about     kind
	holds     set  // the facts that are true
	possible  set  // the symptoms that the thing can have
	shows     set  // the symptoms that it has; none if it is right
	explained bool // whether a claim describes it already
}

func newObservation(about kind, isWrong bool) *observation {
	const most = 32 // facts or symptoms of a thing
	return &observation{pattern: pattern{about: about}, isWrong: isWrong, facts: make([]string, 0, most), symptoms: make([]string, 0, most)}
}

// fact adds a fact. says follows "exactly when".
func (o *observation) fact(says string, isTrue bool) {
	if isTrue {
		o.holds |= 1 << len(o.facts)
	}
	o.facts = append(o.facts, says)
}

// symptom adds a symptom. The most telling ones come first.
func (o *observation) symptom(says string, isPossible, isShown bool) {
	if isPossible {
		o.possible |= 1 << len(o.symptoms)
		if o.isWrong && isShown {
			o.shows |= 1 << len(o.symptoms)
		}
	}
	o.symptoms = append(o.symptoms, says)
}

// answer is an answer with all that it shows.
type answer struct {
	*evidence.Case
	observations []*observation
}

func observeAll(cases evidence.Cases) []answer {
	answers := make([]answer, len(cases))
	for i, e := range cases {
		answers[i] = answer{e, observe(e)}
	}
	return answers
}

func observe(e *evidence.Case) []*observation {
	if e.Question.Op == group.Decode {
		return []*observation{observeBytes(e)}
	}
	return observeGroup(e)
}

// tally says how often each pattern was observed.
type tally map[pattern]int

// count counts the patterns in answers, of which found describes some.
func count(answers []answer, found []Condition) tally {
	t := tally{}
	for _, a := range answers {
		for _, o := range a.observations {
			p := o.pattern
			p.explained = slices.ContainsFunc(found, func(c Condition) bool { return c.claim.isShownBy(p) })
			t[p]++
		}
	}
	return t
}

// set is a set of small numbers.
type set uint64

func (s set) has(all set) bool { return s&all == all }

func (s set) list() []int {
	var list []int
	for ; s != 0; s &= s - 1 {
		list = append(list, bits.TrailingZeros64(uint64(s)))
	}
	return list
}
