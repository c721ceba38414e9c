package gradertest

import (
	"context"

	"muster/grader/internal/kafka/group"
)

// LeaderFunc is a program that runs in the test's own process.
type LeaderFunc func(group.Question) group.Answer

// Ask implements group.Leader.
func (f LeaderFunc) Ask(_ context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	answers := make([]group.Answer, len(questions))
	for i, q := range questions {
		answers[i] = f(q)
	}
	return answers, group.Run{}
}

// Close does nothing, since there is no process to end.
func (LeaderFunc) Close() {}
