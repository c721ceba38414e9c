package report

import (
	"errors"
	"fmt"
	"html/template"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/text"

	"github.com/yuin/goldmark/v2/ast"
	"github.com/yuin/goldmark/v2/extension"
	extensionast "github.com/yuin/goldmark/v2/extension/ast"
	"github.com/yuin/goldmark/v2/parser"
	"github.com/yuin/goldmark/v2/renderer/html"
	goldmarktext "github.com/yuin/goldmark/v2/text"
)

// A lesson is one section of the exercise, excluding its subsections.
type lesson struct {
	Heading string
	Anchor  string // Anchor is the section's id in the HTML page.
	Text    template.HTML
	link    string // link is the section's address, as a rule's Lesson gives it.
}

// These parse and render the exercise, which has tables.
var (
	markdownParser   = parser.New(parser.WithExtensions(extension.NewTableParser()))
	markdownRenderer = html.New(html.WithExtensions(extension.NewTableHTMLRenderer()))
)

// focusable lets the keyboard reach the boxes that may scroll. In the exercise's own text, < is escaped.
var focusable = strings.NewReplacer("<pre>", `<pre tabindex="0">`, "<table>", `<table tabindex="0">`)

// lessonsOf returns the sections of an exercise. The HTML report embeds them all, so that its links
// work wherever the file is sent.
func lessonsOf(exercise course.Exercise) []lesson {
	var lessons []lesson
	for _, page := range slices.Sorted(maps.Keys(exercise)) {
		lessons = append(lessons, sections(page, exercise[page])...)
	}
	return lessons
}

// sections converts a page of Markdown to HTML, and splits it at its headings. It drops any text
// before the first heading.
func sections(page, markdown string) []lesson {
	source := []byte(strings.ReplaceAll(markdown, "\r\n", "\n"))
	document := markdownParser.Parse(source)
	adaptToPage(document)

	var lessons []lesson
	for block := range document.Children() {
		if h, isHeading := block.(*ast.Heading); isHeading {
			heading := goldmarktext.NewLines(h.Source()).Str(source)
			anchor := anchorOf(heading)
			link := path.Join(path.Dir(explain.Exercise), page) + "#" + anchor
			lessons = append(lessons, lesson{Heading: heading, Anchor: anchor, link: link})
		} else if len(lessons) > 0 {
			var rendered strings.Builder
			_ = markdownRenderer.Render(&rendered, source, block) // Writing to memory cannot fail.
			lessons[len(lessons)-1].Text += template.HTML(focusable.Replace(rendered.String()))
		}
	}
	return lessons
}

var notInAnchor = regexp.MustCompile(`[^\pL\pN _-]`)

// anchorOf returns the anchor that Markdown viewers generate for a heading.
func anchorOf(heading string) string {
	return strings.ReplaceAll(notInAnchor.ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
}

// adaptToPage replaces each link or image below parent by its text, since the HTML report is a single
// file without the link targets. It also marks the header cells of tables for screen readers.
func adaptToPage(parent ast.Node) {
	for node := parent.FirstChild(); node != nil; {
		next := node.NextSibling()
		adaptToPage(node)

		switch {
		case node.Kind() == ast.KindLink, node.Kind() == ast.KindImage:
			for node.HasChildren() {
				parent.InsertBefore(node, node.FirstChild())
			}
			parent.RemoveChild(node)
		case parent.Kind() == extensionast.KindTableHeader:
			node.SetAttribute("scope", goldmarktext.NewMultiLineValue("col", goldmarktext.IdentityDecoder))
		}
		node = next
	}
}

// BuiltInNote says that the built-in course is used.
const BuiltInNote = "This is Muster's built-in course, since there is no other one here."

// MoveLinks applies LinkFrom to the report's links into the exercise.
func (r *Report) MoveLinks(root string) {
	r.Lesson = LinkFrom(root, r.Lesson)
	for i := range r.Problems {
		r.Problems[i].Lesson = LinkFrom(root, r.Problems[i].Lesson)
	}
}

// LinkFrom returns the path of a link into the exercise, if the exercise's folder lies in root.
func LinkFrom(root, link string) string {
	if link == "" || course.IsWebLink(link) {
		return link
	}
	return filepath.ToSlash(filepath.Join(root, link))
}

// findLesson returns the section that link points to, or nil. The link may come from LinkFrom.
func findLesson(lessons []lesson, link string) *lesson {
	for _, l := range lessons {
		if strings.HasSuffix(link, l.link) && !course.IsWebLink(link) {
			return &l
		}
	}
	return nil
}

// CheckLesson returns an error if the Lesson of a level or a rule names a file that does not exist,
// or a heading that its Markdown file does not have. The file is relative to the folder root.
// CheckLesson does not follow web addresses.
func CheckLesson(root, link string) error {
	if link == "" || course.IsWebLink(link) {
		return nil
	}

	file, anchor, _ := strings.Cut(link, "#")
	source, err := os.ReadFile(filepath.Join(root, file))
	if errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("there is no file %s", file)
	} else if err != nil {
		return err
	}
	if anchor == "" || filepath.Ext(file) != ".md" {
		return nil
	}

	for _, section := range sections(file, string(text.Decode(source))) {
		if section.Anchor == anchor {
			return nil
		}
	}
	return fmt.Errorf("%s has no heading for #%s", file, anchor)
}
