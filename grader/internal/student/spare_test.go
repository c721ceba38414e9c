//go:build unix

package student

import (
	"context"
	"testing"
	"time"

	"muster/grader/internal/gradertest"
)

func TestSpareServesOnlyTheSameSettings(t *testing.T) {
	t.Parallel()
	requests, correct := twelve()
	program, limits := withFaults(t), testLimits(patient)
	program.AllowSpares()
	program.Prestart(limits, 2)
	program.Prestart(limits, 1)
	spares := program.spares.waiting[limits.startSettings()]
	if len(spares) != 2 {
		t.Fatalf("there are %d spares", len(spares))
	}

	processOf := func(limits Limits) *process {
		leader := program.Leader(limits)
		defer leader.Close()
		checkOutcome(t, gradertest.SendAll(t, leader, requests[0]), correct, "r")
		return leader.process
	}
	rehashed, longer := limits, limits
	rehashed.HashSeed++
	longer.Request *= 2
	if processOf(rehashed) == spares[0] || processOf(longer) != spares[0] {
		t.Error("the spare depends on the timeout, or not on the environment")
	}

	program.spares.end()
	select {
	case <-spares[1].gone:
	default:
		t.Error("the unused spare is still running")
	}
}

func TestKnownHangIsNotAwaitedAgain(t *testing.T) {
	t.Parallel()
	requests, _ := twelve()

	ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
	defer cancel()

	// Only a program that has printed something is known to have started.
	for fault, timesOut := range map[string]bool{"sleep@m1": true, "600 ms@m0": false} {
		program := withFaults(t, fault)
		outputs, err := program.RunOnce(ctx, program.ForHang(testLimits(time.Hour)), requests[:2])
		if err != nil || outputs[0].Answer == nil || outputs[1].TimedOut != timesOut {
			t.Errorf("%s: got %+v and %v", fault, outputs, err)
		}
	}
}
