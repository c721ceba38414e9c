package gradertest

import (
	"context"
	"testing"

	"muster/grader/internal/kafka/group"
)

// LeaderFunc is a program that runs in the test's own process.
type LeaderFunc func(group.Question) group.Answer

// Ask implements group.Leader.
func (f LeaderFunc) Ask(_ context.Context, q group.Question) (group.Answer, error) { return f(q), nil }

// Close does nothing, since there is no process to end.
func (LeaderFunc) Close() {}

// AskAll returns the answers of a leader to some requests, whatever faults they have.
func AskAll(t testing.TB, leader group.Leader, questions ...group.Question) []group.Answer {
	t.Helper()
	answers := make([]group.Answer, len(questions))
	for i, q := range questions {
		var err error
		if answers[i], err = leader.Ask(t.Context(), q); err != nil {
			t.Fatal(err)
		}
	}
	return answers
}
