// Package quiz writes a sheet of four questions for each student of a class, and a key for the tutors.
//
//	course -> Syllabus -> two cases, answered by the reference -------------\
//	graded program -> recorded calls -> facts -> two questions on the code --> Sheet -> sheets, key
//
// The key must never be wrong, so a question on the code is asked only if all of this holds:
//
//   - It is about a simple statement that is alone on its line (statement.go).
//   - A reader can see when that line runs. That is not so in a comparator, for example (history.go).
//   - The sheet shows all that the answer depends on (excerpt.go, sight.go).
//   - Its answer is the same in every call, whatever the names and the order of maps and sets are (examine.go).
//
// choose.go picks two of the questions that are left. A sheet without them has two more cases.
package quiz

import (
	"crypto/sha256"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

// A Quiz is one sitting.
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

// SeedOf returns the seed for the questions on a student's code. It does not reveal the seed of the results.
func (q *Quiz) SeedOf(s Student) uint64 { return q.derive(s, "code") }

func (q *Quiz) derive(s Student, use string) uint64 {
	sum := sha256.Sum256(fmt.Appendln(nil, "quiz", q.Seed, q.Only != "", use, s.Identity))
	return binary.BigEndian.Uint64(sum[:])
}

func newRandom(seed uint64) *rand.Rand { return rand.New(rand.NewPCG(seed, 0)) }

// Add adds the sheet of a student, with what Examine has found in their program.
func (q *Quiz) Add(s Student, f Finding) {
	cases := questions
	if f.Excerpt != nil {
		cases = perPage
	}

	sheet, r := Sheet{Student: s, Finding: f}, newRandom(q.derive(s, "cases"))
	for i := range cases {
		ops := q.Syllabus.Ops
		if ops[i%len(ops)] == group.Decode {
			sheet.Cases = append(sheet.Cases, q.Syllabus.decodeCase(r))
		} else {
			sheet.Cases = append(sheet.Cases, q.Syllabus.assignCase(r))
		}
	}

	// The seed is in the code, so that nobody can find the answers by trying which of them give that code.
	sum := checksum(q.derive(s, "sheet"), sheet.Student, sheet.Cases, f.Excerpt.withoutValues())
	sheet.Code = strings.ToUpper(sum[:3] + "-" + sum[3:6])
	q.Sheets = append(q.Sheets, sheet)
}

// AddSpares adds the sheets without a name.
func (q *Quiz) AddSpares() {
	for i := range spares {
		q.Add(Student{Identity: fmt.Sprint("\nspare ", i)}, Finding{Reason: "This is a spare sheet."})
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
