package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// hex shows the bytes of a subscription, with a caret where the program goes wrong.
// Of a long one it shows only maxRows rows around the caret.
func (s screen) hex(b Bytes, maxRows int) {
	const perRow = 24
	if len(b.Hex) == 0 {
		s.Line("  (no bytes at all)")
	}
	marked, rows := b.Mark/perRow, slices.Collect(slices.Chunk(b.Hex, perRow))
	if marked == len(rows) { // it goes wrong after the last byte
		rows = append(rows, nil)
	}
	first, end := around(marked, maxRows, len(rows))
	if first > 0 {
		s.Line(fmt.Sprintf("  ... from byte %d:", first*perRow))
	}
	for i, row := range rows[first:end] {
		if row != nil {
			s.Line("  " + strings.Join(row, " "))
		}
		if first+i == marked && b.Wrong != "" {
			s.caret(b, b.Mark%perRow)
		}
	}
	if end < len(rows) {
		s.Line("  ...")
	}
}

// around returns which of n things to show so that the marked one is among them, if
// there is room for limit.
func around(marked, limit, n int) (first, end int) {
	if marked >= limit {
		first = marked - limit/2
	}
	return first, min(first+limit, n)
}

// caret marks a byte and says what is wrong there, on the same line if it fits.
func (s screen) caret(b Bytes, column int) {
	indent := "  " + strings.Repeat(" ", len("00 ")*column)
	wrong := fmt.Sprintf("byte %d: %s", b.Mark, b.Wrong)
	if text.Width(indent+"^ "+text.EscapeLog(wrong)) <= text.Columns {
		s.Line(indent + s.Red("^ "+wrong))
		return
	}
	s.Line(indent + s.Red("^"))
	s.Wrap("  ", wrong)
}

func (s screen) fields(b Bytes) {
	marked := 0
	for i, f := range b.Fields {
		if f.Offset <= b.Mark {
			marked = i
		}
	}
	first, end := around(marked, 14, len(b.Fields))
	if first > 0 {
		s.Line(fmt.Sprintf("  ... %d fields before these", first))
	}
	for _, f := range b.Fields[first:end] {
		s.Line(fmt.Sprintf("  byte %3d  %-18s %s", f.Offset, f.Path, f.Value))
	}
	if end < len(b.Fields) {
		s.Line(fmt.Sprintf("  ... and %d more fields", len(b.Fields)-end))
	}
}
