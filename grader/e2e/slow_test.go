//go:build slow

package e2e

import (
	"slices"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// These tests need only Go, but each builds and grades several programs or waits for timeouts.

func TestSlowCommands(t *testing.T) {
	t.Parallel()
	runScripts(t, "testdata/slow", gradertest.Shipped())
}

// These transcripts are like those of TestCommands, but each has dozens of builds.
func TestSlowCommandsWithOwnCourse(t *testing.T) {
	t.Parallel()
	runScripts(t, "testdata/commands/slow", gradertest.Course())
}

// Shrinking uses a short timeout, which a slow first answer must not turn into a false case.
func TestHangIsShownOnARequestThatHangs(t *testing.T) {
	t.Parallel()
	dir := gradertest.Solution(t,
		gradertest.After(gradertest.AssignBegins, "warmUp(); for len(members) == 3 {}"),
		gradertest.After("// Topic is a topic and the number of its partitions.\n",
			"var warmUp = sync.OnceFunc(func() { time.Sleep(300 * time.Millisecond) })"),
		gradertest.ImportInAssign("sync"), gradertest.ImportInAssign("time"))

	if r := grade(t, dir); len(r.Problems[0].Case.Members) != 3 {
		t.Errorf("%s %s", r.Next, r.Problems[0].Case.Request)
	}
}

func TestDebugOutputCostsNothing(t *testing.T) {
	t.Parallel()
	prints := `fmt.Printf("members: %v", members); for range members[:min(len(members), 100)] { fmt.Print(members) }`
	dir := gradertest.Solution(t, gradertest.After(gradertest.AssignBegins, prints), gradertest.ImportInAssign("fmt"))

	if r := grade(t, dir); r.Points != 100 {
		t.Errorf("%d points. %s", r.Points, r.Next)
	}
}

// Only practice gives up on a slow answer, only in a rule that has failed, and never at a cost.
func TestFailedRuleDoesNotWait(t *testing.T) {
	t.Parallel()
	const code = `if len(members) == 1 && len(topics) == 1 && topics[0].Partitions == 1 { return nil, nil }
		if len(members) == 66 || len(topics) == 1 && topics[0].Partitions == 999 { time.Sleep(time.Second) }`
	dir := gradertest.Solution(t, gradertest.After(gradertest.AssignBegins, code), gradertest.ImportInAssign("time"))

	statuses := func(r *report.Report) (inFailedRule, inOtherRule string) {
		byName := map[string]string{}
		for _, test := range r.Tests {
			byName[test.Name] = test.Status
		}
		return byName["66 members for 213 partitions"], byName["Three members for 999 partitions"]
	}

	practice, whole := grade(t, dir), gradeWith(t, dir, must(shipped()), final())
	if a, b := statuses(practice); a != report.NotRun || b != report.Passed {
		t.Errorf("in practice, the slow tests are %q and %q", a, b)
	}
	if a, b := statuses(whole); a != report.Passed || b != report.Passed {
		t.Errorf("for a final score, the slow tests are %q and %q", a, b)
	}
	if practice.Points != whole.Points || slices.Contains(namedIn(practice), "no-answer") {
		t.Errorf("practice has %d points, not %d, with %v", practice.Points, whole.Points, namedIn(practice))
	}
}

// Decoding base64 leaves room for up to two more bytes, which a slice expression could reach.
func TestGoDecoderGetsExactlyItsBytes(t *testing.T) {
	t.Parallel()
	const check = `if cap(metadata) > len(metadata) { panic("spare capacity") }`

	if r := grade(t, gradertest.Solution(t, gradertest.After(gradertest.DecodeBegins, check))); r.Points != 100 {
		t.Errorf("%d points. %s", r.Points, r.Next)
	}
}
