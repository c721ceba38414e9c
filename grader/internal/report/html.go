package report

import (
	"bytes"
	"embed"
	"html/template"
	"io"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// templateFiles leaves out hidden files, such as macOS's ._report.tmpl.
//
//go:embed [^.]*.tmpl [^.]*.css
var templateFiles embed.FS

// StyleSheet is the CSS that all pages share, including the colours.
//
//go:embed style.css
var StyleSheet []byte

// templates holds the templates of all pages. html/template escapes the report's text to suit the
// context in which it appears.
var templates = template.Must(template.New("").Funcs(template.FuncMap{
	"escape":         text.EscapeLine,
	"followScript":   func() template.JS { return followScript },
	"placeScript":    func() template.JS { return PlaceScript },
	"stepScript":     func() template.JS { return stepScript },
	"stepScriptHash": stepScriptHash,
}).ParseFS(templateFiles, "*.tmpl", "*.css"))

// WriteHTML writes the report as a self-contained HTML page. It has scripts only if r.Follow is set
// or there is code to step through, and works without them. Sections without content are omitted.
func WriteHTML(w io.Writer, r *Report) error {
	page := reportPage{Report: r, Rules: r.rules(), Sections: lessonsOf(r.Exercise)}
	for _, p := range r.ToFix() {
		page.Cards = append(page.Cards, problemView{
			Problem: p,
			Details: details(p, ""),
			Case:    r.caseOf(p.Case),
			Listing: newListingView(p),
			Reading: findLesson(page.Sections, p.Lesson),

			LoadingNote: loadingNote(p),
		})
	}

	// The steps have ids, so a page can have those of only one listing.
	if page.Cards != nil && page.Cards[0].Listing != nil {
		page.HasSteps, page.Cards[0].Listing.HasSteps = true, true
	}
	if r.InClass {
		page.Adjusted, page.Reasons = r.adjustmentList(), r.scoreReasons()
	}
	if page.Cards == nil {
		page.Reading = findLesson(page.Sections, r.Lesson)
	}
	return templates.ExecuteTemplate(w, "report", page)
}

// CaseHTML renders a failing case as an HTML fragment for another page that uses StyleSheet. label
// stands beside the wrong answer. If onlyAnswer is true, the request and the expected answer are left
// out, since they stand above.
func CaseHTML(c *explain.Drawing, label string, onlyAnswer bool) (template.HTML, error) {
	view := newCaseView(c, "")
	view.GotLabel, view.OnlyAnswer = label, onlyAnswer

	var drawing bytes.Buffer
	err := templates.ExecuteTemplate(&drawing, "case", view)
	return template.HTML(drawing.String()), err
}

// ListingHTML renders the code of a problem with its values, as CaseHTML does its case. It returns "" if the
// problem has no listing.
func ListingHTML(p explain.Problem) (template.HTML, error) {
	view := newListingView(p)
	if view == nil {
		return "", nil
	}

	var listing bytes.Buffer
	err := templates.ExecuteTemplate(&listing, "lines", view)
	return template.HTML(listing.String()), err
}

// reportPage is the data passed to the "report" template.
type reportPage struct {
	*Report
	Cards    []problemView
	Rules    []ruleView
	HasSteps bool
	Adjusted scoreList
	Reasons  []scoreList
	Sections []lesson
	Reading  *lesson // Reading is the section about the next level, if there is nothing to fix.
}

// A problemView is a problem prepared for the HTML template.
type problemView struct {
	explain.Problem
	Details string
	Case    *caseView
	Listing *listingView
	Reading *lesson // Reading is the section of the exercise about the problem, or nil.

	LoadingNote string
}
