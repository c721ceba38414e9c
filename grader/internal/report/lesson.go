package report

import (
	"bytes"
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"

	"github.com/yuin/goldmark"
	"github.com/yuin/goldmark/extension"
)

// lesson is a section of the exercise, without the sections inside it.
type lesson struct {
	Heading string
	Anchor  string // its id in the page
	Text    template.HTML
	link    string // see explain.LessonLink
}

var (
	headingMark  = regexp.MustCompile(`(?m)^#+ `)
	markdownLink = regexp.MustCompile(`\[([^\]]+)\]\([^)]+\)`)
)

// lessonsOf returns the sections of an exercise. A page has them all, so that its links work
// wherever it is sent.
func lessonsOf(exercise course.Exercise) []lesson {
	var lessons []lesson
	for _, page := range slices.Sorted(maps.Keys(exercise)) {
		lessons = append(lessons, sections(page, exercise[page])...)
	}
	return lessons
}

func sections(page, source string) []lesson {
	source = strings.ReplaceAll(source, "\r\n", "\n")

	var lessons []lesson
	for _, section := range headingMark.Split(source, -1)[1:] {
		heading, content, _ := strings.Cut(section, "\n")
		link := explain.LessonLink(page + "#" + heading)
		_, anchor, _ := strings.Cut(link, "#")
		lessons = append(lessons, lesson{Heading: heading, Anchor: anchor, Text: toHTML(content), link: link})
	}
	return lessons
}

// toHTML converts Markdown. Links become plain text, since a page has no files beside it.
func toHTML(markdown string) template.HTML {
	markdown = markdownLink.ReplaceAllString(markdown, "$1")

	var out bytes.Buffer
	converter := goldmark.New(goldmark.WithExtensions(extension.Table))
	_ = converter.Convert([]byte(markdown), &out) // writing to a buffer cannot fail
	return template.HTML(strings.ReplaceAll(out.String(), "<th>", `<th scope="col">`))
}

// findLesson returns the section that the Lesson of a problem names, or nil.
func findLesson(lessons []lesson, link string) *lesson {
	for _, l := range lessons {
		if l.link == link {
			return &l
		}
	}
	return nil
}

// CheckLesson returns an error if the Lesson of a level or a rule names a file that does not exist,
// or a heading that its Markdown file does not have. The file is relative to the working directory.
// CheckLesson does not follow web addresses.
func CheckLesson(link string) error {
	if link == "" || course.IsWebLink(link) {
		return nil
	}

	file, anchor, _ := strings.Cut(link, "#")
	source, err := os.ReadFile(file)
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("there is no file %s", file)
	} else if err != nil {
		return err
	}
	if anchor == "" || filepath.Ext(file) != ".md" {
		return nil
	}

	for _, section := range sections(file, string(source)) {
		if section.Anchor == anchor {
			return nil
		}
	}
	return fmt.Errorf("%s has no heading for #%s", file, anchor)
}
