package summary

import (
	"cmp"
	"embed"
	"html/template"
	"io"
	"net/url"
	"slices"

	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

//go:embed page.tmpl page.css page.js
var pageFiles embed.FS

var pageFunctions = template.FuncMap{
	"count":             text.Count,
	"describeGradebook": describeGradebook,
	"drawCase":          report.CaseHTML,
	"percent":           percent,
	"size":              size,
	"studentPage":       studentPage,
}

// page is what the template shows.
type page struct {
	*Class
	StyleSheet  template.CSS
	Graded      int
	LargestCard int     // LargestCard counts the submissions that make the commonest mistake.
	Students    []Entry // Students is sorted by Rank.
}

// WriteHTML writes a class as one page, which links to the pages of the students and needs
// no other file.
func WriteHTML(w io.Writer, c *Class) error {
	p := page{Class: c, StyleSheet: template.CSS(report.StyleSheet)}
	byRank := func(a, b Entry) int { return cmp.Compare(p.Rank(a), p.Rank(b)) }
	p.Students = slices.SortedStableFunc(slices.Values(c.Submissions), byRank)
	for _, e := range c.Submissions {
		if e.Score != nil {
			p.Graded++
		}
	}
	for _, card := range c.Mistakes {
		p.LargestCard = max(p.LargestCard, len(card.By))
	}

	templates, err := template.New("").Funcs(pageFunctions).ParseFS(pageFiles, "page.*")
	if err != nil {
		return err
	}
	return templates.ExecuteTemplate(w, "class", p)
}

// Rank returns the sort key of a submission: its score, or -1 if it has none, so that submissions
// without a score come first.
func (p page) Rank(e Entry) float64 {
	if score, ok := p.scoreOf(e); ok {
		return score
	}
	return -1
}

// studentPage returns the URL of a student's page, relative to the class's page.
func studentPage(name string) string { return StudentsFolder + "/" + url.PathEscape(name+".html") }
