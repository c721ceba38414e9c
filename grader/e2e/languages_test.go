//go:build nightly

package e2e

import (
	"testing"

	"muster/grader/internal/gradertest"
)

// Each starter gets the welcome, and a solution that is built on it finishes all levels.
func TestLanguages(t *testing.T) {
	t.Parallel()
	runScripts(t, "testdata/languages", gradertest.Shipped())
}

func TestStepsInOtherLanguages(t *testing.T) {
	t.Parallel()
	for _, style := range []string{"python-slices", "python-struct", "javascript", "java"} {
		t.Run(style, func(t *testing.T) { checkSteps(t, style) })
	}
}

func TestOptionalStepsInPython(t *testing.T) { checkOptionalSteps(t, "python-slices") }

func TestSampleSubmissions(t *testing.T) {
	t.Parallel()
	otherSeed := must(shippedWith(100))

	for _, s := range samples(t) {
		if s.isClumsy() {
			continue
		}

		t.Run(s.name, func(t *testing.T) {
			t.Parallel()
			c := must(shipped())
			if s.isCorrect() { // it passes with any seed, and the suite flakiness tries the usual one
				c = otherSeed
			}
			s.check(t, c, settings())
		})
	}
}
