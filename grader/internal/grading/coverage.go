package grading

import (
	"fmt"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
)

// Coverage says which scenarios catch which mistakes.
type Coverage struct {
	Scenarios []CoveredBy         `json:"scenarios"`
	Uncaught  []string            `json:"uncaught"` // variants of mistakes that cost nothing
	Idle      []string            `json:"idle"`     // scenarios that catch nothing
	Untrue    []string            `json:"untrue"`   // scenarios with a @mistake tag that is not true
	By        map[string][]string `json:"by"`       // for each mistake, the scenarios that catch it

	// Leftover has the mistakes that no scenario is tagged with, as after the file of their
	// rule was deleted, and for each the scenarios because of which it still costs points.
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
func Cover(c *course.Course) Coverage {
	coverage := Coverage{
		Uncaught: []string{}, Idle: []string{}, Untrue: []string{},
		By: map[string][]string{}, Leftover: map[string][]string{},
	}

	var tagged []string
	for check := range c.Checks() {
		if check.Kind == course.Scenario {
			coverage.add(check)
		}
		if check.Counts {
			tagged = append(tagged, check.Mistakes()...)
		}
	}
	for _, id := range tagged {
		delete(coverage.Leftover, id)
	}

	for _, m := range mistake.Catalogue() {
		for i, knobs := range m.Variants {
			if c.Tolerates(knobs) {
				coverage.Uncaught = append(coverage.Uncaught, fmt.Sprintf("%s (variant %d)", m.ID, i+1))
			}
		}
	}
	return coverage
}

func (c *Coverage) add(s *course.Check) {
	place := fmt.Sprintf("%s:%d", s.File, s.Line)

	caught := []string{}
	for _, m := range mistake.Catalogue() {
		if !slices.ContainsFunc(m.Variants, s.Catches) {
			continue
		}
		caught = append(caught, m.ID)
		c.By[m.ID] = append(c.By[m.ID], s.Name)
		if s.Counts {
			c.Leftover[m.ID] = append(c.Leftover[m.ID], place)
		}
	}
	c.Scenarios = append(c.Scenarios, CoveredBy{Name: s.Name, File: s.File, Line: s.Line, Mistakes: caught})

	for _, id := range s.Mistakes() {
		if !slices.Contains(caught, id) {
			c.Untrue = append(c.Untrue, place+" does not catch "+id)
		}
	}
	if len(caught) == 0 && !s.Bonus {
		c.Idle = append(c.Idle, place)
	}
}
