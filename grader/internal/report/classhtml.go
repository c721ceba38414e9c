package report

import (
	"cmp"
	"io"
	"net/url"
	"slices"
)

// WriteClassHTML writes the result of a class as one HTML page that needs no other
// file. It links to the pages of the students in submissions/. A script sorts and
// searches the table of students; the page is complete without it.
func WriteClassHTML(w io.Writer, c *Class) error {
	p := classPage{Class: c}
	p.Students = slices.SortedStableFunc(slices.Values(c.Submissions), func(a, b ClassEntry) int { return cmp.Compare(a.Points, b.Points) })
	return writePage(w, "class", p)
}

// classPage is what the template of a class shows.
type classPage struct {
	*Class
	Students []ClassEntry // those with the fewest points first
}

// Example returns the drawing of the mistake's case, or nil.
func (m ClassMistake) Example() *caseView {
	view := newCaseView(m.Case, "")
	if view != nil {
		view.Request, view.Printed = "", "" // there is no program to try it with
	}
	return view
}

// Percent returns how much of the class n submissions are.
func (p classPage) Percent(n int) int { return 100 * n / max(1, len(p.Submissions)) }

// OfLargest returns how large n is in percent of the most frequent mistake.
func (p classPage) OfLargest(n int) int { return 100 * n / max(1, len(p.Mistakes[0].By)) }

// studentPage returns the address of a student's page, as seen from that of the class.
func studentPage(name string) string { return "submissions/" + url.PathEscape(name+".html") }
