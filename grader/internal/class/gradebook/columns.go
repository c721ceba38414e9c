package gradebook

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/class/export"
)

// The platforms' gradebooks look like this, with more columns:
//
//	Canvas      Student,ID,SIS User ID,Section,Kafka leader (4711),Final Score
//	                Points Possible,,,,25.00,(read only)
//	Gradescope  Name,SID,Email,Kafka leader,Kafka leader - Max Points
//	        or  Name,SID,Email,Total Score,Max Points
//
// For Moodle's gradebook, see the type worksheet.
var (
	canvasAssignment = regexp.MustCompile(` \(\d+\)$`)
	maximumHeading   = regexp.MustCompile(`(?i)(max points|maximum grade)$`)
	addressOrNothing = regexp.MustCompile(`@|^$`)
	excusedText      = regexp.MustCompile(`(?i)^(ex|excused|n/a)$`)
	wordGrade        = regexp.MustCompile(`(?i)^(pass|fail|(in)?complete|[A-F][+-]?)$`)
	nameHeading      = regexp.MustCompile(`(?i)^(student|((full|first|last) ?)?name)$`)

	// maximumInHeading matches the maximum in the heading of a column from Blackboard or Brightspace.
	maximumInHeading = regexp.MustCompile(`\[Total Pts: ([\d.,]+) Score\]|MaxPoints: ?(\d[\d.,]*)`)

	// thousandOrOne matches a number such as 1,000, whose mark may group digits or begin a fraction.
	thousandOrOne = regexp.MustCompile(`^[1-9]\d{0,2}[.,]\d{3}$`)

	// decimal matches 7.5, 7,50 and 1,000.00. Its groups are the integer part, the decimal mark and
	// the fraction.
	decimal = regexp.MustCompile(`^(\d+(?:[., ]\d{3})*)([.,])(\d+)$`)
)

const (
	noColumn = -1

	// pointsPossible labels the row of maxima in Canvas's gradebook. Canvas does not translate the
	// label.
	pointsPossible = "Points Possible"

	// sectionHeading is the heading of the last column that identifies a student in Canvas's gradebook.
	// Canvas does not translate it either.
	sectionHeading = "Section"
)

// onlyColumn returns the index of the single column for which isWanted is true. It returns noColumn
// if there is no such column, or more than one.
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

// named returns the index of the single column with the given heading, or noColumn. The name may
// be in another letter case, and may omit the number that Canvas appends, as in "Kafka leader (4711)".
func (t *table) named(name string) int {
	if slices.Contains(t.header, name) {
		return t.onlyColumn(func(column int) bool { return t.header[column] == name })
	}
	if column := t.onlyColumn(func(column int) bool { return titleOf(t.header[column]) == name }); column != noColumn {
		return column
	}
	return t.onlyColumn(func(column int) bool {
		return isSame(t.header[column], name) || isSame(titleOf(t.header[column]), name)
	})
}

func titleOf(heading string) string { return canvasAssignment.ReplaceAllString(heading, "") }

// pointsPossible returns Canvas's row with the maximum of each assignment, or nil.
func (t *table) pointsPossible() []cell {
	for _, row := range t.rows {
		if strings.EqualFold(row[0].text, pointsPossible) {
			return row
		}
	}
	return nil
}

// omittedColumns returns the columns that the filled gradebook leaves out, in ascending order. Only
// Canvas's gradebook has any.
//
// Canvas exports the whole course. On import it takes each cell that differs from the current value as
// a change, even an empty one, and so would clear a quiz that was graded after the download. It leaves
// alone the columns that the file lacks. But it finds the first columns, up to Section, by
// their position, so they all stay. See lib/gradebook_importer.rb in Canvas's source.
func (b *Book) omittedColumns() []int {
	if b.pointsPossible() == nil {
		return nil
	}

	// Canvas begins with the student's name. If Section is first or is missing, only the assignments are certain.
	section := slices.IndexFunc(b.header, func(heading string) bool { return isSame(heading, sectionHeading) })
	var omitted []int
	for column, heading := range b.header {
		if column != b.grade && (0 < section && section < column || canvasAssignment.MatchString(heading)) {
			omitted = append(omitted, column)
		}
	}
	return omitted
}

// findID returns the column that contains the same student ids as the platform's export, or
// noColumn if it cannot tell which column that is.
func (b *Book) findID() int {
	isCanvas := b.pointsPossible() != nil
	switch {
	case b.platform == export.Canvas && isCanvas:
		return b.named("ID")
	case b.platform == export.Gradescope && isCanvas:
		return b.named("SIS User ID")
	case b.platform == export.Gradescope:
		return b.fullest("SID", "Email") // A student need not have an SID.
	}
	return noColumn
}

// fullest returns whichever of the named columns has the most non-empty cells. On a tie, the first
// name wins. It returns noColumn if the table has none of the columns.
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

// isFromPlatform reports whether the file has the form of a platform's gradebook. Any other may be a mere
// list of students.
func (b *Book) isFromPlatform() bool {
	return b.form() != "" || slices.ContainsFunc(b.header, maximumHeading.MatchString)
}

// isAssignment reports whether a column holds the scores of an assignment.
func (b *Book) isAssignment(column int) bool {
	if possible := b.pointsPossible(); possible != nil {
		// Columns that are not assignments have "(read only)" in this row, or nothing.
		_, hasPoints := ParseNumber(possible[column].text)
		return hasPoints && canvasAssignment.MatchString(b.header[column])
	}
	return b.hasMaximumAfter(column)
}

func (t *table) hasMaximumAfter(column int) bool {
	return column+1 < len(t.header) && maximumHeading.MatchString(t.header[column+1])
}

// maxima returns the distinct texts that the file gives as the assignment's maximum points.
func (b *Book) maxima() []string {
	var cells []cell
	switch possible := b.pointsPossible(); {
	case possible != nil:
		cells = append(cells, possible[b.grade])
	case b.worksheet != nil || b.hasMaximumAfter(b.grade):
		for _, row := range b.rows {
			cells = append(cells, row[b.grade+1])
		}
	}

	var texts []string
	if m := maximumInHeading.FindStringSubmatch(b.header[b.grade]); m != nil {
		texts = append(texts, m[1]+m[2])
	}
	for _, c := range cells {
		if c.text != "" && !slices.Contains(texts, c.text) {
			texts = append(texts, c.text)
		}
	}
	return texts
}

// gradeInWords detects a column that is graded on a scale of words, such as Fail and Pass. It
// returns one such word, or "" for any other column. A single unrecognised word, or a word in a
// column that also contains numbers, is more likely a teacher's remark, and is ignored.
func (b *Book) gradeInWords() string {
	var words []string
	for _, row := range b.rows {
		grade := row[b.grade]
		if !b.isStudent(row) || valueOf(grade.text) == empty || excusedText.MatchString(grade.text) {
			continue
		}
		if strings.ContainsAny(grade.text, "0123456789") {
			return ""
		}
		words = append(words, grade.text)
	}

	if len(words) > 1 || len(words) == 1 && wordGrade.MatchString(words[0]) {
		return words[0]
	}
	return ""
}

// mayBeExtraCredit reports whether the assignment has 0 points possible in Canvas's gradebook. Its scores
// then add to a student's total, but not to the course's maximum.
func (b *Book) mayBeExtraCredit() bool {
	possible := b.pointsPossible()
	if possible == nil {
		return false
	}
	number, ok := ParseNumber(possible[b.grade].text)
	return ok && number == 0
}

// isAmbiguous reports whether a number has two readings. Moodle, which can show three decimal places,
// never groups digits.
func (b *Book) isAmbiguous(number string) bool {
	return thousandOrOne.MatchString(number) && (b.worksheet == nil || strings.Contains(number, ","))
}

// saysMaximum reports whether the file says beyond doubt how many points the assignment is worth.
func (b *Book) saysMaximum() bool {
	maxima := b.maxima()
	return maxima != nil && !b.mayBeExtraCredit() && !slices.ContainsFunc(maxima, b.isAmbiguous)
}

// findMaximum returns how many points the assignment is worth. given is the value of --max, or 0.
func (b *Book) findMaximum(given float64) (float64, error) {
	column := b.header[b.grade]
	if word := b.gradeInWords(); word != "" {
		return 0, fmt.Errorf("%q has grades such as %q, and Muster writes numbers: "+
			"let the assignment be graded in points, or empty those cells", column, word)
	}

	if b.mayBeExtraCredit() {
		if given == 0 {
			return 0, fmt.Errorf("%q has 0 points possible. If it is extra credit, add --max POINTS to say "+
				"what it is worth. Otherwise give the assignment points, or name another column", column)
		}
		return given, nil
	}

	maximum := given
	for _, written := range b.maxima() {
		number, ok := ParseNumber(written)
		if !ok || number <= 0 {
			return 0, fmt.Errorf("the maximum of %q is %q: give the assignment points, or name another column",
				column, written)
		}
		if grouped, _ := ParseNumber(withoutGrouping.Replace(written)); b.isAmbiguous(written) && given == grouped {
			number = grouped
		} else if b.isAmbiguous(written) && given != number {
			return 0, fmt.Errorf("the maximum of %q is %q, which can mean %v or %v: say which with --max POINTS",
				column, written, number, grouped)
		}
		if maximum != 0 && number != maximum {
			return 0, fmt.Errorf("the maximum of %q is both %v and %v: it must be the same in all rows, "+
				"and in --max if you give that", column, maximum, number)
		}
		maximum = number
	}

	if maximum == 0 {
		return 0, fmt.Errorf("it does not say how many points %q is worth: add --max POINTS", column)
	}
	return maximum, nil
}

// findDecimalMark returns the decimal mark, "." or ",", that the file uses in the maximum, or else
// in a grade. If no number has a decimal mark, a file that is separated by semicolons is taken to be from a
// locale with decimal commas. Moodle's worksheet is not, since Moodle accepts a point in any language.
func (b *Book) findDecimalMark() string {
	numbers := b.maxima()
	for _, row := range b.rows {
		numbers = append(numbers, row[b.grade].text)
	}
	for _, number := range numbers {
		if m := decimal.FindStringSubmatch(number); m != nil && !b.isAmbiguous(number) {
			return m[2]
		}
	}

	if b.separator == ';' && b.worksheet == nil {
		return ","
	}
	return "."
}

// findShownDecimals returns how many decimal places of a score the file shows. Moodle stores all that
// it is given, but can be set to show fewer.
func (b *Book) findShownDecimals() int {
	if b.worksheet == nil {
		return decimals
	}

	shown := 0
	for _, row := range b.rows {
		for _, c := range row[b.grade : b.grade+2] {
			if m := decimal.FindStringSubmatch(c.text); m != nil {
				shown = max(shown, len(m[3]))
			}
		}
	}
	return min(decimals, shown)
}

var withoutGrouping = strings.NewReplacer(".", "", ",", "", " ", "")

// ParseNumber parses a number that has a decimal point, a decimal comma or neither, such as 7.5,
// 7,50 or 7.
func ParseNumber(s string) (number float64, ok bool) {
	if whole, err := strconv.Atoi(s); err == nil {
		return float64(whole), true
	}
	if m := decimal.FindStringSubmatch(s); m != nil {
		number, err := strconv.ParseFloat(withoutGrouping.Replace(m[1])+"."+m[3], 64)
		return number, err == nil
	}
	return 0, false
}
