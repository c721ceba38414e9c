//go:build slow

package e2e

import (
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
)

// A process that is full at its second request is not replaced again and again.
func TestFullMemoryCostsTheRule(t *testing.T) {
	t.Parallel()
	const fills = "for calls++; calls > 1; { kept = append(kept, bytes.Repeat([]byte{1}, 1<<20)) }"
	dir := gradertest.Solution(t,
		gradertest.After(gradertest.AssignBegins, fills),
		gradertest.After("// Topic is a topic and the number of its partitions.\n", "var calls int; var kept [][]byte"),
		gradertest.ImportInAssign("bytes"))

	oneRule := must(must(shipped()).Select(course.Selection{Names: []string{"2-range/1-ranges.feature"}}))
	if r := gradeWith(t, dir, oneRule, final()); r.Passed > 0 {
		t.Errorf("%d tests pass", r.Passed)
	}
}

// A decoder may allocate what a false length claims before it refuses the bytes, even if garbage
// has been collected before its first request.
func TestGarbageOfFalseLengthsCostsNothing(t *testing.T) {
	t.Parallel()
	wasteful := gradertest.After(gradertest.MainBegins, `for s := ""; len(s) < 10_000; { s += "abcd" }`)
	dir := gradertest.Solution(t, append(edits{wasteful}, allocatesFirst...)...)

	if r := grade(t, dir); r.Points != 100 {
		t.Errorf("%d points. %s", r.Points, r.Next)
	}
}
