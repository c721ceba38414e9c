package mistake

import (
	"cmp"
	"maps"
	"slices"
	"strings"
	"unicode"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// IsIllustratedBy reports whether a student can see the mistake's title in a case that it makes fail.
//
// The smallest failing case often will not do. With one partition for two members, the correct answer
// too gives "all extra partitions to one member". That title needs five partitions for three members.
func (m Mistake) IsIllustratedBy(c *counterexample.Case) bool {
	return m.ShowsTitle == nil || m.ShowsTitle(c)
}

// Illustration returns the clearest of the wrong cases in which the title can be seen or, if there is
// none, the clearest of all. It returns nil if there are no cases.
func (m Mistake) Illustration(wrong counterexample.Cases) *counterexample.Case {
	return cmp.Or(wrong.WithoutLarge().Filter(m.IsIllustratedBy).Clearest(), wrong.Clearest())
}

// A division is the number of a topic's partitions, and of the members that share them.
type division struct{ partitions, members int }

func divisionOf(req group.Request, t group.Topic) division {
	d := division{partitions: int(t.Partitions)}
	for _, m := range req.Members {
		if slices.Contains(counterexample.Subscribed(m), t.Name) {
			d.members++
		}
	}
	return d
}

// anyWrongDivision reports whether a topic whose division satisfies a condition has wrong owners.
func anyWrongDivision(c *counterexample.Case, satisfies func(division) bool) bool {
	for _, t := range c.Request.Topics {
		d := divisionOf(c.Request, t)
		if d.members > 0 && satisfies(d) && !sameOwners(t, c.Got, c.Expected) {
			return true
		}
	}
	return false
}

func sameOwners(t group.Topic, a, b group.Answer) bool {
	return maps.EqualFunc(a.Assignment.Owners(t.Name), b.Assignment.Owners(t.Name), slices.Equal)
}

// The following functions are the values of Mistake.ShowsTitle.

// atLeast returns a predicate for a wrongly divided topic with at least this quotient and remainder.
func atLeast(quotient, remainder int) predicate {
	return func(c *counterexample.Case) bool {
		return anyWrongDivision(c, func(d division) bool {
			return d.partitions/d.members >= quotient && d.partitions%d.members >= remainder
		})
	}
}

// canSpreadRemainder reports whether a wrongly divided topic has several long and several short ranges.
func canSpreadRemainder(c *counterexample.Case) bool {
	return anyWrongDivision(c, func(d division) bool {
		long := d.partitions % d.members
		return d.partitions > d.members && long > 1 && d.members-long > 1
	})
}

// dealsSeveralTopics reports whether the turn comes round again in one topic, and goes on in another.
func dealsSeveralTopics(c *counterexample.Case) bool {
	eachOnItsOwn := variant{knobs: reference.Knobs{RangeLength: reference.DealtWithinTopic}}
	return atLeast(1, 1)(c) && !eachOnItsOwn.predicts(c)
}

func allIDsHaveNumbers(c *counterexample.Case) bool {
	lacksNumber := func(m group.Member) bool { return !strings.ContainsFunc(m.ID, unicode.IsDigit) }
	return hasAssignment(c) && !anyMember(c, lacksNumber)
}

func hasCapitalInID(c *counterexample.Case) bool {
	return anyMember(c, func(m group.Member) bool { return strings.ContainsFunc(m.ID, unicode.IsUpper) })
}

func assignsSomething(c *counterexample.Case) bool { return hasContent(c.Got) }

func listsSeveralTopics(c *counterexample.Case) bool {
	return c.Expected.Subscription != nil && len(c.Expected.Subscription.Topics) > 1
}

func hasUserData(c *counterexample.Case) bool {
	return c.Expected.Subscription != nil && len(c.Expected.Subscription.UserData) > 0
}
