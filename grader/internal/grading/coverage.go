package grading

import (
	"context"
	"fmt"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/text"
)

// Coverage says which scenarios catch which mistakes.
type Coverage struct {
	Scenarios []CoveredBy `json:"scenarios"`

	// Uncaught lists the variants of mistakes that no scenario catches.
	Uncaught []string `json:"uncaught"`

	// Idle lists, as file:line, the scenarios that catch no mistake.
	Idle []string `json:"idle"`

	// Untrue has a message for each @mistake tag whose scenario does not catch that mistake.
	Untrue []string `json:"untrue"`

	// Alike maps the file:line of a scenario to the other built-in mistakes that give its stated wrong
	// answer.
	Alike map[string][]string `json:"alike"`

	// By maps the id of each mistake to the names of the scenarios that catch it.
	By map[string][]string `json:"by"`

	// Leftover covers the mistakes that cost points, but that have no @mistake tag in a public rule with
	// points. It maps the id of each to the feature files in which it costs points. This can happen after
	// the rule that taught a mistake is deleted, hidden or set to 0 points. Unlike the fields above,
	// Leftover is about the whole course even if only some tests are selected.
	Leftover map[string][]string `json:"leftover"`

	// Early lists the scenarios that rely on a later rule, in the course's order. Like Leftover, it is
	// about the whole course.
	Early []EarlyScenario `json:"-"`
}

// CoveredBy lists the mistakes that one scenario catches.
type CoveredBy struct {
	Name     string   `json:"name"`
	File     string   `json:"file"`
	Line     int      `json:"line"`
	Mistakes []string `json:"mistakes"`
}

// Cover tries every variant of every known mistake against every scenario.
func Cover(ctx context.Context, c *course.Course) (Coverage, error) {
	coverage := Coverage{
		Uncaught: []string{}, Idle: []string{}, Untrue: []string{},
		Alike: map[string][]string{}, By: map[string][]string{}, Leftover: map[string][]string{},
		Early: findEarly(c.Whole()),
	}

	var scenarios []*course.Test
	isTested := map[group.Op]bool{}
	for _, test := range c.Tests() {
		isTested[test.Op] = true
		if test.Kind == course.Scenario {
			scenarios = append(scenarios, test)
			coverage.add(ctx, test)
		}
	}

	taught := taughtIn(c.Whole())
	for _, m := range mistake.Catalogue() {
		for i, knobs := range m.Variants {
			catches := func(s *course.Test) bool { return s.Catches(knobs) }
			if isTested[m.Ops[0]] && !slices.ContainsFunc(scenarios, catches) {
				coverage.Uncaught = append(coverage.Uncaught, fmt.Sprintf("%s (variant %d)", m.ID, i+1))
			}
		}

		isTaught := slices.ContainsFunc(taught, func(p Prerequisite) bool { return p.Mistake.ID == m.ID })
		// An invariant holds in every rule of its strategy, so it needs no rule of its own.
		if isTaught || m.Breaks != reference.NoInvariant {
			continue
		}
		if err := coverage.addLeftover(ctx, c.Whole(), m); err != nil {
			return coverage, err
		}
	}
	return coverage, nil
}

// addLeftover records in Leftover the feature files in which the mistake m costs points.
func (cov *Coverage) addLeftover(ctx context.Context, c *course.Course, m mistake.Mistake) error {
	for _, level := range c.Levels {
		for _, rule := range level.Rules {
			for _, knobs := range m.Variants {
				if !rule.Counts || slices.Contains(cov.Leftover[m.ID], rule.File) {
					break
				}

				// The time limit can be 0, since the reference's answers report no elapsed time.
				result, err := runRule(ctx, rule, reference.Leader{Knobs: knobs}, 0, Final)
				if err != nil {
					return err
				}
				if !result.passed() {
					cov.Leftover[m.ID] = append(cov.Leftover[m.ID], rule.File)
				}
			}
		}
	}
	return nil
}

// add records which mistakes a scenario catches, and any @mistake tag on it that names a mistake it
// does not catch.
func (cov *Coverage) add(ctx context.Context, s *course.Test) {
	place := text.Place{File: s.File, Line: s.Line}.String()

	caught := []string{}
	for _, m := range mistake.Catalogue() {
		if s.WrongAnswer != nil && s.Subject != m.ID && m.GivesWrongAnswer(ctx, s) {
			cov.Alike[place] = append(cov.Alike[place], m.ID)
		}
		if slices.ContainsFunc(m.Variants, s.Catches) {
			caught = append(caught, m.ID)
		}
	}
	for _, id := range s.Mistakes() {
		// The grader trusts the tag of a mistake that it cannot simulate, such as the instructor's own.
		if m, _ := mistake.ByID(id); len(m.Variants) == 0 {
			caught = append(caught, id)
		} else if !slices.Contains(caught, id) {
			cov.Untrue = append(cov.Untrue, place+" does not catch "+id)
		}
	}

	for _, id := range caught {
		cov.By[id] = append(cov.By[id], s.Name)
	}
	cov.Scenarios = append(cov.Scenarios, CoveredBy{Name: s.Name, File: s.File, Line: s.Line, Mistakes: caught})

	if len(caught) == 0 {
		cov.Idle = append(cov.Idle, place)
	}
}
