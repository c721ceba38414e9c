// Package scenario reads the feature files. Each scenario becomes a question
// and a list of checks on its answer, so that a Suite can ask all questions at
// once, of any group.Leader.
package scenario

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Suite is the content of a set of feature files without faults.
type Suite struct{ Scenarios []Scenario }

// Scenario is one scenario, or one row of a scenario outline.
type Scenario struct {
	Feature  string // name of the feature it belongs to
	Name     string
	File     string // slash path, relative to the folder of the feature files
	Line     int
	Tags     []string // each with its @
	Steps    string   // as text, one on each line
	Question group.Question
	checks   []check
}

// check is one Then step.
type check struct {
	line     int
	problems func(group.Answer) []string // one sentence for each problem
}

// Bonus reports whether the scenario goes beyond the lesson. Such a scenario
// is reported, but does not count.
func (s Scenario) Bonus() bool { return slices.Contains(s.Tags, "@bonus") }

// Mistakes returns the ids in the scenario's @mistake:ID tags: the mistakes
// that it claims to catch.
func (s Scenario) Mistakes() []string {
	var ids []string
	for _, t := range s.Tags {
		if id, ok := strings.CutPrefix(t, "@mistake:"); ok {
			ids = append(ids, id)
		}
	}
	return ids
}

// maxProblems limits how many problems Problems returns, because an answer can be
// wrong in thousands of partitions.
const maxProblems = 100

// Problems returns the problems of an answer, one sentence for each, or nil if
// the answer passes every check.
func (s Scenario) Problems(a group.Answer) []string {
	if a.Fault != nil {
		return []string{a.Fault.Detail}
	}
	var problems []string
	for _, c := range s.checks {
		for _, p := range c.problems(a) {
			if slices.Contains(problems, p) {
				continue
			}
			if len(problems) == maxProblems {
				return append(problems, "and more")
			}
			problems = append(problems, p)
		}
	}
	return problems
}

// Questions returns the question of each scenario.
func (s Suite) Questions() []group.Question {
	questions := make([]group.Question, len(s.Scenarios))
	for i, sc := range s.Scenarios {
		questions[i] = sc.Question
	}
	return questions
}

// wrongChecks returns a fault for each check that a correct program fails.
func (s Suite) wrongChecks() []Fault {
	var faults []Fault
	for _, sc := range s.Scenarios {
		answer := reference.Leader{}.Answer(sc.Question)
		for _, c := range sc.checks {
			if problems := c.problems(answer); len(problems) > 0 {
				faults = append(faults, Fault{File: sc.File, Line: c.line,
					Problem: "a correct program fails this step. It would be told: " + problems[0],
					Advice:  "change the step so that it expects Kafka's answer"})
			}
		}
	}
	return faults
}

const tagTerm = `\s*~?@[^\s@|&;,]+\s*`

var tagFilter = regexp.MustCompile(`^` + tagTerm + `((&&|,)` + tagTerm + `)*$`)

// ParseTagFilter parses a tag filter, written as for godog, and returns a function that
// reports whether a scenario matches. "~@a" means not @a, "@a && @b" means
// both, and "@a,@b" means one of them. An empty filter matches every scenario.
func ParseTagFilter(filter string) (func(Scenario) bool, error) {
	if strings.TrimSpace(filter) == "" {
		return func(Scenario) bool { return true }, nil
	}
	if !tagFilter.MatchString(filter) {
		return nil, fmt.Errorf("%q is not a tag filter: write @a, ~@a for not, @a && @b for both, @a,@b for either", filter)
	}
	return func(s Scenario) bool {
		return slices.ContainsFunc(strings.Split(filter, ","), func(allOf string) bool {
			return !slices.ContainsFunc(strings.Split(allOf, "&&"), func(term string) bool {
				tag, not := strings.CutPrefix(strings.TrimSpace(term), "~")
				return slices.Contains(s.Tags, tag) == not
			})
		})
	}, nil
}
