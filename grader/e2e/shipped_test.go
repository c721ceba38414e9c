//go:build slow

package e2e

import (
	"slices"
	"strings"
	"testing"

	"github.com/sebdah/goldie/v2"

	"muster/grader/internal/explain"
	"muster/grader/internal/gradertest"
)

func TestStepsInGo(t *testing.T) { checkSteps(t, "go") }

func TestOptionalStepsInGo(t *testing.T) { checkOptionalSteps(t, "go") }

// The golden files have the screen that students read in many situations. They are
// for people to read, too: each sentence must be true, and lead to the next step.
func TestScreens(t *testing.T) {
	t.Parallel()
	hanging := []string{"endless-loop", "round-robin-never-ends"}

	for name, edits := range screens {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			how := settings()
			if slices.Contains(hanging, name) {
				how = impatient()
			}
			how.Tracing = explain.TraceIfNeeded

			dir := gradertest.Solution(t, edits...)
			r := gradeWith(t, dir, must(shipped()), how)
			shown := []byte(screenOf(t, r))
			checkCrowdedVerdictFits(t, *r)

			// These strategies go through maps, so their listings differ from run to run.
			if strings.HasPrefix(name, "sticky") || strings.HasPrefix(name, "cooperative") {
				shown = shown[verdictBegins.FindIndex(shown)[0]:]
			}
			goldie.New(t, goldie.WithFixtureDir("testdata/screens")).Assert(t, name, shown)
		})
	}
}
