package reference

import (
	"fmt"
	"slices"

	"muster/grader/internal/kafka/group"
)

// Rule is a rule for the answers to group.Sticky and group.Cooperative. There can be
// several answers that keep all of them.
type Rule int

// The rules, in the order in which they are checked.
const (
	NoRule    Rule = iota
	Valid          // every member is in the answer, and each partition has one owner, which subscribes to its topic
	Free           // in cooperative-sticky, a partition is given only to its old owner as long as that has it
	Balanced       // no partition could move to a member that has at least two fewer
	Unmoved        // a partition stays with its old owner, if the balance can be as good
	Completed      // in cooperative-sticky, the last round leaves no partition without an owner
)

// maxRounds is how often a group is asked in cooperative-sticky. Kafka never needs
// more.
const maxRounds = 3

// BrokenRule returns the first rule that an answer breaks, and how, in a sentence
// without its end. It returns NoRule if the answer is right.
func BrokenRule(q group.Question, a group.Answer) (Rule, string) {
	if a.Asked != nil {
		q = *a.Asked
	}
	if a.Assignment == nil {
		return Valid, "there is no assignment"
	}
	c := newRuleChecker(q, a.Assignment)
	for i, problem := range []func() string{c.invalid, c.taken, c.unbalanced, c.moved, c.unfinished} {
		if says := problem(); says != "" {
			return Valid + Rule(i), says
		}
	}
	return NoRule, ""
}

// NextRound returns the question that follows an answer to group.Cooperative: now the
// members have what they were given. It returns false if the answer breaks a rule, or
// if every partition has an owner.
func NextRound(q group.Question, a group.Answer) (next group.Question, ok bool) {
	if a.Asked != nil {
		q = *a.Asked
	}
	if q.Op != group.Cooperative || a.Assignment == nil || len(newRuleChecker(q, a.Assignment).waiting()) == 0 {
		return q, false
	}
	if rule, _ := BrokenRule(q, a); rule != NoRule {
		return q, false
	}
	q.Earlier = q.Before()
	q.Members = slices.Clone(q.Members)
	for i, m := range q.Members {
		q.Members[i].Owned = a.Assignment[m.ID]
	}
	return q, true
}

// ruleChecker looks for rules that an assignment breaks.
type ruleChecker struct {
	*sharing // what of the assignment is possible
	group.Question
	got    group.Assignment
	before map[partition]string // the owner before, if it still subscribes
	reader map[partition]string // the owner before
}

func newRuleChecker(q group.Question, got group.Assignment) *ruleChecker {
	c := &ruleChecker{newSharing(q.Topics, q.Members), q, got, holders(q.Members, false), holders(q.Members, true)}
	for _, p := range c.wanted {
		for _, id := range c.subscribers[p.topic] {
			if c.owner[p] == "" && slices.Contains(got[id][p.topic], p.number) {
				c.move(p, id)
			}
		}
	}
	return c
}

func (p partition) String() string {
	return fmt.Sprintf("partition %d of topic %s", p.number, group.Names([]string{p.topic}))
}

// invalid says how the assignment breaks the rule Valid, or returns "". The functions
// after it do the same for the other rules.
func (c *ruleChecker) invalid() string {
	for _, problem := range group.Diff(group.Answer{Assignment: c.assignment()}, group.Answer{Assignment: c.got}) {
		return problem
	}
	for _, p := range c.waiting() {
		if c.Op == group.Sticky || c.reader[p] == "" {
			return p.String() + " has no owner"
		}
	}
	return ""
}

func (c *ruleChecker) taken() string {
	for _, p := range c.wanted {
		if reader := c.reader[p]; c.Op == group.Cooperative && reader != "" && c.owner[p] != "" && c.owner[p] != reader {
			return fmt.Sprintf("%s goes to %s while %s still reads it", p, name(c.owner[p]), name(reader))
		}
	}
	return ""
}

func (c *ruleChecker) unbalanced() string {
	if len(c.waiting()) > 0 {
		return ""
	}
	for _, p := range c.wanted {
		for _, id := range c.subscribers[p.topic] {
			if owner := c.owner[p]; c.load[id]+1 < c.load[owner] {
				return fmt.Sprintf("%s has %d partitions and %s has %d, but %s could go from one to the other",
					name(owner), c.load[owner], name(id), c.load[id], p)
			}
		}
	}
	return ""
}

// moved compares the assignment with that of the reference. If the members subscribe to
// different topics, it is sure only if everything could stay as it was.
func (c *ruleChecker) moved() string {
	moves := c.moves(c.sharing)
	if len(moves) == 0 {
		return ""
	}
	best := new(Knobs).shareOut(c.Question)
	needed := c.moves(best)
	if len(moves) <= len(needed) {
		return ""
	}
	isNew := func(p partition) bool { return c.before[p] == "" }
	couldStay := len(needed) == 0 && best.isEven() && !slices.ContainsFunc(c.wanted, isNew)
	for _, ids := range c.subscribers {
		if len(ids) < len(c.members) && !couldStay {
			return ""
		}
	}
	unneeded := map[string]int{} // how many partitions the old owners lose without need
	for _, p := range moves {
		unneeded[c.before[p]]++
	}
	for _, p := range needed {
		unneeded[c.before[p]]--
	}
	i := slices.IndexFunc(moves, func(p partition) bool { return unneeded[c.before[p]] > 0 })
	return fmt.Sprintf("%s moves away from %s, although the balance could be just as good without that", moves[i], name(c.before[moves[i]]))
}

// moves returns the partitions that do not stay with their old owner.
func (c *ruleChecker) moves(s *sharing) []partition {
	return slices.DeleteFunc(slices.Clone(c.wanted), func(p partition) bool { return c.before[p] == "" || s.owner[p] == c.before[p] })
}

func (c *ruleChecker) unfinished() string {
	if waiting := c.waiting(); len(waiting) > 0 && len(c.Earlier)+1 >= maxRounds {
		return fmt.Sprintf("%s still has no owner after %d rounds", waiting[0], maxRounds)
	}
	return ""
}

func name(id string) string { return group.Names([]string{id}) }
