package gradertest

import (
	"fmt"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// OneMemberQuestions returns twelve questions, with one member each, m0 to m11,
// and the right answers.
func OneMemberQuestions() (questions []group.Question, right []group.Answer) {
	for i := range 12 {
		q := group.Question{
			Op:      group.Assign,
			Topics:  []group.Topic{{Name: "a", Partitions: int32(i + 1)}},
			Members: []group.Member{{ID: fmt.Sprint("m", i), Topics: []string{"a"}}},
		}
		questions = append(questions, q)
		right = append(right, reference.Leader{}.Answer(q))
	}
	return questions, right
}
