//go:build steady && linux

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
				questions, right := padded(size)
				answers, run := askAll(t, withFaults(t, slow+"@m2"), testLimits(time.Second), questions)

				checkOutcome(t, answers[:3], right, "rrf")
				checkFault(t, answers[2], group.TimedOut, "your program did not answer within 1s")
				checkNote(t, run, "")
			})
		}
	}
}

// Where the system does not tell a program's own time, a question is asked again before its
// program is called late.
func TestWallTime(t *testing.T) {
	for fault, outcome := range map[string]string{
		"slow once": "rrrr",
		"600 ms@m2": "rrrr",
		"sleep@m2":  "rrf-",
		"loop@m2":   "rrf-",
	} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			program := withFaults(t, fault)
			program.wallTime = true

			questions, right := twelve()
			answers, run := askAll(t, program, testLimits(short), questions[:4])
			checkOutcome(t, answers, right, outcome)
			checkNote(t, run, "")
		})
	}
}
