package summary

import (
	"cmp"
	"embed"
	"fmt"
	"html/template"
	"io"
	"net/url"
	"slices"

	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

//go:embed page.tmpl concern.tmpl page.css table.js offer.js
var pageFiles embed.FS

var pageFunctions = template.FuncMap{
	"count":             text.Count,
	"describeGradebook": describeGradebook,
	"drawCase":          report.CaseHTML,
	"drawListing":       report.ListingHTML,
	"percent":           percent,
	"size":              size,
	"studentPage":       studentPage,
}

// page is what the template shows.
type page struct {
	*Class
	StyleSheet  template.CSS
	PlaceScript template.JS
	Graded      int
	LargestCard int     // LargestCard counts the submissions that make the commonest mistake.
	Students    []Entry // Students is sorted by Rank.
}

// WriteHTML writes a class as one page, which links to the pages of the students and needs
// no other file.
func WriteHTML(w io.Writer, c *Class) error {
	p := page{Class: c, StyleSheet: template.CSS(report.StyleSheet), PlaceScript: report.PlaceScript}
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

	aboutClass := template.FuncMap{
		"hasGradebook": func() bool { return c.Gradebook != nil },
		"shownName":    c.shownName,
		"scale":        c.scale,
	}
	templates, err := template.New("").Funcs(pageFunctions).Funcs(aboutClass).ParseFS(pageFiles, "*")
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

// ScoreHeading returns the heading of the column with the final scores.
func (p page) ScoreHeading() string {
	switch {
	case p.Gradebook != nil:
		return fmt.Sprint("Gradebook, of ", p.Maximum)
	case p.Maximum != 0:
		return fmt.Sprint("Score, of ", p.Maximum)
	}
	return "Points"
}

// ScoreInWords returns what that column has for a submission. Its tags say why it has no score, or another.
func (p page) ScoreInWords(e Entry) string {
	switch {
	case p.Maximum == 0 && e.Score != nil:
		return fmt.Sprint(e.Points)
	case e.CellsDiffer:
		return "no single score"
	}
	return e.Cell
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
