package gradebook

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/class/export"
)

// The platforms' gradebooks look like this, with more columns:
//
//	Canvas      Student,ID,SIS User ID,Kafka leader (4711),Final Score
//	                Points Possible,,,25.00,(read only)
//	Moodle      Identifier,Full name,Status,Grade,Maximum grade
//	            Participant 101,Ann Lee,Submitted,,10.00
//	Gradescope  Name,SID,Email,Kafka leader,Kafka leader - Max Points
//	        or  Name,SID,Email,Total Score,Max Points
//
// Moodle translates all of its words, so its columns are told by the shape of their cells.
var (
	canvasAssignment  = regexp.MustCompile(` \(\d+\)$`)
	moodleParticipant = regexp.MustCompile(`^([^\da-z]\D{2,})(\d+)$`) // but not a login such as s101
	maximumHeading    = regexp.MustCompile(`(?i)(max points|maximum grade)$`)
	nameHeading       = regexp.MustCompile(`(?i)^(student|((full|first|last) ?)?name)$`)

	// decimal matches 7.5, 7,50 and 1,000.00. Its parts are the whole, the mark and the fraction.
	decimal = regexp.MustCompile(`^(\d+(?:[., ]\d{3})*)([.,])(\d+)$`)
)

const (
	noColumn         = -1
	moodleNameColumn = 1 // after the identifier
)

// onlyColumn returns the column that is wanted, or noColumn if there is none or more than one.
func (t *table) onlyColumn(isWanted func(column int) bool) int {
	found := noColumn
	for column := range t.header {
		if !isWanted(column) {
			continue
		}
		if found != noColumn {
			return noColumn
		}
		found = column
	}
	return found
}

// named returns the column with a name. Canvas's number after it may be left out.
func (t *table) named(name string) int {
	if slices.Contains(t.header, name) {
		return t.onlyColumn(func(column int) bool { return t.header[column] == name })
	}
	hasTitle := func(column int) bool { return canvasAssignment.ReplaceAllString(t.header[column], "") == name }
	return t.onlyColumn(hasTitle)
}

// isWorksheet reports whether each row begins as in Moodle: with the same word and a number.
func (t *table) isWorksheet() bool {
	words := map[string]bool{}
	for _, row := range t.rows {
		m := moodleParticipant.FindStringSubmatch(row[0].text)
		if m == nil {
			return false
		}
		words[m[1]] = true
	}
	return len(words) == 1
}

// pointsPossible returns Canvas's row with the maximum of each assignment, or nil.
func (t *table) pointsPossible() []cell {
	for _, row := range t.rows {
		if row[0].text == "Points Possible" {
			return row
		}
	}
	return nil
}

// findID returns the column with the ids that the platform uses in its export, if certain.
func (b *Book) findID(platform export.Platform) int {
	switch {
	case b.isMoodle:
		return 0
	case platform == export.Canvas && b.pointsPossible() != nil:
		return b.named("ID")
	case platform == export.Gradescope && b.pointsPossible() != nil:
		return b.named("SIS User ID")
	case platform == export.Gradescope:
		return b.fullest("SID", "Email") // a student need not have an SID
	}
	return noColumn
}

// fullest returns the first of the named columns with the most cells that are not empty,
// or noColumn if the table has none of them.
func (t *table) fullest(names ...string) int {
	found := noColumn
	most := -1
	for _, name := range names {
		column := t.named(name)
		if column == noColumn {
			continue
		}

		filled := 0
		for _, row := range t.rows {
			if row[column].text != "" {
				filled++
			}
		}
		if filled > most {
			found = column
			most = filled
		}
	}
	return found
}

// isAssignment reports whether a platform has made a column for the points of an assignment.
func (b *Book) isAssignment(column int) bool {
	if possible := b.pointsPossible(); possible != nil {
		return canvasAssignment.MatchString(b.header[column]) && possible[column].text != "(read only)"
	}

	// If everybody has the same grade, that column looks like a maximum too.
	return b.isMaximum(column+1) && !b.isMaximum(column+2)
}

// isMaximum reports whether a column has the maximum of the column before it.
func (b *Book) isMaximum(column int) bool {
	if column >= len(b.header) || len(b.rows) == 0 {
		return false
	}
	if maximumHeading.MatchString(b.header[column]) {
		return true
	}

	first := b.rows[0][column].text
	differs := func(row []cell) bool { return row[column].text != first }
	return b.isMoodle && decimal.MatchString(first) && !slices.ContainsFunc(b.rows, differs)
}

// maximumText returns what the file says that the assignment is worth, or "".
func (b *Book) maximumText() string {
	if possible := b.pointsPossible(); possible != nil {
		return possible[b.grade].text
	}
	if b.isMaximum(b.grade + 1) {
		for _, row := range b.rows {
			if maximum := row[b.grade+1].text; maximum != "" {
				return maximum
			}
		}
	}
	return ""
}

// findDecimalMark returns the mark of the maximum, or else of a grade, or else of any number.
// Without one, semicolons are the sign of a country that writes commas.
func (b *Book) findDecimalMark() string {
	candidates := []cell{{text: b.maximumText()}}
	for _, row := range b.rows {
		candidates = append(candidates, row[b.grade])
	}
	for _, c := range append(candidates, slices.Concat(b.rows...)...) {
		if m := decimal.FindStringSubmatch(c.text); m != nil {
			return m[2]
		}
	}

	if b.separator == ';' {
		return ","
	}
	return "."
}

var withoutGrouping = strings.NewReplacer(".", "", ",", "", " ", "")

// parseNumber reads a number with either decimal mark.
func parseNumber(s string) (number float64, ok bool) {
	if m := decimal.FindStringSubmatch(s); m != nil {
		number, err := strconv.ParseFloat(withoutGrouping.Replace(m[1])+"."+m[3], 64)
		return number, err == nil
	}
	whole, err := strconv.Atoi(s)
	return float64(whole), err == nil
}
