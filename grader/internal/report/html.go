package report

import (
	"bytes"
	"embed"
	"html/template"
	"io"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

//go:embed *.tmpl *.css
var templateFiles embed.FS

// StyleSheet has the colours and the common parts of all pages.
//
//go:embed style.css
var StyleSheet []byte

// templates are the templates of all pages. html/template escapes whatever a
// report holds, wherever it is put.
var templates = template.Must(template.New("").Funcs(template.FuncMap{
	"escape": text.EscapeLine,
}).ParseFS(templateFiles, "*.tmpl", "*.css"))

// WriteHTML writes the report as one HTML page that needs no other file, and no script
// unless it has a Follow. Parts that the report does not have leave no gap.
func WriteHTML(w io.Writer, r *Report) error {
	page := reportPage{Report: r, Rules: r.rules(), Sections: lessonsOf(r.Exercise)}
	for _, p := range r.ToFix() {
		page.Cards = append(page.Cards, problemView{
			Problem: p,
			Details: details(p, ""),
			Case:    r.caseOf(p.Case),
			Listing: newListingView(p),
			Reading: findLesson(page.Sections, p.Lesson),
		})
	}

	if r.InClass {
		page.Reasons = r.scoreReasons()
	}
	if page.Cards == nil {
		page.Reading = findLesson(page.Sections, r.Lesson)
	}
	return writePage(w, "report", page)
}

// CaseHTML draws a case for another page that uses StyleSheet. It leaves out what belongs to
// one program: what that printed.
func CaseHTML(c *explain.Drawing) (template.HTML, error) {
	view := newCaseView(c, "")
	view.Printed = ""

	var drawing bytes.Buffer
	err := writePage(&drawing, "case", view)
	return template.HTML(drawing.String()), err
}

// writePage executes a template. If that fails, it writes nothing.
func writePage(w io.Writer, name string, data any) error {
	var page bytes.Buffer
	if err := templates.ExecuteTemplate(&page, name, data); err != nil {
		return err
	}
	_, err := page.WriteTo(w)
	return err
}

// reportPage is what the template of a report shows.
type reportPage struct {
	*Report
	Cards    []problemView
	Rules    []ruleView
	Reasons  []scoreList
	Sections []lesson
	Reading  *lesson // what the exercise says about the next level, if nothing is to fix
}

// problemView is something to fix.
type problemView struct {
	explain.Problem
	Details string
	Case    *caseView
	Listing *listingView
	Reading *lesson // what the exercise says about it, or nil
}
