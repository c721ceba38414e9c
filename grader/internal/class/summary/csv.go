package summary

import (
	"cmp"
	"encoding/csv"
	"fmt"
	"io"
	"strconv"
	"strings"

	"muster/grader/internal/text"
)

// WriteCSV writes a row for each submission:
//
//	name, verdict
//	passed, total, points       empty if it was not graded
//	mistakes                    their ids, with spaces between them
//	of                          how many points there were to earn
//	students, ids               whose work it is, with semicolons between them
//	late, status                "yes" or nothing, and what the platform says, such as "2 days late"
//	submitted, exported         when it was handed in, and its name in the export
//	checksum                    changes with any byte of the work
//	cell, maximum               the final score and its maximum; empty without a gradebook or an adjustment
//	others                      what was graded and what else is in the upload, as on the class page
func WriteCSV(w io.Writer, c *Class) error {
	rows := [][]string{{
		"name", "verdict", "passed", "total", "points", "mistakes", "of", "students", "ids",
		"late", "status", "submitted", "exported", "checksum", "cell", "maximum", "others",
	}}

	for _, e := range c.Submissions {
		var passed, total, points, of, late, maximum string
		if e.Score != nil {
			passed, total = strconv.Itoa(e.Passed), strconv.Itoa(e.Total)
			points, of = strconv.Itoa(e.Points), strconv.Itoa(e.Of)
		}
		if e.Late {
			late = "yes"
		}
		if c.Maximum != 0 {
			maximum = fmt.Sprint(c.Maximum)
		}

		var names, ids []string
		for _, s := range e.Students {
			names, ids = append(names, s.Name), append(ids, cmp.Or(s.ID, s.Email))
		}

		row := []string{
			e.Name, e.Verdict, passed, total, points, strings.Join(e.Mistakes, " "), of,
			strings.Join(names, "; "), strings.Join(ids, "; "),
			late, e.Status, e.Submitted, e.Exported, e.Checksum, e.Cell, maximum, e.otherWork(),
		}
		for i := range row {
			row[i] = text.EscapeFormula(row[i])
		}
		rows = append(rows, row)
	}
	return csv.NewWriter(w).WriteAll(rows)
}
