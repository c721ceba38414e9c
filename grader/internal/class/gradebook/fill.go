package gradebook

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"unicode"

	"muster/grader/internal/class/export"
	"muster/grader/internal/text"
)

// Grade is the points of an upload. Of is 0 if it was not graded.
type Grade struct {
	export.Upload
	Points, Of int
}

// Outcome says what Fill has done. Its texts are safe to print.
type Outcome struct {
	Column  string  `json:"column"`
	Maximum float64 `json:"maximum"` // that the points were scaled to, or 0
	Filled  int     `json:"filled"`

	Replaced  []Remark `json:"replaced"`  // those of the filled cells that had another grade
	Kept      []Remark `json:"kept"`      // cells that were not empty
	LeftOut   []Remark `json:"leftOut"`   // cells that stay empty
	Missing   []Remark `json:"missing"`   // those of them that no upload claims
	Unmatched []Remark `json:"unmatched"` // uploads that have no row of their own
}

// Remark is about a row or an upload.
type Remark struct {
	Name   string `json:"name"`
	Detail string `json:"detail,omitempty"`
}

// claim says that a row may belong to an upload.
type claim struct {
	Grade
	rank int // of the id that matched; 0 is the most exact
}

// Fill returns the content of the gradebook with these grades.
func (b *Book) Fill(grades []Grade) ([]byte, *Outcome) {
	o := &Outcome{Column: text.EscapeLine(b.header[b.grade]), Maximum: b.maximum}
	owners := b.match(grades, o)

	var changed []cell
	for _, row := range b.rows {
		id := b.idOf(row)
		if id == "" { // such as Canvas's "Points Possible"
			continue
		}

		owner, isClaimed := owners[id]
		c := row[b.grade]
		old := text.EscapeLine(c.text)
		isEmpty := old == "" || old == "-" // as Moodle's gradebook writes it
		hasPoints := owner != nil && owner.Of > 0
		remark := Remark{Name: b.label(row)}

		switch {
		case hasPoints && (isEmpty || b.overwrite):
			c.text = b.format(*owner)
			changed = append(changed, c)
			o.Filled++
			if !isEmpty && old != c.text {
				remark.Detail = fmt.Sprintf("was %s, is now %s", old, c.text)
				o.Replaced = append(o.Replaced, remark)
			}
		case !isEmpty:
			remark.Detail = old
			if hasPoints {
				remark.Detail += " (the program earns " + b.format(*owner) + ")"
			} else if owner != nil {
				remark.Detail += " (the submission is not graded)"
			}
			o.Kept = append(o.Kept, remark)
		case owner != nil:
			remark.Detail = "not graded"
			o.LeftOut = append(o.LeftOut, remark)
		case isClaimed:
			remark.Detail = "the id is not unique"
			o.LeftOut = append(o.LeftOut, remark)
		default:
			o.Missing = append(o.Missing, remark)
			remark.Detail = "no submission"
			if o.Unmatched != nil { // one of those may be this student's
				remark.Detail = "no submission has this id"
			}
			o.LeftOut = append(o.LeftOut, remark)
		}
	}
	return b.with(changed), o
}

// match returns the grade for each id that an upload claims, or nil if that is in doubt.
// It adds the uploads that get no row to the outcome.
func (b *Book) match(grades []Grade, o *Outcome) map[string]*Grade {
	rows := map[string]int{} // how many have each id
	for _, row := range b.rows {
		rows[b.idOf(row)]++
	}
	leaveOut := func(g Grade, reason string) {
		o.Unmatched = append(o.Unmatched, Remark{Name: g.Name, Detail: text.EscapeLine(reason)})
	}

	teams := b.teams()
	claims := map[string][]claim{}
	var claimed []string // the keys of claims, in order
	for _, g := range grades {
		for _, student := range g.Students {
			switch id, rank := bestID(student, rows); {
			case teams[lettersOf(student.Name)]:
				leaveOut(g, "it is the work of a team, and the export does not name its members")
			case id == "" && student.Anonymous:
				leaveOut(g, "grading is anonymous, so the export does not say whose it is")
			case id == "" && len(g.Students) > 1:
				leaveOut(g, "no row has the id of "+student.Name)
			case id == "":
				leaveOut(g, "no row has its id")
			default:
				if claims[id] == nil {
					claimed = append(claimed, id)
				}
				claims[id] = append(claims[id], claim{Grade: g, rank: rank})
			}
		}
	}

	owners := map[string]*Grade{}
	for _, id := range claimed {
		owners[id] = nil
		for i, c := range claims[id] {
			switch {
			case rows[id] > 1:
				leaveOut(c.Grade, "several rows have the id "+id)
			case !isBest(claims[id], i):
				leaveOut(c.Grade, "another submission has the id "+id+" too")
			default:
				owners[id] = &c.Grade
			}
		}
	}
	return owners
}

// bestID returns the first of a student's ids that has a row, or "".
func bestID(s export.Student, rows map[string]int) (id string, rank int) {
	for rank, id := range s.IDs {
		if id = strings.ToLower(id); id != "" && rows[id] > 0 {
			return id, rank
		}
	}
	return "", 0
}

// isBest reports whether claim i is more exact than all others.
func isBest(claims []claim, i int) bool {
	for j, other := range claims {
		if j != i && other.rank <= claims[i].rank {
			return false
		}
	}
	return true
}

// idOf returns the id of a row in lower case, as logins and addresses ignore case.
func (b *Book) idOf(row []cell) string {
	if b.isMoodle && b.id == 0 {
		return moodleParticipant.FindStringSubmatch(row[0].text)[2]
	}
	return strings.ToLower(row[b.id].text)
}

// teams returns what may be the names of teams in Moodle's worksheet, by lettersOf. The
// number in a team's folder is the team's, and a participant can have the same one.
func (b *Book) teams() map[string]bool {
	teams := map[string]bool{}
	for _, row := range b.rows {
		for column := moodleNameColumn + 1; b.isMoodle && column < b.grade; column++ {
			// A login can have the same letters as the student's name.
			if name := lettersOf(row[column].text); name != "" && name != lettersOf(row[moodleNameColumn].text) {
				teams[name] = true
			}
		}
	}
	return teams
}

// lettersOf returns the letters and digits of a name, which stay the same in a file name.
func lettersOf(name string) string {
	isOther := func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }
	return strings.Join(strings.FieldsFunc(name, isOther), "")
}

// label returns the id of a row, with the student's name if the file has it.
func (b *Book) label(row []cell) string {
	var names []string
	for column, heading := range b.header {
		// With blind marking, Moodle's second column is the status, right before the grade.
		isMoodleName := b.isMoodle && column == moodleNameColumn && b.grade > column+1
		isName := isMoodleName || nameHeading.MatchString(heading)
		if isName && column != b.id && row[column].text != "" {
			names = append(names, row[column].text)
		}
	}

	if names == nil {
		return text.EscapeLine(row[b.id].text)
	}
	return text.EscapeLine(fmt.Sprintf("%s (%s)", strings.Join(names, " "), row[b.id].text))
}

// format returns the points on the gradebook's scale, rounded to hundredths.
func (b *Book) format(g Grade) string {
	points := float64(g.Points)
	if b.maximum > 0 {
		points = math.Round(100*b.maximum*points/float64(g.Of)) / 100
	}
	return strings.Replace(strconv.FormatFloat(points, 'f', -1, 64), ".", b.decimalMark, 1)
}
