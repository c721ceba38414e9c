package main

import (
	"strings"
	"sync"
	"testing"

	"muster/grader/internal/cli"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
)

// liveEffects says what the output of live has if a program makes a mistake.
var liveEffects = map[string]string{
	"overlapping-ranges":        "WRONG orders 4: read by A and B instead of A",
	"start-ignores-remainder":   "WRONG orders 3: read by A and B instead of ",
	"remainder-dropped":         "WRONG orders 6: read by nobody instead of A",
	"one-based-partitions":      "WRONG orders 0: read by nobody instead of B",
	"unsubscribed-topic":        "WRONG clicks 1: read by nobody instead of ",
	"leader-topics-only":        "WRONG clicks 0 1: read by nobody instead of ",
	"empty-members-dropped":     "WRONG C gets no assignment",
	"arrival-order":             "WRONG orders 0-3: read by A instead of B",
	"numeric-member-order":      "WRONG orders 0-3: read by A instead of B",
	"round-robin-across-topics": "WRONG orders 0 2: read by A instead of B",
	"global-assignment":         "WRONG orders 3: read by A instead of B",
	"position-carried-over":     ": read by ",
	"unknown-topic-assigned":    `WRONG member "B" should get none of topic "refunds"`,
	"newer-version-refused":     "the run stops here: your answer is an error",
	"little-endian-lengths":     "the run stops here: your answer is an error",
}

// TestLive tries a program that finishes all steps, and one that cannot. The
// others are in TestLiveAllMistakes, which has the build tag proof.
func TestLive(t *testing.T) {
	testLive(t, "overlapping-ranges", "newer-version-refused")
}

// testLive runs programs with these mistakes at the same time. The output must
// show the effect on the group, and say what to do next.
func testLive(t *testing.T, ids ...string) {
	t.Helper()
	type result struct {
		code      int
		out, errs string
	}
	var mu sync.Mutex
	results := map[string]result{}
	var wait sync.WaitGroup
	for _, id := range ids {
		m, ok := mistake.ByID(id)
		if !ok {
			t.Fatalf("there is no mistake %s", id)
		}
		dir := gradertest.Mutant(t, m.Variants[0])
		wait.Go(func() {
			code, out, errs := call("live", dir)
			mu.Lock()
			defer mu.Unlock()
			results[id] = result{code, out, errs}
		})
	}
	wait.Wait()
	for _, id := range ids {
		t.Run(id, func(t *testing.T) {
			r := results[id]
			if r.code != cli.ExitWrong || r.errs != "" || !strings.Contains(r.out, liveEffects[id]) || !strings.HasSuffix(r.out, "It says what is wrong in your program.\n") {
				t.Errorf("exit %d\n%s\n%s", r.code, r.out, r.errs)
			}
		})
	}
}

// A program can be wrong in the group although it passes all checks.
func TestLiveOnlyInGroup(t *testing.T) {
	code, out, errs := call("live", gradertest.Solution(t, gradertest.AssignBegins, `func AssignRange(topics []Topic, members []Member) (Assignment, error) {
	a, err := assignRange(topics, members)
	for id, topics := range a { // another name for a static member
		if strings.HasPrefix(id, "Worker-1") {
			delete(a, id)
			a["Worker-2"] = topics
		}
	}
	return a, err
}

func assignRange(topics []Topic, members []Member) (Assignment, error) {
`, "\t\"slices\"\n", "\t\"slices\"\n\t\"strings\"\n"))
	if code != cli.ExitWrong || errs != "" || !strings.Contains(out, "WRONG member \"D\" is missing from your answer") {
		t.Errorf("exit %d\n%s\n%s", code, out, errs)
	}
}
