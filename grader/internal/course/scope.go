package course

import (
	"slices"
	"strings"
	"unicode/utf16"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Mutant is one way of making a known mistake.
type Mutant struct {
	Mistake string   // its id
	Op      group.Op // in which it is made
	Knobs   reference.Knobs
}

// tolerate finds the mistakes that no scenario catches. An instructor who deletes a
// feature file takes its rule out of the course, so no fixture and no generated question
// may depend on that rule either.
func (c *Course) tolerate(mutants []Mutant) {
	var scenarios []*Check
	tagged := map[string][]*Check{} // by mistake; trying these first saves nine tenths of the time
	for check := range c.Checks() {
		if check.Kind != Scenario || check.Bonus {
			continue
		}
		scenarios = append(scenarios, check)
		for _, id := range check.Mistakes() {
			tagged[id] = append(tagged[id], check)
		}
	}

	for _, m := range mutants {
		level := c.Teaching(m.Op)
		if level == nil {
			continue
		}

		// What is worth nothing has no say in a level that counts.
		isOptional := level.Points() == 0
		catches := func(s *Check) bool { return (s.Counts || isOptional) && s.Catches(m.Knobs) }
		if !slices.ContainsFunc(tagged[m.Mistake], catches) && !slices.ContainsFunc(scenarios, catches) {
			c.tolerated = append(c.tolerated, m.Knobs)
		}
	}
}

// Tolerates reports whether a mistake costs nothing, because no scenario catches it.
func (c *Course) Tolerates(knobs reference.Knobs) bool { return slices.Contains(c.tolerated, knobs) }

// Demands reports whether a program has to answer a question as Kafka does. It does not
// if the answer depends on a rule that the course leaves out, or has only as a bonus.
func (c *Course) Demands(q group.Question) bool {
	for _, knobs := range c.tolerated {
		if reference.Judge(q, reference.Leader{Knobs: knobs}.Answer(q)) != nil {
			return false
		}
	}
	if !needsKafkaOrder(q) {
		return true
	}

	for check := range c.Checks() {
		if check.Kind == Scenario && !check.Bonus && needsKafkaOrder(check.Probe.Question) {
			return true
		}
	}
	return false
}

// needsKafkaOrder reports whether sorting the members by id may not be enough: Kafka puts
// static members first, and compares UTF-16 units.
func needsKafkaOrder(q group.Question) bool {
	isWide := func(r rune) bool { return utf16.RuneLen(r) > 1 }
	return !q.Op.HasManyAnswers() && slices.ContainsFunc(q.Members, func(m group.Member) bool {
		return m.InstanceID != nil || strings.ContainsFunc(m.ID, isWide)
	})
}
