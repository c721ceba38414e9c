package report

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
)

func smallExercise() course.Exercise {
	page, err := os.ReadFile(filepath.Join(gradertest.Course(), "starter", "README.md"))
	if err != nil {
		panic(err)
	}
	return course.Exercise{"README.md": string(page)}
}

// A lesson is one section of the exercise.
func TestFindLesson(t *testing.T) {
	lessons := lessonsOf(smallExercise())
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

// Only Markdown's own headings and links count, and not what looks like them in code.
func TestSections(t *testing.T) {
	const page = "Title\n=====\n\n```python\n# a comment\nf[0](x)\n```\n\n" +
		"## Next\n\nSee [*this* page](a.md).\n\n| a |\n|---|\n| 1 |\n"

	got := sections("README.md", page)
	if len(got) != 2 || got[0].Anchor != "title" || got[1].Heading != "Next" {
		t.Fatalf("the sections are %+v", got)
	}
	for _, want := range []string{"# a comment\nf[0](x)", "<p>See <em>this</em> page.</p>", `<th scope="col">a`} {
		if all := string(got[0].Text + got[1].Text); !strings.Contains(all, want) {
			t.Errorf("%q is not in %q", want, all)
		}
	}
}
