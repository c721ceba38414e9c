package report

import (
	"bytes"
	"html/template"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync"

	"muster/grader/internal/explain"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
)

// lesson is a section of the exercise, without the sections inside it.
type lesson struct {
	Heading string
	Text    template.HTML
}

var (
	headingMark  = regexp.MustCompile(`(?m)^#+ `)
	markdownLink = regexp.MustCompile(`\[([^\]]+)\]\([^)]+\)`)
)

var root = "." // is different in tests

// exercise returns the text of the exercise. The page has no lessons if the person who
// grades is in another folder.
var exercise = sync.OnceValue(func() string {
	text, _ := os.ReadFile(filepath.Join(root, explain.Exercise)) // none is as good as an empty one
	return strings.ReplaceAll(string(text), "\r\n", "\n")
})

// findLesson returns the section that the Lesson of a mistake names, or nil.
// Links in it are plain text, since a page shows only this section.
func findLesson(link string) *lesson {
	for _, section := range headingMark.Split(exercise(), -1)[1:] {
		heading, content, _ := strings.Cut(section, "\n")
		if explain.LessonLink(heading) != link {
			continue
		}
		content = markdownLink.ReplaceAllString(content, "$1")
		var out bytes.Buffer
		if err := goldmark.New(goldmark.WithExtensions(extension.Table)).Convert([]byte(content), &out); err != nil {
			return nil
		}
		return &lesson{heading, template.HTML(strings.ReplaceAll(out.String(), "<th>", `<th scope="col">`))}
	}
	return nil
}
