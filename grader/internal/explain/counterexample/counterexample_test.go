package counterexample

import (
	"slices"
	"testing"

	"muster/grader/internal/kafka/group"
)

func TestGatherEndsAtACrashOnInvalidBytes(t *testing.T) {
	valid := group.Request{Op: group.Decode, Metadata: make([]byte, 10)}
	invalid := group.Request{Op: group.Decode, Metadata: make([]byte, 1)}
	requests := slices.Values([]group.Request{valid, valid, invalid, invalid, valid})

	for crashes, want := range map[bool]int{true: 3, false: 5} {
		program := crashingIf(func(group.Request) bool { return crashes })
		if got := len(Gather(t.Context(), program, requests)); got != want {
			t.Errorf("crashes is %v: %d requests were sent, want %d", crashes, got, want)
		}
	}
}
