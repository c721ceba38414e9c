package report

import (
	"encoding/csv"
	"fmt"
	"io"
	"strconv"
	"strings"
)

// WriteClassCSV writes a row for each submission: name, verdict, passed, total,
// points, and the ids of the mistakes with spaces between them.
func WriteClassCSV(w io.Writer, c *Class) error {
	rows := [][]string{{"name", "verdict", "passed", "total", "points", "mistakes"}}
	for _, s := range c.Submissions {
		rows = append(rows, []string{noFormula(s.Name), s.Verdict, strconv.Itoa(s.Passed), strconv.Itoa(s.Total), fmt.Sprint(s.Points), strings.Join(s.Mistakes, " ")})
	}
	return csv.NewWriter(w).WriteAll(rows)
}

// noFormula adds a quote to text that a spreadsheet would run as a formula.
func noFormula(cell string) string {
	if cell != "" && strings.ContainsRune("=+-@\t\r", rune(cell[0])) {
		return "'" + cell
	}
	return cell
}
