//go:build unix

package student

import (
	"context"
	"runtime"
	"slices"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
)

// Failures use up the allowance of one call, and the next call has a new one.
func TestAllowance(t *testing.T) {
	t.Parallel()
	for fault, outcome := range map[string]string{
		"panic@m1,m2": "rffrffrffrffrffrff---",
		"sleep@m1":    "rf-------------------",
		"overflow@m2": "rrf------------------",
	} {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			l := withFaults(t, fault).Leader(testLimits(time.Second))
			defer l.Close()

			questions, right := twelve()
			answers, _ := l.Ask(t.Context(), slices.Repeat(questions[:3], 7))
			checkOutcome(t, answers, slices.Repeat(right[:3], 7), outcome)

			answers, _ = l.Ask(t.Context(), questions[3:6])
			checkOutcome(t, answers, right[3:], "rrr")
		})
	}
}

// After a hang, small questions get little time. Large ones still get all of it, unless the
// program has not answered anything.
func TestPatience(t *testing.T) {
	t.Parallel()
	small, _ := twelve()
	large := group.Question{Members: make([]group.Member, 20), Topics: []group.Topic{{Partitions: 200}}}
	hangsAlways := habits{hangs: true}
	hangsSometimes := habits{hangs: true, answers: true}
	limits := DefaultLimits()

	for _, c := range []struct {
		name     string
		question group.Question
		habits   habits
		want     time.Duration
	}{
		{name: "small", question: small[3], want: limits.Request},
		{name: "large", question: large, want: limits.Request},
		{name: "small, after a hang", question: small[3], habits: hangsSometimes, want: 102 * time.Millisecond},
		{name: "large, after a hang", question: large, habits: hangsSometimes, want: limits.Request},
		{name: "large, after only hangs", question: large, habits: hangsAlways, want: unansweredWait},
	} {
		l := (&Program{static: true}).Leader(limits)
		l.history.habits = c.habits
		if wait := l.patience(c.habits.hangs).forQuestions([]*exchange{{question: c.question}}); wait != c.want {
			t.Errorf("%s: waits %v, not %v", c.name, wait, c.want)
		}
	}
}

// A program that has run out of memory gets less of it, but only until it answers something.
func TestLessMemory(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("memory is limited on Linux only")
	}
	t.Parallel()
	questions, right := twelve()
	l := withFaults(t, "fills memory@m0", "needs 32 MiB@m1,m3").Leader(testLimits(patient))
	defer l.Close()

	var answers []group.Answer
	for i := range 4 {
		answer, _ := l.Ask(t.Context(), questions[i:i+1])
		answers = append(answers, answer...)
	}
	checkOutcome(t, answers, right, "ffrr")
	checkFault(t, answers[1], group.Exited, "your program ran out of memory before it answered")
}

func TestFork(t *testing.T) {
	t.Parallel()
	questions, right := twelve()
	l := withFaults(t, "unflushed", "no answer@m1").Leader(testLimits(short))
	l.Ask(t.Context(), questions[:2])
	l.Close()
	l.history.ownTime = l.limits.Run

	fork := l.Fork()
	defer fork.Close()
	if _, run := fork.Ask(t.Context(), nil); !run.Unflushed || !fork.history.hangs {
		t.Errorf("the fork knows only %+v", fork.history.habits)
	}
	answers, _ := fork.Ask(t.Context(), questions[:1])
	checkOutcome(t, answers, right, "r")
}

func TestStoppedGrader(t *testing.T) {
	t.Parallel()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()

	questions, right := twelve()
	answers, _ := withFaults(t).Leader(testLimits(patient)).Ask(ctx, questions[:2])
	checkOutcome(t, answers, right, "--")
	checkFault(t, answers[0], group.NotAsked, "the grader was stopped before your program answered this")
}

func TestLimitOfTheRun(t *testing.T) {
	t.Parallel()
	limits := testLimits(patient)
	limits.Run = 2 * time.Second

	questions, right := twelve()
	answers, _ := askAll(t, withFaults(t, "sleep@m4"), limits, questions)
	checkOutcome(t, answers, right, "rrrr--------")
	checkFault(t, answers[4], group.NotAsked, "the time for all requests together (2s) was over*")
}
