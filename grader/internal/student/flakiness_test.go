//go:build nightly && linux

package student

import (
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
)

// The programs of these tests miss a limit narrowly. On a busy machine they get the benefit
// of the doubt, so the tests need a quiet one.

// A slow program is late, and nothing else is wrong with it, however long it takes and
// however long the requests are.
func TestSlowProgram(t *testing.T) {
	for _, size := range []int{1, 20_000} {
		for _, slow := range []string{"1200 ms", "1500 ms", "2200 ms"} {
			t.Run(slow, func(t *testing.T) {
				t.Parallel()
				requests, correct := padded(size)
				answers := sendAll(t, withFaults(t, slow+"@m2"), testLimits(time.Second), requests[:3])

				checkOutcome(t, answers[:3], correct, "rrf")
				checkFault(t, answers[2], group.TimedOut, "your program did not answer within 1s")
			})
		}
	}
}

// The time for starting is not taken from the first request, and not added to it either.
func TestSlowStart(t *testing.T) {
	for fault, outcome := range map[string]string{"600 ms": "rr", "1200 ms": "ff"} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			requests, correct := twelve()
			answers := sendAll(t, withFaults(t, "slow start", fault), testLimits(time.Second), requests[:2])
			checkOutcome(t, answers, correct, outcome)
		})
	}
}
