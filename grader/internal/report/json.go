package report

import (
	"io"

	"muster/grader/internal/text"
)

// A Document is the JSON form of a Report, for scripts to read.
type Document struct {
	*Report

	// Earned takes the place of Report.Points in the JSON. It is nil if there is no score, so that no script
	// takes that for 0.
	Earned *int `json:"points"`

	// Mistakes lists the ids of the known mistakes that were found. Their descriptions are in
	// Problems.
	Mistakes []mistakeJSON `json:"mistakes"`
}

type mistakeJSON struct {
	ID string `json:"id"`
}

// Document returns what WriteJSON writes. It can be read back into a Report.
func (r *Report) Document() Document {
	d := Document{Report: r, Mistakes: []mistakeJSON{}}
	if r.Verdict != NotGraded {
		d.Earned = &r.Points
	}
	for _, id := range r.MistakeIDs() {
		d.Mistakes = append(d.Mistakes, mistakeJSON{ID: id})
	}
	return d
}

// WriteJSON writes the whole report.
func WriteJSON(w io.Writer, r *Report) error { return text.WriteJSON(w, r.Document()) }
