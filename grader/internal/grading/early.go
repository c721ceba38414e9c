package grading

import (
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// An EarlyScenario relies on a later rule, so a program that is correct so far can fail it. If the rule
// on ranges has a scenario whose members arrive unsorted, for example, a student cannot pass that rule
// until the next one has taught sorting. Cover finds such scenarios by trying each naive program of the
// catalogue on the rules before the one that teaches better.
type EarlyScenario struct {
	Title string     // Title is the scenario's name as it is written.
	Place text.Place // Place is the line with the keyword Scenario.

	// Prerequisites has what the scenario needs from later rules, in the course's order. It is never empty.
	Prerequisites []Prerequisite
}

// MoveTo returns the file of the last rule that the scenario needs. There, it is not early.
func (e EarlyScenario) MoveTo() string { return e.Prerequisites[len(e.Prerequisites)-1].Rule.File }

// A Prerequisite is a mistake that a student must have learnt to avoid, in order to pass a scenario.
type Prerequisite struct {
	Mistake mistake.Mistake // In an EarlyScenario, Mistake has a naive program.
	Rule    *course.Rule    // Rule is the first public rule with points that has the mistake's tag.
	Rows    []int           // Rows has the lines of the rows that need it, if the scenario is an outline.
}

// findEarly returns the early scenarios of the public rules with points, in the course's order.
func findEarly(c *course.Course) []EarlyScenario {
	var early []EarlyScenario
	// Only a mistake with a naive program can be tried.
	later := slices.DeleteFunc(taughtIn(c), func(p Prerequisite) bool { return p.Mistake.Naive == nil })
	for _, level := range c.Levels {
		rules := slices.DeleteFunc(slices.Clone(level.Rules), func(r *course.Rule) bool { return !r.Asks() })
		for i, rule := range rules {
			parts := leadingParts(rules[i:], level)
			later = slices.DeleteFunc(later, func(p Prerequisite) bool { return slices.Contains(parts, p.Rule) })

			for _, tests := range byScenario(rule.Tests) {
				if needed := neededBy(tests, later); needed != nil {
					place := text.Place{File: rule.File, Line: tests[0].ScenarioLine}
					early = append(early, EarlyScenario{Title: tests[0].Title, Place: place, Prerequisites: needed})
				}
			}
		}
	}
	return early
}

// leadingParts returns the first of a level's rules, and those directly after it that repeat its own
// link. Splitting a rule for partial credit leaves such parts. A student reads their section of the
// exercise at the first part, so that part teaches what any of them has a tag for.
func leadingParts(rules []*course.Rule, level *course.Level) []*course.Rule {
	link, n := rules[0].Lesson, 1
	for link != level.Lesson && n < len(rules) && rules[n].Lesson == link {
		n++
	}
	return rules[:n]
}

// taughtIn returns a Prerequisite without Rows for each built-in mistake that a course teaches, in order.
func taughtIn(c *course.Course) []Prerequisite {
	var taught []Prerequisite
	isTaught := map[string]bool{}
	for rule, test := range c.Tests() {
		for _, id := range test.Mistakes() {
			if m, isBuiltIn := mistake.ByID(id); isBuiltIn && rule.Asks() && !isTaught[id] {
				taught = append(taught, Prerequisite{Mistake: m, Rule: rule})
				isTaught[id] = true
			}
		}
	}
	return taught
}

// byScenario groups the tests of a rule by their scenario. An outline has several tests, and so has a
// scenario that reads fixtures.
func byScenario(tests []*course.Test) [][]*course.Test {
	var groups [][]*course.Test
	for i, test := range tests {
		if i == 0 || test.ScenarioLine != tests[i-1].ScenarioLine {
			groups = append(groups, nil)
		}
		groups[len(groups)-1] = append(groups[len(groups)-1], test)
	}
	return groups
}

// neededBy returns those of the candidates that the tests of one scenario need, with their Rows.
func neededBy(tests []*course.Test, candidates []Prerequisite) []Prerequisite {
	var needed []Prerequisite
	for _, p := range candidates {
		isNeeded := false
		for _, test := range tests {
			if catchesNaive(test, p.Mistake) {
				isNeeded = true
				if test.Kind == course.Scenario && test.Line != test.ScenarioLine {
					p.Rows = append(p.Rows, test.Line)
				}
			}
		}
		if isNeeded {
			needed = append(needed, p)
		}
	}
	return needed
}

// catchesNaive reports whether the naive program of m fails a test because of that mistake.
func catchesNaive(test *course.Test, m mistake.Mistake) bool {
	// The tags are about the mistake's main op, which a lead request uses too. They do not say when
	// students learn the same point for another strategy, such as sorting for round-robin.
	if test.Op != m.Ops[0] && test.Op != group.Lead {
		return false
	}

	// A naive program may have other mistakes too. The variants have only this one, so they show that it
	// is the cause, and that its tag would be true of the test.
	return test.Catches(m.Naive.Knobs) && slices.ContainsFunc(m.Variants, test.Catches)
}
