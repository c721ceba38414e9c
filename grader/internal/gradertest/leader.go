package gradertest

import (
	"context"
	"testing"

	"muster/grader/internal/kafka/group"
)

// LeaderFunc adapts a function to group.Leader, so that a test can fake a student's program without
// starting a process.
type LeaderFunc func(group.Request) group.Answer

// Send implements group.Leader.
func (f LeaderFunc) Send(_ context.Context, req group.Request) (group.Answer, error) {
	return f(req), nil
}

// Close does nothing, since there is no process to end.
func (LeaderFunc) Close() {}

// SendAll sends requests to a leader, and returns its answers. An error ends the test, but an
// answer with a fault is returned like any other.
func SendAll(t testing.TB, leader group.Leader, requests ...group.Request) []group.Answer {
	t.Helper()
	answers := make([]group.Answer, len(requests))
	for i, req := range requests {
		answer, err := leader.Send(t.Context(), req)
		check(t, err)
		answers[i] = answer
	}
	return answers
}
