package quiz

import (
	"errors"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// A Syllabus is what a course asks of its students, as far as a quiz needs to know. Something is asked
// if a program that gets it wrong fails a public rule with points.
type Syllabus struct {
	// Ops has group.Decode, group.Assign or both, in that order.
	Ops []group.Op

	// Topics is how many topics a subscription may have: 0, 1 or 2.
	Topics int

	// These say whether a subscription may have user data, a version above 0, and the fields of that version.
	UserData, Versions, LaterFields bool

	// Mistakes has those of the assignorMistakes that a student must avoid.
	Mistakes []string
}

// These are the ids of the mistakes that decide what a group may look like.
const (
	numericOrder   = "numeric-member-order"
	topicsTogether = "global-assignment"
	membersDropped = "empty-members-dropped"
	arrivalOrder   = "arrival-order"
	unsubscribed   = "unsubscribed-topic"
	remainderLast  = "remainder-to-last"
)

var assignorMistakes = []string{numericOrder, topicsTogether, membersDropped, arrivalOrder, unsubscribed, remainderLast}

// NewSyllabus returns the syllabus of a course, or an error if the course leaves nothing to ask.
func NewSyllabus(c *course.Course) (Syllabus, error) {
	var s Syllabus
	for _, op := range []group.Op{group.Decode, group.Assign} {
		if asked := c.AskedOps(); slices.Contains(asked, op) || slices.Contains(asked, group.Lead) {
			s.Ops = append(s.Ops, op)
		}
	}
	if s.Ops == nil {
		return s, errors.New("a quiz asks about the decoder and the range assignor, but this course has no public " +
			"rule with points for either. Give such a rule points, or name another course with --features")
	}

	decoderFails := func(k reference.Knobs) bool { return fails(c, group.Decode, reference.Leader{Knobs: k}.Answer) }
	s.UserData = decoderFails(reference.Knobs{NoUserData: reference.ReadButDropped})
	s.Versions = decoderFails(reference.Knobs{RefuseFrom: 1})
	s.LaterFields = decoderFails(reference.Knobs{AfterUserData: reference.TailRefused})
	if decoderFails(reference.Knobs{FirstTopic: reference.LastKept}) {
		s.Topics = 2
	} else if fails(c, group.Decode, withoutTopics) {
		s.Topics = 1
	}

	assignorFails := func(k reference.Knobs) bool { return fails(c, group.Assign, reference.Leader{Knobs: k}.Answer) }
	for _, id := range assignorMistakes {
		if slices.ContainsFunc(mistake.Named(id).Variants, assignorFails) {
			s.Mistakes = append(s.Mistakes, id)
		}
	}
	return s, nil
}

// fails reports whether a program with the given answers fails a test of op, or of the whole job, that asks
// something of a student.
func fails(c *course.Course, op group.Op, answer func(group.Request) group.Answer) bool {
	isWrong := func(r course.Request) bool { return r.Judge(answer(r.Request)) != nil }
	for rule, test := range c.Tests() {
		if rule.Asks() && (test.Op == op || test.Op == group.Lead) && slices.ContainsFunc(test.Requests(), isWrong) {
			return true
		}
	}
	return false
}

// withoutTopics answers like a decoder that never reads a topic.
func withoutTopics(req group.Request) group.Answer {
	a := reference.Leader{}.Answer(req)
	if a.Subscription != nil {
		a.Subscription.Topics = nil
	}
	for id := range a.Assignment {
		a.Assignment[id] = nil
	}
	return a
}

func (s Syllabus) asks(mistakeID string) bool { return slices.Contains(s.Mistakes, mistakeID) }
