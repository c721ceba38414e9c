package explain

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// The instructor's words reach a student in two ways: as a mistake that a feature file names, and
// as the description of a scenario. Neither is verified, and a program that is wrong everywhere
// fails the instructor's scenarios too. So the words are used only if the wrong answers are
// confined to the scenarios that the words are about.

// fewScenarios is the largest number of untagged scenarios that may fail for the same reason while an
// instructor's mistake still counts as the explanation. A special case rarely occurs in more
// scenarios than this, whereas a basic mistake fails dozens.
const fewScenarios = 3

// failures returns the first case of each test that fails because of a draft, in order.
func (d draft) failures() counterexample.Cases {
	var first counterexample.Cases
	seen := map[*course.Test]bool{nil: true}
	for _, rule := range d.part.Rules {
		for _, c := range rule.Failed {
			if !seen[c.Test] && d.cases.Contains(c) {
				seen[c.Test] = true
				first = append(first, c)
			}
		}
	}
	return first
}

func isScenario(c *counterexample.Case) bool { return c.Test.Kind == course.Scenario }

// isAsWritten reports whether a case has the request exactly as a scenario states it, as opposed to a
// renamed copy.
func isAsWritten(c *counterexample.Case) bool { return isScenario(c) && c.IsPublished }

func isAnswered(c *counterexample.Case) bool { return c.Got.Fault == nil }

// withInstructorNames returns a draft for each instructor-defined mistake that explains d, or d alone
// if no such mistake does. A mistake explains d if all tests with the mistake's tag get a wrong
// answer, and at most fewScenarios other scenarios do. A cause that Muster has verified is replaced
// only if it fails no other scenario. The result also includes d if one scenario with a description
// remains unexplained.
func (d draft) withInstructorNames() []draft {
	var drafts []draft
	others := d.failures().Filter(isScenario)
	for _, id := range slices.Sorted(maps.Keys(d.part.Mistakes)) {
		hasTag := func(c *counterexample.Case) bool { return c.Test != nil && slices.Contains(c.Test.Mistakes(), id) }
		tagged := d.failures().Filter(hasTag).Filter(isAnswered)
		if len(tagged) > 0 && len(tagged) == countTests(d.part.Cases.Filter(hasTag)) {
			drafts = append(drafts, d.calledAs(d.part.Mistakes[id], tagged))
			others = others.Without(tagged)
		}
	}

	isVerified := d.ID != mistake.Unknown && !d.Symptom
	if drafts == nil || len(others) > fewScenarios || isVerified && len(others) > 0 {
		return []draft{d}
	}
	if d.cases = others; d.describedCase() != nil {
		drafts = append(drafts, d)
	}
	return drafts
}

// calledAs returns a copy of d that has the title and the hint of the instructor's mistake own, and
// covers only the given cases.
func (d draft) calledAs(own course.Mistake, cases counterexample.Cases) draft {
	d.cases = cases
	d.Finding = mistake.Finding{Shows: isAnswered, Mistake: mistake.Mistake{
		ID:    own.ID,
		Title: text.EscapeLine(own.Title),
		Hint:  text.EscapeLine(own.Hint),
	}}
	if written := cases.Filter(isAsWritten); len(written) > 0 {
		d.Case = written[0] // The instructor's words are about this case, so it is not shrunk.
		d.What = fmt.Sprintf("You fail the scenario \"%s\".", text.EscapeLine(d.Case.Test.Name))
	}
	return d
}

func countTests(cases counterexample.Cases) int {
	tests := map[*course.Test]bool{}
	for _, c := range cases {
		tests[c.Test] = true
	}
	return len(tests)
}

// describedCase returns the case of the scenario that fails because of d, if exactly one scenario
// fails and it has a description. Otherwise it returns nil: when several scenarios fail, the
// description of one is unlikely to name the cause. It also returns nil if Muster already has an
// explanation or a case for the mistake.
func (d draft) describedCase() *counterexample.Case {
	scenarios := d.failures().Filter(isScenario)
	hasOwnWords := d.ID != mistake.Unknown && (!d.Symptom || d.What != "")
	if hasOwnWords || d.Case != nil || len(scenarios) != 1 {
		return nil
	}

	// A timeout can end its level, and then it is not known which other scenarios fail.
	if c := scenarios[0]; isAsWritten(c) && c.Test.Description != "" && !c.Got.HasFault(group.TimedOut) {
		return c
	}
	return nil
}

// withDescription returns the draft with the description of a scenario, if describedCase finds one.
// The description is about that scenario's own case, so the draft gets this case, not shrunk.
func (d draft) withDescription() draft {
	if c := d.describedCase(); c != nil {
		d.Case = c
		described := fmt.Sprintf("This case is the scenario \"%s\". %s", c.Test.Name, c.Test.Description)
		d.Detail = strings.TrimSpace(caseDetail(c, d.Mistake) + " " + text.EscapeLine(described))
	}
	return d
}
