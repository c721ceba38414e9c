package report

import (
	"strings"
	"testing"
)

func init() { root = "../../.." }

// A lesson is one section of the exercise, and its links are plain text.
func TestFindLesson(t *testing.T) {
	allLessons(t)
	got := findLesson("starter/README.md#order-of-the-members")
	if got == nil || got.Heading != "Order of the members" || !strings.HasPrefix(string(got.Text), "<p><code>consumer-10</code> comes before") ||
		!strings.HasSuffix(string(got.Text), "in exactly this way.</p>\n") {
		t.Errorf("found %+v", got)
	}
	if got := findLesson("starter/README.md#mistakes-to-watch-for"); got == nil || strings.Contains(string(got.Text), "](") || strings.Contains(string(got.Text), "href") {
		t.Errorf("found %+v", got)
	}
	for _, name := range []string{"", "starter/README.md", "#nowhere"} {
		if got := findLesson(name); got != nil {
			t.Errorf("%q is %+v", name, got)
		}
	}
}

// allLessons returns a report that shows the whole exercise.
func allLessons(t *testing.T) *Report {
	t.Helper()
	r := New("x")
	for _, section := range headingMark.Split(exercise(), -1)[1:] {
		heading, _, _ := strings.Cut(section, "\n")
		if findLesson(LessonLink(heading)) == nil {
			t.Errorf("%s is not found", heading)
		}
		r.Mistakes = append(r.Mistakes, Mistake{Title: heading, Lesson: LessonLink(heading)})
	}
	return r
}
