package report

import (
	"strings"
	"testing"
)

func init() { root = "../../.." }

// A lesson is one section of the exercise.
func TestFindLesson(t *testing.T) {
	got := findLesson("starter/README.md#order-of-the-members")
	if got == nil || got.Heading != "Order of the members" || !strings.Contains(string(got.Text), "<code>consumer-10") {
		t.Errorf("found %+v", got)
	}

	for _, link := range []string{"", "starter/README.md", "#nowhere"} {
		if got := findLesson(link); got != nil {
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
