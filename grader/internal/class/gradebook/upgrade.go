package gradebook

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"
	"time"

	"muster/grader/internal/class/export"
	"muster/grader/internal/text"
)

// OldResults is what ConvertHistory needs from results of the formats 1 to 4.
type OldResults struct {
	// History is the content of the history's file, or nil if there is none.
	History []byte

	// Students takes the place of the history's own list, which the formats 1 to 3 lack.
	Students []Student
	Uploads  []export.Upload
	Scale    Scale

	// Grades has what each upload has earned in the last run, and perhaps in an earlier one. It is keyed by
	// the names of the uploads.
	Grades map[string][]Grade

	// AdjustedOn is the maximum of the scale on which the last run has applied adjustments, or 0.
	AdjustedOn float64

	// File is the content of the last file to import, and Written its time. That is zero if there is none.
	File    []byte
	Written time.Time
}

// oldHistory is the history of the formats 1 to 4. Each map has the ids of rows as its keys.
type oldHistory struct {
	Column        string
	ShownDecimals int
	Students      []Student

	// Scores has Muster's scores from oldest to newest. Imported marks the rows in which a download has
	// shown the first of them.
	Scores   map[string][]value
	Imported map[string]bool

	Comments  map[string][]string
	Decisions map[string]oldDecision
}

type oldDecision struct {
	// Adjustments has the Adjustment.effect of each adjustment.
	Adjustments []string

	// Pending is true until a download shows Written, the score for these adjustments. Held has the values
	// that it may replace until then.
	Pending bool
	Written value
	Held    []value
}

// ConvertHistory returns the history of results in an earlier format.
func ConvertHistory(results OldResults) (History, error) {
	var old oldHistory
	if results.History != nil {
		if err := json.Unmarshal(results.History, &old); err != nil {
			return History{}, err
		}
	}
	if old.Students == nil {
		old.Students = results.Students
	}

	h := History{Column: old.Column, Scale: results.Scale, ShownDecimals: old.ShownDecimals}
	h.Adjustments.Maximum = results.AdjustedOn
	if !results.Written.IsZero() {
		h.LastFile = writtenFile{Checksum: checksum(results.File), Time: results.Written}
	}

	uploads := map[string]string{}
	h.Students = old.keyedStudents()
	for _, s := range h.Students {
		uploads[s.Key] = s.Upload
	}
	for _, s := range listStudents(h.Students, results.Uploads, true) {
		h.Known = append(h.Known, s.named())
	}

	h.Rows = map[string]rowHistory{}
	pending := newScores{}
	for _, id := range old.ids() {
		key := text.Fold(id)
		var earned []value
		for _, g := range results.Grades[uploads[key]] {
			earned = append(earned, h.Scale.earned(g))
		}

		h.Rows[key] = old.convertRow(id, h.Scale, earned)
		if scores := old.Scores[id]; len(scores) > 1 || len(scores) == 1 && !old.Imported[id] {
			pending[key] = scores[len(scores)-1]
		}
	}
	return h.withFile(pending), nil
}

// Upgraded returns h with what the histories of Muster 7.2.0 and earlier lack. points is what the course was
// worth in their last run, or 0. file is the content of that run's file to import, or nil.
func (h History) Upgraded(points int, file []byte) History {
	h.Points = cmp.Or(h.Points, points)

	if t, err := parseTable(file, "", nil); err == nil && h.Platform == "" && t.pointsPossible() != nil {
		h.Platform = export.Canvas
	}

	if h.Finished == "" && checksum(file) == h.LastFile.Checksum {
		h.Finished = h.LastFile.Checksum
	}

	for key, row := range h.Rows {
		if row.Sets != nil && row.SetsMaximum == 0 {
			row.SetsMaximum = h.Scale.Maximum
		}
		h.Rows[key] = row.withEach(func(e *entry) {
			if e.Maximum != 0 || h.Scale.Maximum == 0 {
				return
			}
			e.Maximum, e.Points = h.Scale.Maximum, points
			if score, _ := e.Score.number(); score > e.Maximum { // It was earned on a larger scale, which is forgotten.
				e.base = base{Maximum: score}
			}
		})
	}
	return h
}

// ids returns the ids of all rows that old knows. Some may occur twice.
func (old oldHistory) ids() []string {
	var ids []string
	for id := range old.Scores {
		ids = append(ids, id)
	}
	for id := range old.Decisions {
		ids = append(ids, id)
	}
	return ids
}

// keyedStudents returns the students with their keys. That of "Participant 27" is 27, as in all of Moodle.
func (old oldHistory) keyedStudents() []Student {
	students := slices.Clone(old.Students)
	for i, s := range students {
		if len(s.IDs) == 0 {
			continue
		}
		students[i].Key = text.Fold(s.IDs[0])
		if m := identifier.FindStringSubmatch(s.IDs[0]); m != nil && old.Column == "" {
			students[i].Key = m[2]
		}
	}
	return students
}

// convertRow returns the history of a row, whose program is known to have earned the given scores.
func (old oldHistory) convertRow(id string, scale Scale, earned []value) rowHistory {
	d, scores := old.Decisions[id], old.Scores[id]
	r := result{Scale: scale, adjustments: d.adjustments()}
	h := rowHistory{Comments: old.Comments[id], IsWithheld: r.has(withhold)}
	if due, _ := r.adjust(empty); !d.Pending || d.Written != empty || slices.Contains(scores, due) {
		h.Sets = r.sets()
	}

	var under entry // under is what the adjustments have replaced.
	if !old.Imported[id] {
		h = h.withLatest(entry{})
	}
	for _, held := range d.Held {
		switch {
		case held == empty || slices.Contains(scores, held):
			continue
		case held == "0" && !old.Imported[id]:
			under = entry{Value: held, Owner: platform, Entered: held}
		default:
			under = entry{Value: held, Owner: person, Entered: held}
		}
		h = h.withLatest(under)
	}

	// The old formats let any adjustment replace a person's score for good.
	if under.Owner == person && !r.has(set) {
		under = entry{}
	}

	isInDoubt := false
	for _, score := range scores {
		e := under
		e.Value = score
		switch {
		case !d.Pending || score == d.Written:
			e.Score = r.baseOf(score, earned)
		case slices.Contains(earned, score):
			e = entry{Value: score, base: base{Score: score}}
		default: // The score has come about with other adjustments, or is kept from before a regrade.
			e = entry{Value: score}
			isInDoubt = isInDoubt || r.adjustments != nil && len(earned) > 0 && earned[0].isBelow(score)
		}
		h, h.Last = h.withLatest(e), score
	}

	// If that score is kept, a bonus would lower it. This makes a run list the cell, and not write it.
	if isInDoubt && !r.has(set) {
		h = h.withImported(h.Last)
	}
	return h
}

func (d oldDecision) adjustments() []Adjustment {
	var all []Adjustment
	for _, effect := range d.Adjustments {
		word, amount, _ := strings.Cut(effect, " ")
		a := Adjustment{verb: verb(word)}
		amount, a.isPercent = strings.CutSuffix(amount, "%")
		a.amount, _ = ParseNumber(amount)
		all = append(all, a)
	}
	return all
}

// baseOf returns the score from which the adjustments lead to the given one, or empty if that cannot be told.
// It prefers one of the candidates, since the adjustments round.
func (r result) baseOf(score value, candidates []value) value {
	for _, base := range candidates {
		if adjusted, _ := r.adjust(base); adjusted == score {
			return base
		}
	}

	base, _ := score.number()
	for _, a := range slices.Backward(r.adjustments) {
		change := a.amount
		if a.verb == deduct {
			change = -change
		}
		switch {
		case a.verb == withhold:
		case a.verb == set, base == 0:
			return empty
		case a.isPercent:
			base /= 1 + change/100
		default:
			base -= change
		}
	}
	return plain(round(base, decimals))
}
