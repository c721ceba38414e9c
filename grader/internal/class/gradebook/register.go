package gradebook

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/class/export"
)

// A Register knows the students of a class, and where each of them stands: what their program earns,
// what the instructor has decided, and what their gradebook shows.
type Register struct {
	*directory
	scale Scale

	// book is the gradebook of this run, or nil.
	book *Book

	// hasGradebook is true if this run or an earlier one has a gradebook.
	hasGradebook bool

	isAdjusted bool
}

// NewRegister returns the register of the uploads' students. Without a book, the cells are those in
// earlier, which is History.Students. scale is that of the gradebook, or else of the course's points.
func NewRegister(uploads []export.Upload, book *Book, earlier []Student, scale Scale) *Register {
	if book != nil {
		earlier = book.students()
	}
	return &Register{
		directory:    newDirectory(earlier, uploads, book == nil),
		scale:        scale,
		book:         book,
		hasGradebook: earlier != nil,
	}
}

// Adjust gives each adjustment to the students whom it names. An error names the line.
func (r *Register) Adjust(adjustments []Adjustment) error {
	byRow := map[int][]Adjustment{}
	for _, a := range adjustments {
		students, err := r.find(a.student)
		if err != nil {
			return fmt.Errorf("line %d: %w", a.line, err)
		}

		for _, s := range students {
			s.adjustments = append(s.adjustments, a)
			if s.hasRow {
				byRow[s.row] = s.adjustments
			}
		}
	}

	r.isAdjusted = len(adjustments) > 0
	if r.book != nil {
		r.book.adjust(byRow)
	}
	return nil
}

// UploadOf returns the name of a student's upload. typed is an id or a name, as in an adjustment.
func (r *Register) UploadOf(typed string) (string, error) {
	if r.ofUpload[typed] != nil {
		return typed, nil
	}

	students, err := r.find(typed)
	if err != nil {
		return "", err
	}
	if students[0].Upload == "" {
		return "", fmt.Errorf("%s has no upload", students[0].label())
	}
	return students[0].Upload, nil
}

// IsAdjusted reports whether a student of an upload has an adjustment.
func (r *Register) IsAdjusted(upload string) bool {
	return slices.ContainsFunc(r.ofUpload[upload], func(s *Student) bool { return s.adjustments != nil })
}

// Maximum returns the maximum of Standing.Cell. It is 0 if nobody has a cell, since there is neither a
// gradebook nor an adjustment.
func (r *Register) Maximum() float64 {
	if !r.hasGradebook && !r.isAdjusted {
		return 0
	}
	return r.scale.Maximum
}

// Standing is what the students of an upload have in common.
type Standing struct {
	// Cell is their score in the filled gradebook. Without a gradebook, it is their adjusted score. It is
	// "" if they have none, or if their scores differ.
	Cell string

	// Words is a sentence for them, with the score that their platform will show. It is "" if the points of
	// the tests say all.
	Words string

	// DiffersFromTests is true if Words has another score or scale than the tests.
	DiffersFromTests bool

	// Steps has a sentence for what the program earns, for each adjustment, and for the result.
	Steps []string

	// HasScore is true if they all have a score.
	HasScore bool

	// IsWithheld is true if all their scores are withheld, and HasWithheld if one is.
	IsWithheld, HasWithheld bool
}

// StandingOf returns the standing of the students of an upload.
func (r *Register) StandingOf(upload string, g Grade) Standing {
	earned := r.scale.resultOf(g, nil)

	var shared Standing
	var common result
	var isOutdated bool
	for i, s := range r.ofUpload[upload] {
		result := r.scale.resultOf(g, s.adjustments)
		cell := r.cellOf(s, result)
		if i == 0 {
			shared, common = Standing{Cell: cell, Steps: result.steps, HasScore: true, IsWithheld: true}, result
		}

		shared.HasScore = shared.HasScore && result.hasScore
		shared.IsWithheld = shared.IsWithheld && result.isWithheld
		shared.HasWithheld = shared.HasWithheld || result.isWithheld
		isOutdated = isOutdated || s.Due != "" && !result.isIn(s.Due) && !result.isIn(cell)
		if !isSameScore(cell, shared.Cell) {
			shared.Cell = ""
		}

		// A team shares its page, and the reason for one member's adjustment is not for the others.
		if !slices.Equal(result.steps, shared.Steps) {
			shared.Steps = []string{"Not all members of your team have the same adjustments. Each has their own score."}
			common = earned
		}
	}

	switch number, isNumber := ParseNumber(shared.Cell); {
	case shared.IsWithheld:
		shared.Words = "Your instructor has withheld your score."
	case !common.hasScore, !r.hasGradebook && shared.Steps == nil:
		return shared
	case isOutdated && isNumber: // This run has no gradebook, and the result has changed since the last one.
		shared.Words = "Your score is " + r.scale.inPoints(number) + ". It has not been updated yet."
	case shared.Cell != "":
		shared.Words = r.scale.scoreInWords(shared.Cell, common)
	case common.steps != nil:
		shared.Words = "Your score is " + r.scale.inPoints(common.score) + "."
	default:
		shared.Words = "Your program earns " + r.scale.inPoints(earned.score) + "."
	}

	isOtherScore := shared.Steps != nil || shared.Cell != "" && !earned.isIn(shared.Cell)
	shared.DiffersFromTests = g.Of > 0 && (isOtherScore || r.scale.Maximum != float64(g.Of))
	return shared
}

func (r *Register) cellOf(s *Student, result result) string {
	switch {
	case s.hasRow:
		return r.book.cellAfter(r.book.rows[s.row], result)
	case r.hasGradebook:
		return s.Cell
	case r.isAdjusted && result.isDue():
		return r.scale.format(result.score)
	}
	return ""
}

func isSameScore(a, b string) bool {
	first, isNumber := ParseNumber(a)
	second, isAlsoNumber := ParseNumber(b)
	return a == b || isNumber && isAlsoNumber && first == second
}

// Adjusted returns a remark for each student with an adjustment, which says how their score comes about.
// grades is keyed by the names of the uploads.
func (r *Register) Adjusted(grades map[string]Grade) []Remark {
	var remarks []Remark
	for _, s := range r.students {
		if steps := r.scale.resultOf(grades[s.Upload], s.adjustments).steps; steps != nil {
			remarks = append(remarks, Remark{Name: s.label(), Detail: strings.Join(steps, " ")})
		}
	}
	slices.SortStableFunc(remarks, func(a, b Remark) int { return cmp.Compare(a.Name, b.Name) })
	return remarks
}
