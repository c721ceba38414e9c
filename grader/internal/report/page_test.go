package report

import (
	"iter"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/net/html"
)

// pageStart is the start of every page. The content security policy only holds for
// what comes after it.
const pageStart = "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n" +
	`<meta http-equiv="Content-Security-Policy" content="default-src 'none'; `

// Every page works with a screen reader and without a network.
func TestPages(t *testing.T) {
	for name, text := range testPages(t) {
		t.Run(name, func(t *testing.T) {
			if !strings.HasPrefix(text, pageStart) {
				t.Errorf("it starts with %.60q", text)
			}

			root := parse(t, text)
			checkHeadings(t, root)
			checkLabels(t, root)
			checkIDs(t, root)
			checkSelfContained(t, root)
			checkNotEmpty(t, root)
		})
	}
}

// checkHeadings checks that there is one h1, that it comes first, and that no level
// is left out.
func checkHeadings(t *testing.T, root *html.Node) {
	heading := regexp.MustCompile("^h[1-6]$")
	level := 0
	for n := range elements(root) {
		if !heading.MatchString(n.Data) {
			continue
		}

		here := int(n.Data[1] - '0')
		if here > level+1 || (here == 1) != (level == 0) {
			t.Errorf("%s %q comes after h%d", n.Data, textIn(n), level)
		}
		level = here
	}

	if level == 0 {
		t.Error("no heading")
	}
}

// checkLabels checks that pictures, scrolling regions and inputs have a label, and
// table headers a scope.
func checkLabels(t *testing.T, root *html.Node) {
	for n := range elements(root) {
		switch n.Data {
		case "svg":
			if attribute(n, "role") != "img" || attribute(n, "aria-label") == "" {
				t.Errorf("a picture without a label: %v", n.Attr)
			}
		case "div", "section":
			if attribute(n, "tabindex") != "" && attribute(n, "aria-label") == "" {
				t.Errorf("a region without a label: %v", n.Attr)
			}
		case "input":
			if n.Parent.Data != "label" || textIn(n.Parent) == "" {
				t.Errorf("an input without a label: %v", n.Attr)
			}
		case "th":
			if attribute(n, "scope") == "" || textIn(n) == "" {
				t.Errorf("a table header without a scope: %q", textIn(n))
			}
		case "title":
			if textIn(n) == "" {
				t.Error("no title")
			}
		}
	}
}

// checkIDs checks that ids are unique and that links within the page have a target.
func checkIDs(t *testing.T, root *html.Node) {
	seen := map[string]bool{}
	for n := range elements(root) {
		if id := attribute(n, "id"); id != "" {
			if seen[id] {
				t.Errorf("two elements have the id %q", id)
			}
			seen[id] = true
		}
	}
	for n := range elements(root) {
		if to, inside := strings.CutPrefix(attribute(n, "href"), "#"); inside && !seen[to] {
			t.Errorf("a link to %q has no target", to)
		}
	}
}

// checkSelfContained tests that the page needs no other file, and has no script but that for the steps.
func checkSelfContained(t *testing.T, root *html.Node) {
	loading := []string{"src", "srcset", "data", "poster", "action", "formaction", "background", "ping", "xlink:href"}

	for n := range elements(root) {
		switch n.Data {
		case "link", "base", "iframe", "object", "embed", "img", "image", "use", "form":
			t.Errorf("<%s>", n.Data)
		case "script":
			if n.FirstChild == nil || n.FirstChild.Data != string(stepScript) {
				t.Errorf("the script %q", textIn(n))
			}
		case "style":
			css := textIn(n)
			if strings.Contains(css, "url(") || strings.Contains(css, "@import") {
				t.Error("the style sheet loads another file")
			}
			if !strings.Contains(css, "@media print") {
				t.Error("the style sheet is not complete")
			}
		}

		for _, a := range n.Attr {
			inside := strings.HasPrefix(a.Val, "#")
			if slices.Contains(loading, a.Key) || strings.HasPrefix(a.Key, "on") || a.Key == "href" && !inside {
				t.Errorf("<%s %s=%q>", n.Data, a.Key, a.Val)
			}
		}
	}
}

// checkNotEmpty checks that parts which a report does not have leave no heading and
// no empty box.
func checkNotEmpty(t *testing.T, root *html.Node) {
	withText := strings.Fields("p h1 h2 h3 ul ol li dl dt dd pre code strong summary figure a")
	for n := range elements(root) {
		if slices.Contains(withText, n.Data) && textIn(n) == "" {
			t.Errorf("an empty <%s> in <%s %v>", n.Data, n.Parent.Data, n.Parent.Attr)
		}

		if n.Data == "section" || n.Data == "details" {
			first := n.FirstChild.NextSibling
			if strings.TrimSpace(textIn(n)) == textIn(first) {
				t.Errorf("nothing below %q", textIn(first))
			}
		}
	}
}

func elements(root *html.Node) iter.Seq[*html.Node] {
	return func(yield func(*html.Node) bool) {
		for n := range root.Descendants() {
			if n.Type == html.ElementNode && !yield(n) {
				return
			}
		}
	}
}

// textIn returns the text in an element, without spaces around it.
func textIn(n *html.Node) string {
	var out strings.Builder
	for d := range n.Descendants() {
		if d.Type == html.TextNode {
			out.WriteString(d.Data)
		}
	}
	return strings.TrimSpace(out.String())
}

func attribute(n *html.Node, key string) string {
	for _, a := range n.Attr {
		if a.Key == key {
			return a.Val
		}
	}
	return ""
}
