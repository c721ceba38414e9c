// Package quiz writes a sheet of four questions for each student of a class, and a key for the tutors.
//
//	course -> Syllabus -> two cases, answered by the reference -------------\
//	graded program -> recorded calls -> facts -> two questions on the code --> Sheet -> sheets, key
//
// The key must never be wrong, so a question on the code is asked only if all of this holds:
//
//   - It is about a simple assignment that is alone on its line (statement.go).
//   - A reader can see when that line runs. That is not so in a comparator, for example (history.go).
//   - The sheet shows all that the answer depends on (definition.go, sight.go).
//   - Its answer is the same in every call, whatever the names and the order of maps and sets are (examine.go).
//
// choose.go picks two of the questions that are left, with answers that cannot be guessed. A sheet without them has
// two more cases. sitting.go does all this for a class.
package quiz

import (
	"cmp"
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
)

// A Quiz has the sheets of one sitting.
type Quiz struct {
	Syllabus Syllabus

	// Seed is the secret seed of the results.
	Seed uint64

	// Only names the student of a sitting of their own, which has other cases. It is "" for the whole class.
	Only string

	// Sheets are in the order in which they are printed.
	Sheets []Sheet
}

// A Student is somebody who gets a sheet. Name and ID are safe to print, and either may be "".
type Student struct {
	Name, ID string

	// Identity tells the student from all others. The cases follow from it.
	Identity string
}

// A Sheet has the questions for one student, with their answers.
type Sheet struct {
	Student
	Finding

	// Code is printed on the sheet and in its key. It changes with the questions and the answers.
	Code string

	// Cases has the questions that are not on the student's code: two with an Excerpt, and otherwise four.
	Cases []Case
}

const (
	perPage   = 2 // Each page of a sheet has so many questions.
	questions = 2 * perPage
	spares    = 5
)

// seeds returns a student's seeds for one use: that for the class's sitting, and then any for one of their own. So a
// later sheet can work out what the first has asked. The seeds do not reveal that of the results.
func (q *Quiz) seeds(s Student, use string) []uint64 {
	sum := sha256.Sum256(fmt.Appendln(nil, "quiz", q.Seed, use, s.Identity))
	seeds := []uint64{binary.BigEndian.Uint64(sum[:])}
	if q.Only != "" {
		seeds = append(seeds, binary.BigEndian.Uint64(sum[8:]))
	}
	return seeds
}

// Code tells a student's sittings apart. Unlike the code of a sheet, it does not change with the students' work.
func (q *Quiz) Code() string { return strings.ToUpper(checksum("sitting", q.Seed, q.Only != "")[:4]) }

// Title returns the words for the sitting, such as "sitting 3F9A, of the class".
func (q *Quiz) Title() string {
	return fmt.Sprintf("sitting %s, of %s", q.Code(), cmp.Or(q.Only, "the class"))
}

func newRandom(seed uint64) *rand.Rand { return rand.New(rand.NewPCG(seed, 0)) }

// add adds the sheet of a student, with what Examine has found in their program.
func (q *Quiz) add(s Student, f Finding) {
	sheet := Sheet{Student: s, Finding: f}
	for _, seed := range q.seeds(s, "cases") {
		sheet.Cases = q.Syllabus.cases(newRandom(seed), sheet.Cases)
	}
	if f.Excerpt != nil {
		sheet.Cases = sheet.Cases[:perPage]
	}

	// The seed is in the code, so that nobody can find the answers by trying which of them give that code.
	sum := checksum(q.seeds(s, "sheet"), sheet.Student, sheet.Cases, f.Excerpt.withoutValues())
	sheet.Code = strings.ToUpper(sum[:3] + "-" + sum[3:6])
	q.Sheets = append(q.Sheets, sheet)
}

// addSpares adds the sheets without a name.
func (q *Quiz) addSpares() {
	for i := range spares {
		q.add(Student{Identity: fmt.Sprint("\nspare ", i)}, Finding{Reason: "This is a spare sheet."})
	}
}

// IsSpare reports whether the sheet is for nobody in particular.
func (s Sheet) IsSpare() bool { return s.Name == "" && s.ID == "" }

// Pages returns the cases of each page. Those of the second are nil if it has the student's code.
func (s Sheet) Pages() [][]Case {
	if s.Excerpt != nil {
		return [][]Case{s.Cases, nil}
	}
	return slices.Collect(slices.Chunk(s.Cases, perPage))
}

// checksum returns the hexadecimal SHA-256 of some values in their JSON form.
func checksum(values ...any) string {
	content, err := json.Marshal(values)
	if err != nil {
		panic(err) // The values have only strings and numbers.
	}
	return fmt.Sprintf("%x", sha256.Sum256(content))
}
