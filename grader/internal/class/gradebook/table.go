package gradebook

import (
	"bytes"
	"encoding/csv"
	"errors"
	"io"
	"strings"
)

// separators are those that Moodle offers. They include Canvas's.
const separators = ",;\t:"

// table is a CSV file that remembers where its cells are, so that one can be replaced
// while all other bytes stay.
type table struct {
	content   []byte
	separator rune
	header    []string
	rows      [][]cell // after the header, and as long as it
}

type cell struct {
	text     string // without quotes and the spaces around it
	from, to int    // in the content, with quotes
}

// parseTable uses the separator that yields the most columns in every row.
func parseTable(content []byte) (*table, error) {
	if bytes.IndexByte(content, 0) >= 0 {
		return nil, errors.New("it is not a CSV file in UTF-8")
	}

	best := &table{}
	failure := errors.New("it is not a CSV file with several columns")
	for _, separator := range separators {
		t := &table{content: content, separator: separator}
		switch err := t.parse(); {
		case len(t.header) < 2:
		case err != nil:
			failure = err
		case len(t.header) > len(best.header):
			best = t
		}
	}

	if best.header == nil {
		return nil, failure
	}
	return best, nil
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
	header, err := r.Read()
	if err != nil {
		return err
	}
	for _, name := range header {
		t.header = append(t.header, strings.TrimSpace(name))
	}

	for {
		record, err := r.Read()
		if err == io.EOF {
			return nil
		}
		if err != nil {
			return err
		}

		// A cell ends at the separator before the next one, so go backwards.
		row := make([]cell, len(record))
		end := len(bytes.TrimRight(t.content[:start+int(r.InputOffset())], "\r\n"))
		for i := len(record) - 1; i >= 0; i-- {
			line, column := r.FieldPos(i)
			row[i] = cell{text: strings.TrimSpace(record[i]), from: lineStarts[line-1] + column - 1, to: end}
			end = row[i].from - 1
		}
		t.rows = append(t.rows, row)
	}
}

// with returns the content with new numbers in some cells, which are given in order.
func (t *table) with(changed []cell) []byte {
	var out bytes.Buffer
	done := 0
	for _, c := range changed {
		if strings.ContainsRune(c.text, t.separator) {
			c.text = `"` + c.text + `"`
		}
		out.Write(t.content[done:c.from])
		out.WriteString(c.text)
		done = c.to
	}
	out.Write(t.content[done:])
	return out.Bytes()
}
