//go:build slow

package grading

import (
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
)

func TestRareBugsCostTheSameWithEverySeed(t *testing.T) {
	t.Parallel()
	other, err := LoadCourse(course.Sources{Features: gradertest.Features(), Seed: 7})
	if err != nil {
		t.Fatal(err)
	}

	for name, isRare := range rareBugs {
		var points []int
		for _, c := range []*course.Course{shipped(), other} {
			scorecard, err := Score(t.Context(), failingAt(isRare), c)
			if err != nil {
				t.Fatal(err)
			}
			points = append(points, scorecard.Points)
		}
		if points[0] == 100 || points[0] != points[1] {
			t.Errorf("%s: %v points", name, points)
		}
	}
}
