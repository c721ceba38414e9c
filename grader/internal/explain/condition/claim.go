package condition

import (
	"math"
	"slices"
	"strings"
)

// claim is a statement about a program: it has a symptom where some facts are
// true.
type claim struct {
	about    kind
	symptom  int
	facts    set // at most two; none if the symptom is always there, or if it is not known when
	strength strength
	words    *observation // has the words for the symptom and the facts
}

// strength says how the symptom and the facts are connected.
type strength int

const (
	sometimes strength = iota // the symptom occurs
	often                     // it occurs more often than not
	when                      // where the facts are true, everything is wrong, mostly in this way
	only                      // the symptom does not occur elsewhere
	exactly                   // both, and always in this way
	later                     // the same for hasEarlierTopic, and all other topics are right
)

// isRefutedBy reports whether an observation shows that the claim is false.
func (c claim) isRefutedBy(p pattern) bool {
	if p.about != c.about || !p.possible.has(1<<c.symptom) {
		return false
	}
	holds, shows := p.holds.has(c.facts), p.shows.has(1<<c.symptom)
	switch c.strength {
	case when:
		return holds && p.shows == 0
	case only:
		return shows && !holds
	case exactly:
		return shows != holds
	case later:
		return holds && !shows || !holds && p.shows != 0
	}
	return false
}

func (c claim) isShownBy(p pattern) bool {
	return p.about == c.about && p.shows.has(1<<c.symptom) && p.holds.has(c.facts)
}

func (c claim) describes(a answer) bool {
	return slices.ContainsFunc(a.observations, func(o *observation) bool { return c.isShownBy(o.pattern) })
}

// isGeneral reports whether the symptom fits whatever is wrong.
func (c claim) isGeneral() bool { return c.symptom == len(c.words.symptoms)-1 }

// isNews reports whether c says more than what was found before.
func (c claim) isNews(found []Condition) bool {
	hasSameSymptom := func(f Condition) bool { return f.claim.about == c.about && f.claim.symptom == c.symptom }
	switch {
	case len(found) == 0:
		return true
	case slices.ContainsFunc(found, hasSameSymptom):
		return c.strength == when
	}
	return c.strength > often || !c.isGeneral()
}

// learn returns the claim about the symptom of c that has the fewest exceptions.
// None of the patterns refutes it.
func (c claim) learn(all tally) claim {
	best, total := c, all.count(c)
	if total.shown+total.explained > total.right+total.other {
		best.strength = often
	}
	fewestExceptions := math.MaxInt
	for _, facts := range combinations(len(c.words.facts)) {
		c.facts = facts
		there := all.count(c)
		c.strength = total.strength(there, len(c.facts.list()))
		exceptions := there.right + total.shown - there.shown
		exceptions *= len(c.facts.list()) // a longer condition has to be much better
		if c.strength > sometimes && exceptions < fewestExceptions {
			best, fewestExceptions = c, exceptions
		}
	}
	if best.strength == exactly && total.other == 0 && best.condition() == hasEarlierTopic {
		best.strength = later
	}
	return best
}

// counts says how many things there are of each kind.
type counts struct {
	shown     int // they have a certain symptom
	explained int // they have it too, but another claim describes them
	other     int // they are wrong in another way
	right     int
}

// count counts the things for which the facts of a claim are true.
func (t tally) count(c claim) counts {
	var sum counts
	for p, n := range t {
		switch {
		case p.about != c.about || !p.possible.has(1<<c.symptom) || !p.holds.has(c.facts):
		case p.shows == 0:
			sum.right += n
		case !p.shows.has(1 << c.symptom):
			sum.other += n
		case p.explained:
			sum.explained += n
		default:
			sum.shown += n
		}
	}
	return sum
}

// strength returns how a symptom is connected with some facts. there counts the
// things for which these are true, and total counts all.
func (total counts) strength(there counts, facts int) strength {
	// Enough answers rule out that there are no exceptions just by chance.
	const mostChance, enough = 1e-4, 12
	without, withoutThere := total.right+total.other, there.right+there.other // the symptom
	isSufficientAmong := func(others int) bool {
		return there.right == 0 && (facts == 0 || there.shown*others >= enough*(total.shown+others))
	}
	isNecessary := there.shown == total.shown && there.explained == total.explained
	if facts > 0 {
		share := float64(withoutThere+1) / float64(without+1)
		isNecessary = isNecessary && without-withoutThere >= fewest && math.Pow(share, float64(total.shown)) < mostChance
	}
	switch {
	case there.shown < fewest || facts > 1 && (there.shown < enough || !isNecessary):
		return sometimes
	case isNecessary && isSufficientAmong(without) && there.other == 0:
		return exactly
	case isSufficientAmong(total.right) && there.other <= there.shown && 2*there.shown >= total.shown: // or it would sound like an exception
		return when
	case isNecessary && facts > 0 && 3*there.right <= 2*total.right:
		return only
	}
	return sometimes
}

// combinations returns the sets of up to two of n facts, smallest first.
func combinations(n int) []set {
	sets := []set{0}
	for i := range n {
		sets = append(sets, 1<<i)
	}
	for i := range n {
		for j := range i {
			sets = append(sets, 1<<i|1<<j)
		}
	}
	return sets
}

// condition returns the facts in words.
func (c claim) condition() string {
	var facts []string
	for _, i := range c.facts.list() {
		facts = append(facts, c.words.facts[i])
	}
	condition := strings.Join(facts, " and ")
	if strings.HasPrefix(condition, "the topic has ") {
		return strings.ReplaceAll(condition, " and the topic has ", " and ")
	}
	return condition
}

// sentence returns the claim in words. smallest is the smallest answer that it
// describes.
func (c claim) sentence(smallest answer) string {
	says := c.words.symptoms[c.symptom]
	switch {
	case c.strength <= often && strings.HasPrefix(says, "some "):
	case c.strength == sometimes:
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
	return strings.ToUpper(says[:1]) + says[1:] + "." + c.example(smallest)
}

// example returns a sentence with a particular symptom of an answer, if that of c
// is the general one.
func (c claim) example(a answer) string {
	for _, o := range a.observations {
		if shown := o.shows.list(); c.isGeneral() && c.isShownBy(o.pattern) && shown[0] != c.symptom {
			return " For example, " + o.symptoms[shown[0]] + "."
		}
	}
	return ""
}
