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
	Name      string     // Name is the scenario's name. For an outline, it is that of an early row.
	Place     text.Place // Place is the line with the keyword Scenario.
	IsOutline bool

	// Needs has the later lessons that the scenario needs, in the course's order. It is never empty.
	Needs []Lesson
}

// MoveTo returns the file of the last rule that the scenario needs. There, it is not early.
func (e EarlyScenario) MoveTo() string { return e.Needs[len(e.Needs)-1].Rule.File }

// A Lesson is where students learn to avoid a mistake that has a naive program.
type Lesson struct {
	Mistake mistake.Mistake
	Rule    *course.Rule // Rule is the first public rule with points that has the mistake's tag.
}

// findEarly returns the early scenarios of the public rules with points, in the course's order.
func findEarly(c *course.Course) []EarlyScenario {
	var rules []*course.Rule
	for _, level := range c.Levels {
		rules = append(rules, level.Rules...)
	}
	rules = slices.DeleteFunc(rules, func(r *course.Rule) bool { return !r.Asks() })

	var early []EarlyScenario
	later := lessonsOf(rules)
	for _, rule := range rules {
		later = slices.DeleteFunc(later, func(l Lesson) bool { return l.Rule == rule })
		for _, tests := range byScenario(rule.Tests) {
			if e, ok := asEarly(rule, tests, later); ok {
				early = append(early, e)
			}
		}
	}
	return early
}

// lessonsOf returns the lessons of the rules, in order.
func lessonsOf(rules []*course.Rule) []Lesson {
	var lessons []Lesson
	isTaught := map[string]bool{}
	for _, rule := range rules {
		for _, id := range rule.Mistakes() {
			if m, _ := mistake.ByID(id); m.Naive != nil && !isTaught[id] {
				lessons = append(lessons, Lesson{Mistake: m, Rule: rule})
				isTaught[id] = true
			}
		}
	}
	return lessons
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

// asEarly describes the scenario that has these tests, and reports whether it needs a later lesson.
func asEarly(rule *course.Rule, tests []*course.Test, later []Lesson) (EarlyScenario, bool) {
	first := tests[0]
	e := EarlyScenario{
		Place:     text.Place{File: rule.File, Line: first.ScenarioLine},
		IsOutline: first.Kind == course.Scenario && first.Line != first.ScenarioLine,
	}

	for _, lesson := range later {
		if i := slices.IndexFunc(tests, lesson.isNeededBy); i >= 0 {
			e.Name = tests[i].ScenarioName
			e.Needs = append(e.Needs, lesson)
		}
	}
	return e, e.Needs != nil
}

// isNeededBy reports whether a program can fail the test only because it has not had the lesson.
func (l Lesson) isNeededBy(test *course.Test) bool {
	m := l.Mistake

	// Another strategy is another function, whose own rules teach all that it needs.
	if test.Op != m.Ops[0] && test.Op != group.Lead {
		return false
	}

	// A naive program may lack other lessons too. The variants have only this mistake, so they show that
	// the test is about it, and that its tag would be true.
	return test.Catches(m.Naive.Knobs) && slices.ContainsFunc(m.Variants, test.Catches)
}
