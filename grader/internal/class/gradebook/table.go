package gradebook

import (
	"bytes"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
)

// separators are the CSV separators that Moodle offers. Canvas uses a subset of them.
const separators = ",;\t:"

// table is a parsed CSV file that remembers the position of each cell, so that a cell can be
// replaced while all other bytes stay the same.
type table struct {
	content   []byte
	separator rune
	header    []string

	// headerCells has the positions of the headings.
	headerCells []cell

	// rows has the rows after the header. Short rows are padded to the header's length.
	rows [][]cell
}

type cell struct {
	// text is the cell's value, without quotes and surrounding spaces.
	text string

	// from and to are the cell's byte offsets in table.content, including any quotes.
	from, to int

	// beyond is 0 for a cell that exists in the file. For a cell that was added to pad a short row,
	// it is the number of separators that must be appended to the row to reach the cell.
	beyond int
}

// parseTable parses a CSV file. It tries each of the separators, and keeps the one that yields the
// most cells.
func parseTable(content []byte) (*table, error) {
	if bytes.IndexByte(content, 0) >= 0 {
		return nil, errors.New("it is not a CSV file in UTF-8")
	}

	var best *table
	failure := errors.New("it is not a CSV file with several columns")
	for _, separator := range separators {
		t := &table{content: content, separator: separator}
		err := t.parse()
		if len(t.header) > 1 && (best == nil || t.size() > best.size()) {
			best, failure = t, err
		}
	}
	return best, failure
}

// size returns the number of cells in the file, without those that pad short rows.
func (t *table) size() int {
	n := len(t.header)
	for _, row := range t.rows {
		n += len(row) - row[len(row)-1].beyond
	}
	return n
}

func (t *table) parse() error {
	body := bytes.TrimPrefix(t.content, []byte("\ufeff"))
	start := len(t.content) - len(body)

	lineStarts := []int{start}
	for line := range bytes.Lines(body) {
		lineStarts = append(lineStarts, lineStarts[len(lineStarts)-1]+len(line))
	}

	r := csv.NewReader(bytes.NewReader(body))
	r.Comma = t.separator
	// Allow short rows: Gradescope ends a row after the status "Missing".
	r.FieldsPerRecord = -1
	header, err := r.Read()
	if err != nil {
		return err
	}
	for _, name := range header {
		t.header = append(t.header, strings.TrimSpace(name))
	}

	// cellsOf returns the cells of the record that r has just read.
	cellsOf := func(record []string) []cell {
		// A cell ends just before the separator that precedes the next cell, so work from right to
		// left.
		row := make([]cell, len(header))
		end := len(bytes.TrimRight(t.content[:start+int(r.InputOffset())], "\r\n"))
		for i := len(header) - 1; i >= 0; i-- {
			if i >= len(record) {
				row[i] = cell{from: end, to: end, beyond: i + 1 - len(record)}
				continue
			}
			line, column := r.FieldPos(i)
			row[i] = cell{text: strings.TrimSpace(record[i]), from: lineStarts[line-1] + column - 1, to: end}
			end = row[i].from - 1
		}
		return row
	}
	t.headerCells = cellsOf(header)

	for {
		record, err := r.Read()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}

		if len(record) > len(header) {
			line, _ := r.FieldPos(0)
			return fmt.Errorf("line %d has %d cells, but there are %d headings", line, len(record), len(header))
		}

		t.rows = append(t.rows, cellsOf(record))
	}
}

// with returns the file's content with the changed cells replaced. The cells must be in the order of
// the file.
func (t *table) with(changed []cell) []byte {
	var out bytes.Buffer
	var last cell
	for _, c := range changed {
		out.Write(t.content[last.to:c.from])

		missing := c.beyond
		// If the previous cell was padding in the same row, do not repeat the separators already
		// written for it.
		if last.to == c.from {
			missing -= last.beyond
		}
		out.WriteString(strings.Repeat(string(t.separator), missing))

		if strings.ContainsAny(c.text, `"`+string(t.separator)) {
			c.text = `"` + strings.ReplaceAll(c.text, `"`, `""`) + `"`
		}
		out.WriteString(c.text)
		last = c
	}
	out.Write(t.content[last.to:])
	return out.Bytes()
}

// withoutColumns returns a CSV file without the given columns. All other bytes stay the same. The
// columns must be in ascending order, and must not include the file's first. content must be the result
// of table.with, which is always valid CSV.
func withoutColumns(content []byte, separator rune, columns []int) []byte {
	if len(columns) == 0 {
		return content
	}

	t := &table{content: content, separator: separator}
	if err := t.parse(); err != nil {
		panic(fmt.Errorf("the filled gradebook is not valid CSV: %w", err))
	}

	// Replace each cell, together with the separator before it, with nothing.
	var removed []cell
	for _, row := range slices.Concat([][]cell{t.headerCells}, t.rows) {
		for _, column := range columns {
			removed = append(removed, cell{from: row[column-1].to, to: row[column].to})
		}
	}
	return t.with(removed)
}

// placeOf returns the line in which a row begins, with the row's first text: "line 4 (Cy Orr)".
func (t *table) placeOf(row []cell) string {
	place := fmt.Sprint("line ", 1+bytes.Count(t.content[:row[0].from], []byte("\n")))
	for _, c := range row {
		if c.text != "" {
			return fmt.Sprintf("%s (%s)", place, c.text)
		}
	}
	return place
}

// every reports whether the pattern matches every cell of a column.
func (t *table) every(column int, pattern *regexp.Regexp) bool {
	for _, row := range t.rows {
		if !pattern.MatchString(row[column].text) {
			return false
		}
	}
	return true
}
