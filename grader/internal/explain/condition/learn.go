package condition

import "math"

// These keep chance from looking like a rule.
const (
	minShown = 5 // things with a symptom, to say anything about when it occurs

	// Facts are sufficient if they have no exception where chance would give this many.
	minExpectedExceptions = 12

	// Facts are necessary if it is less likely than this that they hold by chance wherever
	// the symptom is.
	maxChance = 1e-4

	// If fewer than one in so many things are right where the facts are false, the facts are
	// not the cause. They only decide how the program is wrong.
	rarelyRight = 5
)

// maxFacts is what a reader can keep in mind.
const maxFacts = 2

// learn returns the claim about the symptom of c that has the fewest exceptions.
// Nothing in the tally refutes it.
func (c claim) learn(all tally) claim {
	byFacts := all.byFacts(c)
	total := where(byFacts, 0)

	best := c
	if total.shown+total.explained > total.without() {
		best.strength = often
	}

	fewestExceptions := math.MaxInt
	for _, c.facts = range combinations(len(c.words().facts)) {
		there := where(byFacts, c.facts)
		c.strength = total.strength(there, c.facts.len())

		exceptions := there.right + total.shown - there.shown
		exceptions *= c.facts.len() // a longer condition has to be much better
		if c.strength == sometimes || exceptions >= fewestExceptions {
			continue
		}

		if c.strength == exactly && total.other == 0 && c.facts != 0 && c.facts == c.words().notFirst {
			c.strength = later
		}
		if said, ok := c.madeLiteral(all); ok {
			best = said
			fewestExceptions = exceptions
		}
	}

	always := best
	always.strength = when
	if best.strength == usually && !all.refutes(always) {
		return always
	}
	return best
}

// madeLiteral returns the claim in a form that is also true where the symptom cannot be
// expected: a partition can only have two owners if there are two subscribers. It says so,
// or claims less. It reports whether there is such a form.
func (c claim) madeLiteral(all tally) (claim, bool) {
	if !all.refutes(c) {
		return c, true
	}

	for _, needed := range c.needs().list() {
		longer := c
		longer.premise = setOf(needed)
		if c.facts.len() < maxFacts && !all.refutes(longer) {
			return longer, true
		}
	}

	isNecessary := c.strength == exactly
	c.strength = only
	return c, isNecessary
}

func (t tally) refutes(c claim) bool {
	for o := range t {
		if c.isRefutedBy(o) {
			return true
		}
	}
	return false
}

// counts says how many things with some facts are right or wrong.
type counts struct {
	holds     set
	shown     int // they have a certain symptom
	explained int // they have it too, but another claim describes them
	other     int // they are wrong in another way
	right     int
}

// without returns how many do not have the symptom.
func (n counts) without() int { return n.right + n.other }

// byFacts counts the things that can have the symptom of a claim.
func (t tally) byFacts(c claim) []counts {
	var all []counts
	for o, n := range t {
		these := counts{holds: o.holds}
		switch {
		case !c.canShowIn(o):
			continue
		case o.shows == 0:
			these.right = n
		case !o.shows.has(setOf(c.symptom)):
			these.other = n
		case o.explained:
			these.explained = n
		default:
			these.shown = n
		}
		all = append(all, these)
	}
	return all
}

// where adds up the things for which some facts are true.
func where(all []counts, facts set) counts {
	sum := counts{holds: facts}
	for _, n := range all {
		if n.holds.has(facts) {
			sum.shown += n.shown
			sum.explained += n.explained
			sum.other += n.other
			sum.right += n.right
		}
	}
	return sum
}

// strength returns how a symptom is connected with some facts. there counts the
// things for which these are true, and n counts all.
func (n counts) strength(there counts, facts int) strength {
	elsewhere := n.without() - there.without()
	isNoCause := rarelyRight*(n.right-there.right) < elsewhere

	isNecessary := there.shown == n.shown && there.explained == n.explained
	if facts > 0 {
		share := float64(there.without()+1) / float64(n.without()+1)
		isNecessary = isNecessary && elsewhere >= minShown && math.Pow(share, float64(n.shown)) < maxChance
	}
	isSufficientAmong := func(others int) bool {
		return there.right == 0 && (facts == 0 || there.shown*others >= minExpectedExceptions*(n.shown+others))
	}

	isTypical := there.other <= there.shown && 2*there.shown >= n.shown // or it sounds like an exception
	narrowsDown := facts > 0 && 3*there.right <= 2*n.right              // it rules out a third of what is right

	switch {
	case there.shown < minShown, isNoCause, facts > 1 && (there.shown < minExpectedExceptions || !isNecessary):
		return sometimes
	case isNecessary && isSufficientAmong(n.without()) && there.other == 0:
		return exactly
	case isSufficientAmong(n.right) && isTypical:
		return usually
	case isNecessary && narrowsDown:
		return only
	}
	return sometimes
}

// combinations returns the sets of up to two of n facts, smallest first.
func combinations(n int) []set {
	sets := []set{0}
	for i := range n {
		sets = append(sets, setOf(i))
	}
	for i := range n {
		for j := range i {
			sets = append(sets, setOf(i)|setOf(j))
		}
	}
	return sets
}
