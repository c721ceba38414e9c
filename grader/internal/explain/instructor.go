package explain

import (
	"fmt"
	"strings"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// This file brings the instructor's words into the problems: the mistakes that scenarios define by a
// wrong answer, new words for built-in mistakes, and the descriptions of scenarios.

// withStated adds a diagnosis for each mistake that the program has shown by giving a stated wrong
// answer. One bug counts once, so such a diagnosis takes the place of any other that could have caused
// that answer. unexplained has the wrong answers that no built-in mistake accounts for.
func (p *Part) withStated(
	diagnoses []diagnosis, stated []mistake.Finding, unexplained counterexample.Cases,
) []diagnosis {
	var own []diagnosis
	for _, f := range stated {
		f.Detail = describeScenario(f.Case.Test)
		named := diagnosis{Finding: f, part: p, rule: p.firstRuleWith(f.Shows)}
		if f.Case.Test.Op != p.Op { // A lead scenario is in none of this part's rules.
			named.rule = p.firstRuleWith(unexplained.Contains)
		}

		var kept []diagnosis
		for _, d := range diagnoses {
			if d.Shows(f.Case) {
				named.rule = min(named.rule, d.rule) // The diagnoses are sorted by this index.
			} else {
				kept = append(kept, d)
			}
		}
		own, diagnoses = append(own, named), kept
	}
	return append(own, diagnoses...)
}

// reword replaces the problem's title and advice by the course's, if it has any for the mistake.
func (p *Problem) reword(c *course.Course) {
	words := c.Mistakes[p.ID]
	if words.Title != "" {
		p.Title = text.EscapeLine(words.Title)
	}
	if words.Hint != "" {
		p.What, p.Hint = "", text.EscapeLine(words.Hint)
	}
}

// describeScenario returns sentences that name the scenario of a case, and quote its description.
func describeScenario(test *course.Test) string {
	described := fmt.Sprintf("This case is the scenario \"%s\". %s", test.Name, test.Description)
	return text.EscapeLine(strings.TrimSpace(described))
}

// describedCase returns the case of the scenario that fails because of d, if exactly one scenario
// fails and it has a description. Otherwise it returns nil: when several scenarios fail, the
// description of one is unlikely to name the cause. It also returns nil if Muster already has an
// explanation or a case for the mistake.
func (d diagnosis) describedCase() *counterexample.Case {
	isScenario := func(c *counterexample.Case) bool { return c.Test != nil && c.Test.Kind == course.Scenario }
	var scenarios counterexample.Cases // A scenario ends at its first failure, so each is here once.
	for _, rule := range d.part.Rules {
		scenarios = append(scenarios, rule.Failed.Filter(isScenario).Filter(d.cases.Contains)...)
	}

	hasOwnWords := d.ID != mistake.Unknown && (!d.Symptom || d.What != "")
	if hasOwnWords || d.Case != nil || len(scenarios) != 1 {
		return nil
	}

	// A timeout can end its level, and then it is not known which other scenarios fail.
	if c := scenarios[0]; c.IsPublished && c.Test.Description != "" && !c.Got.HasFault(group.TimedOut) {
		return c
	}
	return nil
}

// withDescription adds a scenario's description to the diagnosis, if describedCase finds a suitable
// scenario. The diagnosis then shows that scenario's case unshrunk, so that it matches the description.
func (d diagnosis) withDescription() diagnosis {
	if c := d.describedCase(); c != nil {
		d.Case = c
		d.Detail = strings.TrimSpace(caseDetail(c, d.Mistake) + " " + describeScenario(c.Test))
	}
	return d
}
