package explain

import (
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake/misread"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// lessonOn returns the link of the first visible rule that tests a field of the subscription, or "".
//
// The first rule that fails will not do, since a crash at a name also fails the tests of the version.
// A rule tests a field if it rejects an answer in which only that field is wrong.
func lessonOn(field misread.Field, c *course.Course) string {
	for rule, test := range c.Tests() {
		if rule.Hidden || test.Op != group.Decode || test.Published == nil {
			continue
		}

		correct := reference.Leader{}.Answer(test.Published.Request).Subscription
		if _, hasField := field.Number(correct); hasField && test.Published.Judge(wrongIn(field, *correct)) != nil {
			return rule.Lesson
		}
	}
	return ""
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
