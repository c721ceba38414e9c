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
	Scenarios []CoveredBy         `json:"scenarios"`
	Uncaught  []string            `json:"uncaught"` // variants of mistakes that no scenario catches
	Idle      []string            `json:"idle"`     // scenarios that catch nothing
	Untrue    []string            `json:"untrue"`   // scenarios with a @mistake tag that is not true
	By        map[string][]string `json:"by"`       // for each mistake, the scenarios that catch it

	// Leftover has the mistakes that no scenario is tagged with, as happens when the file of their
	// rule is deleted. For each it lists the files of the rules in which the mistake still costs
	// points.
	Leftover map[string][]string `json:"leftover"`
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
		By: map[string][]string{}, Leftover: map[string][]string{},
	}

	var scenarios []*course.Test
	isTagged := map[string]bool{}
	isTested := map[group.Op]bool{}
	for rule, test := range c.Tests() {
		isTested[test.Op] = true
		for _, id := range test.Mistakes() {
			isTagged[id] = true
		}
		if test.Kind == course.Scenario {
			scenarios = append(scenarios, test)
			coverage.add(c, rule, test)
		}
	}

	for _, m := range mistake.Catalogue() {
		for i, knobs := range m.Variants {
			catches := func(s *course.Test) bool { return s.Catches(knobs) }
			if isTested[m.Ops[0]] && !slices.ContainsFunc(scenarios, catches) {
				coverage.Uncaught = append(coverage.Uncaught, fmt.Sprintf("%s (variant %d)", m.ID, i+1))
			}
		}
		if isTagged[m.ID] {
			continue
		}
		if err := coverage.addLeftover(ctx, c, m); err != nil {
			return coverage, err
		}
	}
	return coverage, nil
}

// addLeftover lists the rules with points that a program with a mistake fails.
func (cov *Coverage) addLeftover(ctx context.Context, c *course.Course, m mistake.Mistake) error {
	for _, level := range c.Levels {
		for _, rule := range level.Rules {
			for _, knobs := range m.Variants {
				if !rule.Counts || slices.Contains(cov.Leftover[m.ID], rule.File) {
					break
				}

				result, err := runRule(ctx, rule, reference.Leader{Knobs: knobs}, 0, Final) // its answers take no time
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

// add records which mistakes a scenario catches, and whether its tags are true.
func (cov *Coverage) add(c *course.Course, rule *course.Rule, s *course.Test) {
	place := text.Place{File: s.File, Line: s.Line}.String()

	caught := []string{}
	for _, m := range mistake.Catalogue() {
		if !slices.ContainsFunc(m.Variants, s.Catches) {
			continue
		}
		caught = append(caught, m.ID)
		cov.By[m.ID] = append(cov.By[m.ID], s.Name)
	}
	for _, id := range s.Mistakes() {
		if _, isOwn := c.Mistakes[id]; isOwn { // the instructor's own: the tag cannot be verified
			caught = append(caught, id)
			cov.By[id] = append(cov.By[id], s.Name)
		}
	}
	cov.Scenarios = append(cov.Scenarios, CoveredBy{Name: s.Name, File: s.File, Line: s.Line, Mistakes: caught})

	for _, id := range s.Mistakes() {
		if !slices.Contains(caught, id) {
			cov.Untrue = append(cov.Untrue, place+" does not catch "+id)
		}
	}
	if len(caught) == 0 && !rule.Bonus {
		cov.Idle = append(cov.Idle, place)
	}
}
