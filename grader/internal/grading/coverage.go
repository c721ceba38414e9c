package grading

import (
	"context"
	"fmt"
	"slices"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/reference"
)

// Coverage says which scenarios catch which mistakes.
type Coverage struct {
	Scenarios []CoveredBy         `json:"scenarios"`
	Uncaught  []string            `json:"uncaught"`  // mistakes with a variant that no scenario catches
	Redundant []string            `json:"redundant"` // scenarios that only catch what another one catches too
	Idle      []string            `json:"idle"`      // scenarios that catch nothing
	Untrue    []string            `json:"untrue"`    // scenarios with a @mistake tag that is not true
	By        map[string][]string `json:"by"`        // for each mistake the scenarios that catch it
}

// CoveredBy lists the mistakes that one scenario catches.
type CoveredBy struct {
	Name     string   `json:"name"`
	File     string   `json:"file"`
	Line     int      `json:"line"`
	Mistakes []string `json:"mistakes"`
}

// Cover tries every variant of every known mistake against every scenario.
func Cover(suite scenario.Suite) Coverage {
	c := Coverage{By: map[string][]string{}, Uncaught: []string{}, Redundant: []string{}, Idle: []string{}, Untrue: []string{}}
	for _, s := range suite.Scenarios {
		c.Scenarios = append(c.Scenarios, CoveredBy{Name: s.Name, File: s.File, Line: s.Line, Mistakes: []string{}})
	}
	for _, m := range mistake.Catalogue() {
		for variant, knobs := range m.Variants {
			answers, _ := reference.Leader{Knobs: knobs}.Ask(context.Background(), suite.Questions())
			isCaught := false
			for i, answer := range answers {
				if suite.Scenarios[i].Problems(answer) == nil {
					continue
				}
				isCaught = true
				if s := &c.Scenarios[i]; !slices.Contains(s.Mistakes, m.ID) {
					s.Mistakes = append(s.Mistakes, m.ID)
					c.By[m.ID] = append(c.By[m.ID], s.Name)
				}
			}
			if !isCaught {
				c.Uncaught = append(c.Uncaught, fmt.Sprintf("%s (variant %d)", m.ID, variant+1))
			}
		}
	}
	for i, s := range suite.Scenarios {
		c.checkScenario(c.Scenarios[i].Mistakes, s)
	}
	return c
}

// checkScenario notes what an instructor should know about one scenario.
func (c *Coverage) checkScenario(caught []string, s scenario.Scenario) {
	place := fmt.Sprintf("%s (%s:%d)", s.Name, s.File, s.Line)
	for _, id := range s.Mistakes() {
		if !slices.Contains(caught, id) {
			c.Untrue = append(c.Untrue, place+" does not catch "+id)
		}
	}
	onlyHere := func(id string) bool { return len(c.By[id]) == 1 }
	switch {
	case s.Bonus():
	case len(caught) == 0:
		c.Idle = append(c.Idle, place)
	case !slices.ContainsFunc(caught, onlyHere):
		c.Redundant = append(c.Redundant, place)
	}
}
