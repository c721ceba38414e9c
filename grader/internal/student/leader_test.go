//go:build unix

package student

import (
	"context"
	"errors"
	"testing"
	"time"
)

// What a program has done before changes no limit.
func TestLimitsDoNotAdapt(t *testing.T) {
	t.Parallel()
	questions, right := twelve()
	program := withFaults(t, "loop@m0", "panic@m1,m3", "600 ms@m2,m4")

	checkOutcome(t, askAll(t, program, testLimits(1500*time.Millisecond), questions[:5]), right, "ffrfr")
}

// A process is kept until it fails. This one ends after three answers.
func TestProcessIsKept(t *testing.T) {
	t.Parallel()
	questions, right := twelve()
	answers := askAll(t, withFaults(t, "third is the last"), testLimits(patient), questions)

	checkOutcome(t, answers, right, "rrrfrrrfrrrf")
}

func TestStoppedGrader(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()

	questions, _ := twelve()
	_, err := withFaults(t, "sleep").Leader(testLimits(patient)).Ask(ctx, questions[0])
	if !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}
