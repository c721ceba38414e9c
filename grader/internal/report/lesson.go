package report

import (
	"bytes"
	"html/template"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"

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

// readPage returns a page of the exercise. A report has no lessons if the person who grades
// is in another folder.
func readPage(name string) string {
	text, _ := os.ReadFile(filepath.Join(root, name)) // none is as good as an empty one
	return strings.ReplaceAll(string(text), "\r\n", "\n")
}

// findLesson returns the section that the Lesson of a mistake names, or nil.
// Links in it are plain text, since a page shows only this section.
func findLesson(link string) *lesson {
	page, _, _ := strings.Cut(link, "#")
	for _, section := range headingMark.Split(readPage(page), -1)[1:] {
		heading, content, _ := strings.Cut(section, "\n")
		if explain.LessonLink(path.Base(page)+"#"+heading) != link {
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
