package live

import (
	"fmt"
	"strings"

	"muster/grader/internal/text"
)

// rows returns who reads what from a time on, as rows of text. A column stands for a
// moment and has the letter of the reader, "." if nobody reads, "|" if a reader stops,
// or "*" if several read. Partitions that always have the same readers share a row.
func (t *Timeline) rows(begin float64) []string {
	const columns = 56
	step := (t.End - begin) / columns
	type line struct{ topic, row string }
	partitions := map[line][]int32{}
	var lines []line
	for _, p := range t.Partitions {
		row := make([]byte, columns)
		for i := range row {
			row[i] = readerIn(p, begin+float64(i)*step, begin+float64(i+1)*step)
		}
		l := line{p.Topic, string(row)}
		if partitions[l] == nil {
			lines = append(lines, l)
		}
		partitions[l] = append(partitions[l], p.Number)
	}
	out := []string{fmt.Sprintf("Who reads what, from +%.2fs to +%.2fs:", begin, t.End)}
	for _, l := range lines {
		label := formatPartitions(map[string][]int32{l.topic: partitions[l]})
		out = append(out, text.Pad(text.TruncateMiddle(label, 18), 19)+l.row)
	}
	return out
}

func readerIn(p Partition, from, to float64) byte {
	reader := byte('.')
	for _, span := range p.Owners {
		switch {
		case span.To >= from && span.To < to:
			return '|'
		case span.From >= to || span.To < from:
		case reader != '.':
			return '*'
		default:
			reader = strings.ToUpper(span.Owner + "?")[0]
		}
	}
	return reader
}
