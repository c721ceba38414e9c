package gradebook

import (
	"cmp"
	"fmt"
	"slices"

	"muster/grader/internal/text"
)

// pastAdjustments is what the last run has read in the file of adjustments.
type pastAdjustments struct {
	// Maximum is the scale on which the amounts have counted.
	Maximum float64 `json:"maximum"`

	// Rows has the Adjustment.key of each row. It is nil if the rows are not known.
	Rows []string `json:"rows"`

	// Sets has the checksum of the student's upload when a run first read a row that sets their score. It is
	// keyed by Adjustment.setKey.
	Sets map[string]string `json:"sets,omitempty"`

	// Uploads has the names of the uploads whose students have had an adjustment in any run, sorted.
	Uploads []string `json:"uploads,omitempty"`
}

// key identifies a row. It leaves out the reason, which can be reworded freely.
func (a Adjustment) key() string { return nameKey(a.student) + ": " + a.effect() }

// setKey identifies a row for one of its students. Here a new reason counts as a new decision.
func (a Adjustment) setKey(s *Student) string {
	return fmt.Sprint(text.Fold(cmp.Or(cmp.Or(s.IDs...), s.label())), ": ", a.effect(), ": ", a.reason)
}

// Rescaled returns the lines of the adjustments whose points were meant for another scale, and the maximum
// of that scale.
func (r *Register) Rescaled() (lines []int, was float64) {
	past := r.History.Adjustments
	if past.Maximum == 0 || past.Maximum == r.scale.Maximum {
		return nil, 0
	}

	for _, a := range r.adjustments {
		isOld := past.Rows == nil || slices.Contains(past.Rows, a.key())
		if isOld && a.amount != 0 && !a.isPercent && !slices.Contains(r.unused, a) {
			lines = append(lines, a.line)
		}
	}
	return lines, past.Maximum
}

// recordAdjustments returns History.Adjustments for the next run. It also returns the students who have
// handed in other work since their score was set.
func (r *Register) recordAdjustments() (next pastAdjustments, outdated []Remark) {
	past := r.History.Adjustments
	next = pastAdjustments{Maximum: r.scale.Maximum, Rows: []string{}, Sets: map[string]string{}}
	for _, a := range r.adjustments {
		next.Rows = append(next.Rows, a.key())
	}

	checksums := map[string]string{}
	for _, u := range r.Uploads {
		checksums[u.Name] = u.Checksum
	}

	uploads := slices.Clone(past.Uploads)
	for _, s := range r.students {
		if s.adjustments != nil && s.Upload != "" {
			uploads = append(uploads, s.Upload)
		}

		a, isSet := s.lastSet()
		if !isSet {
			continue
		}
		first, isKnown := past.Sets[a.setKey(s)]
		if !isKnown {
			first = checksums[s.Upload]
		}
		next.Sets[a.setKey(s)] = first
		if s.Upload != "" && first != checksums[s.Upload] {
			outdated = append(outdated, s.alert(fmt.Sprintf("line %d", a.line)))
		}
	}

	slices.Sort(uploads)
	next.Uploads = slices.Compact(uploads)
	return next, outdated
}

func (s *Student) lastSet() (a Adjustment, isSet bool) {
	for _, a := range slices.Backward(s.adjustments) {
		if a.verb == set {
			return a, true
		}
	}
	return a, false
}
