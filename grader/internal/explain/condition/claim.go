package condition

import (
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// claim is a statement about a program: it has a symptom where some facts are true.
type claim struct {
	about    kind
	symptom  int
	facts    set // none if the symptom is always there, or if it is not known when
	premise  set // what the symptom needs, if the claim is false without saying so
	strength strength
}

// strength says how the symptom and the facts are connected.
type strength int

const (
	sometimes strength = iota // the symptom occurs
	often                     // it occurs more often than not
	usually                   // where the facts are true, everything is wrong, mostly in this way
	when                      // the same, but always in this way
	only                      // the symptom does not occur elsewhere
	exactly                   // both when and only
	later                     // the same for vocabulary.notFirst, and all other topics are right
)

func (c claim) words() *vocabulary { return vocabularies()[c.about] }

func (c claim) needs() set { return c.words().symptoms[c.symptom].needs }

func (c claim) canShowIn(o observation) bool {
	return o.about == c.about && !o.missing && (o.holds.has(c.needs()) || o.shows.has(setOf(c.symptom)))
}

// isRefutedBy reports whether an observation shows that the claim is false. A sentence
// with "when" is taken at its word. Others speak of the things that can have the symptom.
func (c claim) isRefutedBy(o observation) bool {
	saysWhen := c.facts != 0 && c.strength != later
	if o.about != c.about || !saysWhen && !c.canShowIn(o) {
		return false
	}

	holds := o.holds.has(c.facts | c.premise)
	shows := o.shows.has(setOf(c.symptom))
	switch c.strength {
	case usually:
		return holds && o.shows == 0 && !o.missing
	case when:
		return holds && !shows
	case only:
		return shows && !holds
	case exactly:
		return shows != holds
	case later:
		return holds && !shows || !holds && o.shows != 0
	}
	return false
}

func (c claim) appliesTo(o observation) bool {
	return o.about == c.about && o.holds.has(c.facts|c.premise)
}

func (c claim) isShownBy(o observation) bool {
	return c.appliesTo(o) && (o.shows &^ o.spoiled).has(setOf(c.symptom))
}

func (c claim) describes(a answer) bool { return slices.ContainsFunc(a.observations, c.isShownBy) }

// isGeneral reports whether the symptom fits whatever is wrong.
func (c claim) isGeneral() bool { return c.symptom == len(c.words().symptoms)-1 }

// isNews reports whether c says more than what was found before.
func (c claim) isNews(found []Condition) bool {
	hasSameSymptom := func(f Condition) bool { return f.claim.about == c.about && f.claim.symptom == c.symptom }
	switch {
	case len(found) == 0:
		return true
	case slices.ContainsFunc(found, hasSameSymptom):
		return c.strength == usually || c.strength == when
	}
	return c.strength > often || !c.isGeneral()
}

// condition returns the facts in words.
func (c claim) condition() string {
	var clauses []string
	opening := ""
	for _, i := range slices.Concat(c.facts.list(), c.premise.list()) {
		f := c.words().facts[i]
		if f.opening == opening {
			clauses = append(clauses, f.says)
		} else {
			clauses = append(clauses, f.opening+f.says)
		}
		opening = f.opening
	}
	return strings.Join(clauses, " and ")
}

// sentence returns the claim in words.
func (c claim) sentence() string {
	says := c.words().symptoms[c.symptom].says
	if c.strength == usually {
		says = "usually " + says
	}

	switch {
	case c.strength == sometimes, c.strength == only && c.words().ordinary.has(c.facts):
		says = "sometimes " + says
	case c.strength == often:
		says = "often " + says
	case c.strength == later:
		says = "the first topic that you share out is right. After it, " + says
	case c.facts == 0:
	case c.strength == exactly:
		says += ", exactly when " + c.condition()
	case c.strength == only:
		says += ", but only when " + c.condition()
	default:
		says += " when " + c.condition()
	}
	return text.Capitalize(says) + "."
}

// symptomIn returns the symptom of c or, if that is the general one, the most telling one
// of an answer.
func (c claim) symptomIn(a answer) int {
	if i := slices.IndexFunc(a.observations, c.isShownBy); i >= 0 && c.isGeneral() {
		return a.observations[i].shows.list()[0]
	}
	return c.symptom
}

func (c claim) split(answers []answer) (described, others []answer) {
	for _, a := range answers {
		if c.describes(a) {
			described = append(described, a)
		} else {
			others = append(others, a)
		}
	}
	return described, others
}

// strengthWeights say that to know when a program is wrong is worth many vague answers.
var strengthWeights = map[strength]float64{
	sometimes: 1, often: 1, usually: 6, when: 6, only: 6, exactly: 8, later: 8,
}

// weight is higher for a claim that says more exactly, and in fewer words, what is wrong.
func (c claim) weight() float64 {
	const (
		vagueness  = 0.25 // what the least telling symptom loses
		afterValid = 1e-6 // valid bytes come first
	)

	weight := strengthWeights[c.strength] / float64(max(1, c.facts.len()))
	weight *= 1 - vagueness*float64(c.symptom)/float64(len(c.words().symptoms))
	if c.about == invalidBytes {
		weight *= afterValid
	}
	return weight
}
