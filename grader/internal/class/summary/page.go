package summary

import (
	"cmp"
	"embed"
	"html/template"
	"io"
	"net/url"
	"slices"

	"muster/grader/internal/class/gradebook"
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

// LacksRow reports whether the gradebook has no row of its own for a student of a submission.
func (p page) LacksRow(e Entry) bool {
	isAboutEntry := func(r gradebook.Remark) bool { return r.Name == e.Name }
	return p.Gradebook != nil && slices.ContainsFunc(p.Gradebook.Unmatched, isAboutEntry)
}

// rates is a level's table of pass rates.
type rates struct {
	LevelCount
	Graded int
}

// RatesOf returns the table for a level.
func (p page) RatesOf(l LevelCount) rates { return rates{LevelCount: l, Graded: p.Graded} }

// studentPage returns the URL of a student's page, relative to the class's page.
func studentPage(name string) string { return StudentsFolder + "/" + url.PathEscape(name+".html") }
