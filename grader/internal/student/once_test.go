//go:build unix

package student

import (
	"context"
	"testing"
	"time"
)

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
