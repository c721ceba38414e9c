package gradebook

import (
	"bytes"
	"cmp"
	"encoding/csv"
	"errors"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// separators are the CSV separators that Moodle offers. Canvas uses a subset of them.
const separators = ",;\t:"

// table is a parsed CSV file that remembers the position of each cell, so that a row can be
// replaced while all other text stays the same.
type table struct {
	content   string
	separator rune

	// isRecoded is true if the file had a byte order mark, or was not in UTF-8.
	isRecoded bool

	header []string

	// headerCells has the positions of the headings, and titles the rows above them.
	headerCells []cell
	titles      [][]cell

	// rows has the rows after the header that are not empty. Each has the header's length.
	rows [][]cell

	// size counts the cells of the header and the rows, without those that pad short rows.
	size int
}

type cell struct {
	// text is the cell's value, without quotes and surrounding spaces. raw is the cell as it is written.
	text, raw string

	// from and to are the cell's byte offsets in table.content, and line is the line in which it begins.
	from, to, line int
}

// set gives the cell another text, which joinCells quotes if the separator needs that.
func (c *cell) set(text string) {
	c.text, c.raw = text, text
	if strings.ContainsAny(text, "\"\n") {
		c.raw = quote(text)
	}
}

func quote(text string) string { return `"` + strings.ReplaceAll(text, `"`, `""`) + `"` }

// isSame reports whether two ids or headings differ only in their spelling.
func isSame(a, b string) bool { return text.Fold(a) == text.Fold(b) }

func hasText(c cell) bool { return c.text != "" }

var (
	// workbooks begin with these bytes: .xlsx and .ods are zip files, and .xls has a signature of its own.
	workbooks = []string{"PK\x03\x04", "\xd0\xcf\x11\xe0"}

	// withoutBareCR replaces the line ends of Excel's "CSV (Macintosh)", which package csv does not know.
	withoutBareCR = strings.NewReplacer("\r\n", "\r\n", "\r", "\n")
)

// parseTable parses a CSV file. heading is one of its headings, or "" if none is known. parseTable
// tries each of the separators, and keeps the one that yields this heading and the most cells. Unless mend
// is nil, each row below the header goes through it.
func parseTable(file []byte, heading string, mend func(*table, []cell) []cell) (*table, error) {
	const remedy = `open it in a spreadsheet, and save it as "CSV UTF-8"`

	for _, beginning := range workbooks {
		if bytes.HasPrefix(file, []byte(beginning)) {
			return nil, errors.New("it is a workbook, and not a CSV file: " + remedy)
		}
	}
	if text.IsMisread(file) {
		return nil, errors.New("it is not text in UTF-8, UTF-16 or Windows-1252: " + remedy)
	}
	decoded := text.Decode(file)
	content := withoutBareCR.Replace(string(decoded))

	var best *table
	failure := errors.New("it is not a CSV file with several columns: " + remedy)
	for _, separator := range separators {
		t := &table{content: content, separator: separator, isRecoded: !bytes.Equal(file, decoded)}
		err := t.parse(heading, mend)
		if t.header != nil && (best == nil || t.fitsBetter(best, heading)) {
			best, failure = t, err
		}
	}
	return best, failure
}

func (t *table) fitsBetter(other *table, heading string) bool {
	if has := hasHeading(t.headerCells, heading); has != hasHeading(other.headerCells, heading) {
		return has
	}
	return t.size > other.size
}

func hasHeading(row []cell, heading string) bool {
	return heading != "" && slices.ContainsFunc(row, func(c cell) bool { return isSame(c.text, heading) })
}

// parse sets the header and the rows. After an error, they have what stands before it.
func (t *table) parse(heading string, mend func(*table, []cell) []cell) error {
	records, err := t.records()
	first := findHeader(records, heading)
	if first < 0 {
		return err
	}

	t.titles, t.headerCells = records[:first], records[first]
	for _, c := range t.headerCells {
		t.header = append(t.header, c.text)
	}
	t.size = len(t.header)

	for _, row := range records[first+1:] {
		if mend != nil {
			row = mend(t, row)
		}
		if len(row) > len(t.header) && slices.ContainsFunc(row[len(t.header):], hasText) {
			return fmt.Errorf("line %d has %d cells, but there are %d headings. If a cell has a %q in it, "+
				"put that cell in double quotes", row[0].line, len(row), len(t.header), string(t.separator))
		}
		t.size += min(len(row), len(t.header))

		// Gradescope ends a row after the status "Missing".
		for end := row[len(row)-1].to; len(row) < len(t.header); {
			row = append(row, cell{from: end, to: end})
		}
		t.rows = append(t.rows, row[:len(t.header)])
	}
	return err
}

// records returns the rows of the file that are not empty, up to the first error.
func (t *table) records() ([][]cell, error) {
	lineStarts := []int{0}
	for line := range strings.Lines(t.content) {
		lineStarts = append(lineStarts, lineStarts[len(lineStarts)-1]+len(line))
	}

	r := csv.NewReader(strings.NewReader(t.content))
	r.Comma = t.separator
	r.FieldsPerRecord = -1
	r.TrimLeadingSpace = t.separator != '\t'

	var records [][]cell
	for {
		record, err := r.Read()
		if err == io.EOF {
			return records, nil
		} else if invalid, ok := errors.AsType[*csv.ParseError](err); ok {
			return records, fmt.Errorf("line %d: %w. Put such a cell in double quotes, and write "+
				"each quote in it twice", invalid.StartLine, invalid.Err)
		}

		// A cell ends at the separator that precedes the next cell, so work from right to left.
		row := make([]cell, len(record))
		end := len(strings.TrimRight(t.content[:r.InputOffset()], "\r\n"))
		for i := len(record) - 1; i >= 0; i-- {
			line, column := r.FieldPos(i)
			from := lineStarts[line-1]
			if i > 0 {
				from = strings.LastIndexByte(t.content[:min(from+column-1, end)], byte(t.separator)) + 1
			}
			row[i] = cell{text: strings.TrimSpace(record[i]), raw: t.content[from:end], from: from, to: end, line: line}
			end = from - 1
		}
		if slices.ContainsFunc(row, hasText) {
			records = append(records, row)
		}
	}
}

// findHeader returns the index of the record with the headings, or -1. That is the first one with the
// given heading. If there is none, it is the first that fills more than half as many cells as the
// fullest one, which a title above the headings does not.
func findHeader(records [][]cell, heading string) int {
	filled := func(row []cell) int {
		n := 0
		for _, c := range row {
			if hasText(c) {
				n++
			}
		}
		return n
	}

	most := 0
	for i, row := range records {
		if len(row) > 1 && hasHeading(row, heading) {
			return i
		}
		most = max(most, filled(row))
	}
	return slices.IndexFunc(records, func(row []cell) bool { return filled(row) > max(1, most/2) })
}

// with returns the file with some rows replaced. The rows must be in the order of the file.
func (t *table) with(changed [][]cell) []byte {
	out := t.newFile()
	done := 0
	for _, row := range changed {
		out.WriteString(t.content[done:row[0].from])
		out.WriteString(joinCells(row, t.separator))
		done = row[len(row)-1].to
	}
	out.WriteString(t.content[done:])
	return out.Bytes()
}

// excerpt returns a file with only the headings and the given rows, and without the omitted columns.
func (t *table) excerpt(rows [][]cell, omitted []int, separator rune) []byte {
	lineEnd := "\n"
	if strings.Contains(t.content, "\r\n") {
		lineEnd = "\r\n"
	}

	out := t.newFile()
	for _, row := range slices.Concat([][]cell{t.headerCells}, rows) {
		var kept []cell
		for column, c := range row {
			if !slices.Contains(omitted, column) {
				kept = append(kept, c)
			}
		}
		out.WriteString(joinCells(kept, separator) + lineEnd)
	}
	return out.Bytes()
}

// newFile begins a file in UTF-8. The byte order mark tells a spreadsheet that the encoding has changed.
func (t *table) newFile() *bytes.Buffer {
	if t.isRecoded {
		return bytes.NewBufferString("\ufeff")
	}
	return new(bytes.Buffer)
}

// joinCells returns the text of a row, without its line end. It adds quotes where a cell needs them.
func joinCells(row []cell, separator rune) string {
	var written []string
	for _, c := range row {
		if trimmed := strings.TrimSpace(c.raw); strings.HasPrefix(trimmed, `"`) {
			c.raw = trimmed
		} else if strings.ContainsAny(c.raw, `"`+string(separator)) {
			c.raw = quote(c.raw)
		}
		written = append(written, c.raw)
	}
	return strings.Join(written, string(separator))
}

// placeOf returns the line in which a row begins, with the row's first text: "line 4 (Cy Orr)".
func placeOf(row []cell) string {
	first := ""
	for _, c := range row {
		first = cmp.Or(first, c.text)
	}
	return text.EscapeLine(fmt.Sprintf("line %d (%s)", row[0].line, first))
}

// count returns in how many rows the cell of a column matches the pattern.
func (t *table) count(column int, pattern *regexp.Regexp) int {
	n := 0
	for _, row := range t.rows {
		if pattern.MatchString(row[column].text) {
			n++
		}
	}
	return n
}

// every reports whether the pattern matches every cell of a column.
func (t *table) every(column int, pattern *regexp.Regexp) bool {
	return t.count(column, pattern) == len(t.rows)
}
