package summary

import (
	"encoding/csv"
	"io"
	"strconv"
	"strings"
)

// WriteCSV writes a row for each submission. The numbers are empty if it was not graded,
// and the mistakes are ids with spaces between them.
func WriteCSV(w io.Writer, c *Class) error {
	rows := [][]string{{"name", "verdict", "passed", "total", "points", "mistakes"}}
	for _, e := range c.Submissions {
		var passed, total, points string
		if e.Score != nil {
			passed = strconv.Itoa(e.Passed)
			total = strconv.Itoa(e.Total)
			points = strconv.Itoa(e.Points)
		}

		mistakes := strings.Join(e.Mistakes, " ")
		rows = append(rows, []string{noFormula(e.Name), e.Verdict, passed, total, points, mistakes})
	}
	return csv.NewWriter(w).WriteAll(rows)
}

// noFormula adds a quote to text that a spreadsheet would run as a formula.
func noFormula(cell string) string {
	if strings.IndexAny(cell, "=+-@\t\r") == 0 {
		return "'" + cell
	}
	return cell
}
