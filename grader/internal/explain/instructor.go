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

// An instructor can explain a failure in two ways: by defining a mistake in a feature file, or by
// giving a scenario a description. Muster cannot verify either explanation, and a program with a more
// basic bug fails those scenarios too. So the instructor's text is shown only if the failures are
// largely confined to the scenarios that it describes.

// fewScenarios is how many scenarios without a mistake's tag may also fail before that
// instructor-defined mistake is rejected as the explanation. A special case rarely occurs in more
// scenarios than this, whereas a basic mistake fails dozens.
const fewScenarios = 3

// failures returns the tests that d causes to fail, in order, each represented by its first failing
// case.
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

// withInstructorNames replaces d with a draft for each instructor-defined mistake that explains it.
// It returns d alone if there is no such mistake.
//
// A mistake explains d if every test with the mistake's tag gets a wrong answer, and at most
// fewScenarios other scenarios fail. If Muster has already verified the cause of d, no other scenario
// may fail. If exactly one other scenario fails and it has a description, d is kept as well, to
// explain that scenario.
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

// calledAs returns a copy of d that covers only the given cases, and takes its title and hint from
// own, a mistake that the instructor has defined.
func (d draft) calledAs(own course.Mistake, cases counterexample.Cases) draft {
	d.cases = cases
	d.Finding = mistake.Finding{Shows: isAnswered, Mistake: mistake.Mistake{
		ID:    own.ID,
		Title: text.EscapeLine(own.Title),
		Hint:  text.EscapeLine(own.Hint),
	}}
	if written := cases.Filter(isAsWritten); len(written) > 0 {
		d.Case = written[0] // The instructor's text describes this exact case, so do not shrink it.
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

// withDescription adds a scenario's description to the draft, if describedCase finds a suitable
// scenario. The draft then shows that scenario's case unshrunk, so that it matches the description.
func (d draft) withDescription() draft {
	if c := d.describedCase(); c != nil {
		d.Case = c
		described := fmt.Sprintf("This case is the scenario \"%s\". %s", c.Test.Name, c.Test.Description)
		d.Detail = strings.TrimSpace(caseDetail(c, d.Mistake) + " " + text.EscapeLine(described))
	}
	return d
}
