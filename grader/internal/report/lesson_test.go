package report

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
)

func shippedExercise() course.Exercise {
	page, err := os.ReadFile(filepath.Join(gradertest.Root(), "starter", "README.md"))
	if err != nil {
		panic(err)
	}
	return course.Exercise{"README.md": string(page)}
}

// A lesson is one section of the exercise.
func TestFindLesson(t *testing.T) {
	lessons := lessonsOf(shippedExercise())
	got := findLesson(lessons, "starter/README.md#order-of-the-members")
	if got == nil || got.Heading != "Order of the members" || !strings.Contains(string(got.Text), "<code>consumer-10") {
		t.Errorf("found %+v", got)
	}

	for _, link := range []string{"", "starter/README.md", "#nowhere"} {
		if got := findLesson(lessons, link); got != nil {
			t.Errorf("%q is %+v", link, got)
		}
	}
}

// TestPages checks that the link has a target.
func TestPageLinksToExercise(t *testing.T) {
	if !strings.Contains(reportHTML(t, oneMistake()), `<a href="#order-of-the-members">`) {
		t.Error("there is no link")
	}
}
