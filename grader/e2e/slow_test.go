//go:build slow

package e2e

import (
	"maps"
	"slices"
	"testing"

	"muster/grader/internal/gradertest"
)

// These tests need only Go, but each builds and grades several programs or waits for timeouts.

func TestOtherScreens(t *testing.T) {
	isEveryday := func(name string) bool { return slices.Contains(everydayScreens, name) }
	checkScreens(t, slices.DeleteFunc(slices.Sorted(maps.Keys(screens)), isEveryday))
}

func TestSlowCommands(t *testing.T) {
	t.Parallel()
	runScripts(t, "testdata/slow")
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
