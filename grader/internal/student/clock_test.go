//go:build unix

package student

import (
	"context"
	"os"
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
		{"computes", 50 * ms, 50 * ms, true, 50 * ms},
		{"computes in four threads", 50 * ms, 200 * ms, true, 50 * ms},
		{"has a fifth of a processor", 50 * ms, 10 * ms, true, 10 * ms},
		{"gets no processor", 200 * ms, 0, true, 4 * ms},
		{"sleeps", 50 * ms, 0, false, 50 * ms},
		{"slept after computing", 50 * ms, 20 * ms, false, 50 * ms},
	} {
		if got := ownPart(c.passed, c.used, c.ready); got != c.want {
			t.Errorf("%s: %v of %v, want %v", c.name, got, c.passed, c.want)
		}
	}
}

// padded returns the questions of twelve, each with a topic whose name has size
// bytes, which nobody subscribes to.
func padded(size int) (questions []group.Question, right []group.Answer) {
	questions, right = twelve()
	for i := range questions {
		questions[i].Topics = append(questions[i].Topics, group.Topic{Name: strings.Repeat("x", size)})
	}
	return questions, right
}

// Whatever ends a program, its input does not end in the middle of a request.
func TestInputIsNotCut(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		name         string
		request, run time.Duration
		stop         time.Duration
	}{
		{"silence", short, time.Minute, time.Minute},
		{"limit of the run", patient, short, time.Minute},
		{"stopped", patient, time.Minute, short},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			program := withFaults(t, "reads slowly")
			limits := testLimits(c.request)
			limits.Run = c.run
			ctx, cancel := context.WithTimeout(t.Context(), c.stop)
			defer cancel()
			questions, _ := padded(50_000)
			l := program.Leader(limits)
			answers, _ := l.Ask(ctx, questions)
			l.Close()
			for i, got := range answers {
				if !got.HasFault(group.TimedOut) && !got.HasFault(group.NotAsked) {
					t.Errorf("question %d: got %+v", i, got.Fault)
				}
			}
			if _, err := os.Stat(program.home + "/cut"); err == nil {
				t.Error("the program found the end of its input in the middle of a line")
			}
		})
	}
}
