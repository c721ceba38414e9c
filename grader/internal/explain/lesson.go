package explain

import (
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake/misread"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// ruleOn returns the first visible rule that tests a field of the subscription, or nil.
//
// The first rule that fails will not do, since a crash at a name also fails the tests of the version.
// A rule tests a field if it rejects an answer in which only that field is wrong.
func ruleOn(field misread.Field, c *course.Course) *course.Rule {
	for rule, test := range c.Tests() {
		if rule.Hidden || test.Op != group.Decode || test.Published == nil {
			continue
		}

		correct := reference.Leader{}.Answer(test.Published.Request).Subscription
		if _, hasField := field.Number(correct); hasField && test.Published.Judge(wrongIn(field, *correct)) != nil {
			return rule
		}
	}
	return nil
}

// whyRuleFails returns Problem.WhyRuleFails for the diagnosis of a misread field.
func (d diagnosis) whyRuleFails() string {
	current := d.part.Rules[d.rule]
	hasNoResult := func(c *counterexample.Case) bool { return c.Got.Subscription == nil }

	switch {
	case !comesBefore(current.Rule, ruleOn(d.Misreading.Field, d.part.Course), d.part.Course):
		return ""
	case len(current.Failed.WithFault(group.TimedOut)) > 0:
		return "A timeout at a later field fails its tests too."
	case slices.ContainsFunc(current.Failed, hasNoResult):
		return "A crash or an error at a later field fails its tests too."
	}
	return ""
}

// comesBefore reports whether the course has a rule of the given name before another, which may be nil.
func comesBefore(name string, other *course.Rule, c *course.Course) bool {
	isSeen := false
	for rule := range c.Tests() {
		if rule == other {
			return isSeen
		}
		isSeen = isSeen || rule.Name == name
	}
	return false
}

// wrongIn returns an answer that differs from s in one of the fields that s has.
func wrongIn(field misread.Field, s group.Subscription) group.Answer {
	s.Topics = slices.Clone(s.Topics)
	switch field {
	case misread.Version:
		s.Version++
	case misread.Count:
		s.Topics = append(s.Topics, "x")
	case misread.UserData:
		s.UserData = append(slices.Clone(s.UserData), 'x')
	default:
		s.Topics[field.Index()] += "x"
	}
	return group.Answer{Subscription: &s}
}
