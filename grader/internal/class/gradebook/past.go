package gradebook

import (
	"cmp"
	"fmt"
	"slices"

	"muster/grader/internal/class/export"
	"muster/grader/internal/text"
)

// pastAdjustments is what the last run has read in the file of adjustments.
type pastAdjustments struct {
	// Maximum is the scale on which the amounts have counted.
	Maximum float64 `json:"maximum"`

	// Rows has the Adjustment.key of each row. It is nil if the rows are not known.
	Rows []string `json:"rows"`

	// Sets has the checksum of the student's upload when a run first read a row that sets their score, or adds
	// to it. It is keyed by Adjustment.setKey.
	Sets map[string]string `json:"sets,omitempty"`

	// Withheld has the uploads that each row has withheld. It is keyed by Adjustment.key.
	Withheld map[string][]export.Upload `json:"withheld,omitempty"`
}

// key identifies a row. It leaves out the reason, which can be reworded freely.
func (a Adjustment) key() string { return nameKey(a.student) + ": " + a.effect() }

// setKey identifies a row for one of its students. Here a new reason counts as a new decision.
func (a Adjustment) setKey(s *Student) string {
	return fmt.Sprint(text.Fold(cmp.Or(cmp.Or(s.IDs...), s.label())), ": ", a.effect(), ": ", a.reason)
}

// recordAdjustments returns History.Adjustments for the next run. It also returns the students who have
// handed in other work since their score was set, or since they got more points.
func (r *Register) recordAdjustments() (next pastAdjustments, outdated []Remark) {
	next = pastAdjustments{Maximum: r.scale.Maximum, Rows: []string{}, Sets: map[string]string{}}
	next.Withheld = r.withheldBy
	for _, a := range r.adjustments {
		next.Rows = append(next.Rows, a.key())
	}

	for _, s := range r.students {
		var lines []string
		for _, a := range s.judgements() {
			first := r.judgedUpload(a, s)
			next.Sets[a.setKey(s)] = first
			if s.Upload != "" && !s.HasLeft && first != r.checksums[s.Upload] {
				lines = append(lines, fmt.Sprint("line ", a.line))
			}
		}
		if lines != nil {
			outdated = append(outdated, s.alert(text.Enumerate(lines)))
		}
	}
	return next, outdated
}

// judgements returns the adjustments that may rest on what a student had handed in: the last set, and each
// add after it that gives points.
func (s *Student) judgements() []Adjustment {
	var all []Adjustment
	for _, a := range s.adjustments {
		if a.verb == set {
			all = nil
		}
		if a.verb == set || a.verb == add && a.amount > 0 {
			all = append(all, a)
		}
	}
	return all
}

// judgedUpload returns the checksum that a student's upload had when an adjustment was written.
func (r *Register) judgedUpload(a Adjustment, s *Student) string {
	past := r.History.Adjustments
	first, isKnown := past.Sets[a.setKey(s)]
	if !isKnown && past.Maximum != 0 { // The amount may have been converted to a new maximum.
		unconverted := a
		unconverted.amount = round(a.amount*past.Maximum/r.scale.Maximum, decimals)
		first, isKnown = past.Sets[unconverted.setKey(s)]
	}

	switch {
	case isKnown && (first != "" || a.verb == set): // A bonus is not outdated by the first upload.
		return first
	case slices.Contains(past.Rows, a.key()):
		return cmp.Or(r.Before[s.Upload], r.checksums[s.Upload])
	}
	return r.checksums[s.Upload]
}
