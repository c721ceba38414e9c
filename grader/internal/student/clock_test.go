//go:build unix

package student

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
)

// A program that waits for a processor is not late, and one that sleeps is.
func TestOwnTime(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		name         string
		passed, used time.Duration
		ready        bool
		want         time.Duration
	}{
		{name: "computes", passed: 50 * ms, used: 50 * ms, ready: true, want: 50 * ms},
		{name: "computes in four threads", passed: 50 * ms, used: 200 * ms, ready: true, want: 50 * ms},
		{name: "has a fifth of a processor", passed: 50 * ms, used: 10 * ms, ready: true, want: 10 * ms},
		{name: "gets no processor", passed: 200 * ms, used: 0, ready: true, want: 4 * ms},
		{name: "sleeps", passed: 50 * ms, used: 0, want: 50 * ms},
		{name: "slept after computing", passed: 50 * ms, used: 20 * ms, want: 50 * ms},
	} {
		if got := ownPart(c.passed, c.used, c.ready); got != c.want {
			t.Errorf("%s: %v of %v, want %v", c.name, got, c.passed, c.want)
		}
	}
}

// padded returns the requests of twelve, each with a topic whose name has size
// bytes, which nobody subscribes to.
func padded(size int) (requests []group.Request, correct []group.Answer) {
	requests, correct = twelve()
	for i := range requests {
		requests[i].Topics = append(requests[i].Topics, group.Topic{Name: strings.Repeat("x", size)})
	}
	return requests, correct
}

// Whatever ends a program, its input does not end in the middle of a request.
func TestInputIsNotCut(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name          string
		timeout, stop time.Duration
	}{
		{name: "silence", timeout: short, stop: time.Minute},
		{name: "stopped", timeout: patient, stop: short},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			program := withFaults(t, "reads slowly")
			marks := filepath.Join(program.scratch.Dir, c.name)
			if err := errors.Join(os.MkdirAll(marks, 0o700), program.scratch.Chown(marks)); err != nil {
				t.Fatal(err)
			}

			limits := testLimits(c.timeout)
			limits.Start = c.timeout
			ctx, cancel := context.WithTimeout(t.Context(), c.stop)
			defer cancel()

			requests, _ := padded(500_000)
			if got, err := program.Leader(limits).Send(ctx, requests[0]); !got.HasFault(group.TimedOut) && err == nil {
				t.Errorf("got %+v", got.Fault)
			}

			if _, err := os.Stat(marks + "/cut"); err == nil {
				t.Error("the program found the end of its input in the middle of a line")
			}
		})
	}
}
