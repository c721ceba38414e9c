package report

import (
	"io"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// Document is a Report as scripts read it: with its problems listed by kind, too.
type Document struct {
	*Report
	Mistakes       []explain.Problem       `json:"mistakes"`
	Conditions     []conditionJSON         `json:"conditions"`
	Counterexample *explain.Counterexample `json:"counterexample"` // the case of the first screen
}

type conditionJSON struct {
	Level    string                  `json:"level"`
	Says     string                  `json:"says"`
	Explains int                     `json:"explains"`
	Of       int                     `json:"of"`
	Case     *explain.Counterexample `json:"case"`
}

// Document returns what WriteJSON writes. It can be read back into a Report.
func (r *Report) Document() Document {
	d := Document{Report: r, Mistakes: []explain.Problem{}, Conditions: []conditionJSON{}}
	if len(r.Problems) > 0 {
		d.Counterexample = r.Problems[0].Case
	}

	for _, p := range r.Problems {
		if p.ID != "" {
			d.Mistakes = append(d.Mistakes, p)
		} else {
			d.Conditions = append(d.Conditions, conditionJSON{
				Level: p.Level, Says: p.Title, Explains: p.Explains, Of: p.Of, Case: p.Case,
			})
		}
	}
	return d
}

// WriteJSON writes the whole report.
func WriteJSON(w io.Writer, r *Report) error { return text.WriteJSON(w, r.Document()) }
