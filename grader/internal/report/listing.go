package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/text"
)

// listingView is the student's code with what it did for a case, which the terminal and the page
// both draw.
type listingView struct {
	*trace.Trace
	problem explain.Problem
}

// newListingView returns nil if the problem has no listing.
func newListingView(p explain.Problem) *listingView {
	if p.Trace == nil || p.Trace.Listing == nil {
		return nil
	}
	return &listingView{Trace: p.Trace, problem: p}
}

// Remark returns what is known to happen on a line, in a few words, or "".
func (v *listingView) Remark(line trace.Line) string {
	switch {
	case v.CrashesAt(line):
		return "crashes here"
	case v.Stopped && line.IsLast:
		return "the recording stops here"
	case line.NeverRan:
		return "never ran"
	}
	return ""
}

// CrashesAt reports whether the program crashes at a line.
func (v *listingView) CrashesAt(line trace.Line) bool {
	return v.problem.CrashedAt() == text.Place{File: line.File, Line: line.Number}
}

// visitView is a visit on the page. Its neighbours are 0 at the ends.
type visitView struct {
	Values                 string
	Number, Previous, Next int // from 1
	Of                     int

	// A line that does the same again and again shows only its first two visits. The second has
	// GoesOn, and the others have IsRepetition: they appear only while stepping through the code.
	GoesOn, IsRepetition bool
}

// VisitsOf returns the visits of a line, numbered among all visits for the last request.
func (v *listingView) VisitsOf(line trace.Line) []visitView {
	last := v.Visits[len(v.Visits)-1].Request
	first := slices.IndexFunc(v.Visits, func(s trace.Visit) bool { return s.Request == last })
	visits := v.Visits[first:]

	var views []visitView
	for i, visit := range visits {
		if visit.File == line.File && visit.Line == line.Number {
			next := (i + 2) % (len(visits) + 1)
			views = append(views, visitView{
				Values: visit.Values, Number: i + 1, Previous: i, Next: next, Of: len(visits),
			})
		}
	}

	for i := 2; i < len(views); i++ {
		if views[i].Values == views[i-1].Values && views[i].Values == views[i-2].Values {
			views[i].IsRepetition = true
			views[i-1].GoesOn = !views[i-1].IsRepetition
		}
	}
	return views
}

// A blockView is a function or a declaration. Its lines are consecutive, but for a docstring.
type blockView struct {
	Place text.Place // Place is the first line.
	Lines []lineView
}

type lineView struct {
	trace.Line
	AfterGap bool // lines before it are left out
}

// Blocks returns the listing in its parts.
func (v *listingView) Blocks() []blockView {
	var blocks []blockView
	var before trace.Line
	for _, line := range v.Listing {
		isGap := line.Number != before.Number+1
		if line.File != before.File || isGap && line.Depth == 0 && line.Code != "" || blocks == nil {
			blocks = append(blocks, blockView{Place: text.Place{File: line.File, Line: line.Number}})
			isGap = false
		}

		last := &blocks[len(blocks)-1]
		last.Lines = append(last.Lines, lineView{Line: line, AfterGap: isGap})
		before = line
	}
	return blocks
}

// Skipped returns how many visits the trace leaves out.
func (v *listingView) Skipped() int {
	skipped := 0
	for _, visit := range v.Visits {
		skipped += visit.Skipped
	}
	return skipped
}

// StoppedInWords says that the recording is not complete, or returns "".
func (v *listingView) StoppedInWords() string {
	if !v.Stopped {
		return ""
	}
	return "Your program had not ended when the recording stopped. What it did later is not shown."
}

// The layout of a listing in a terminal, in columns.
const (
	codeColumn  = 6  // after the sign > and the number of a line
	levelWidth  = 2  // of the indentation
	belowColumn = 14 // of what has no room beside its code

	valuesPercent = 60 // of the terminal's width: values begin there at the latest
)

// valuesSign sets values apart from code, also without colours.
const valuesSign = "» "

// trace shows a problem's listing, or why it has none. folder is that of the program, and
// side says whether the case stands "above" or "below".
func (s screen) trace(p explain.Problem, folder, side string) {
	if p.Trace == nil {
		return
	}
	s.Gap()
	v := newListingView(p)
	if v == nil {
		s.Wrap("note: ", p.Trace.Failure)
		return
	}

	s.Wrap("", "Your code, and after "+valuesSign+"what each line did in the case "+side+":")
	column := s.valuesColumn(v)
	for _, block := range v.Blocks() {
		s.Gap()
		s.Indent("", s.Bold(text.EscapeLog(block.Place.In(folder).String())))
		for _, line := range block.Lines {
			if line.AfterGap {
				s.Line(text.Pad("", codeColumn+levelWidth) + "...")
			}
			for _, row := range s.withValues(s.code(v, line.Line), v.valuesOf(line.Line), column) {
				s.Indent("", row)
			}
		}
	}
	s.Gap()
	s.Wrap("note: ", v.StoppedInWords())
}

// valuesColumn returns where the values begin: after the longest code, if that leaves them room.
func (s screen) valuesColumn(v *listingView) int {
	column := 0
	for _, line := range v.Listing {
		if v.valuesOf(line) != nil {
			column = max(column, text.Width(s.code(v, line))+2)
		}
	}
	return min(column, s.Width()*valuesPercent/100)
}

// code returns the sign of a crash, the number and the code of a line.
func (s screen) code(v *listingView, line trace.Line) string {
	const maxDepth = 16

	indent := text.Pad("", levelWidth*min(line.Depth, maxDepth))
	code := fmt.Sprintf("%3d  %s%s", line.Number, indent, text.EscapeLog(line.Code))
	if v.CrashesAt(line) {
		return s.Red(">" + code)
	}
	return " " + code
}

// valuesOf returns what a line did, in the parts between which a row may end.
func (v *listingView) valuesOf(line trace.Line) []string {
	var parts []string
	for i, visit := range line.Visits {
		if i > 0 {
			parts[i-1] += ","
			visit = "then " + visit
		}
		parts = append(parts, text.EscapeLog(visit))
	}

	if remark := v.Remark(line); remark != "" && parts != nil {
		parts = append(parts, "("+remark+")")
	} else if remark != "" {
		parts = append(parts, remark)
	}
	return parts
}

// withValues returns the rows of a line. Values that fit one row stand at the column, beside the
// code or below it. Longer ones get the whole width below the code.
func (s screen) withValues(code string, values []string, column int) []string {
	rows := breakRows(code, belowColumn, s.Width())
	if values == nil {
		return rows
	}

	all := s.Green(valuesSign + strings.Join(values, " "))
	last := &rows[len(rows)-1]
	if beside := text.Pad(*last+"  ", column) + all; text.Width(beside) <= s.Width() {
		*last = beside
		return rows
	}
	if below := text.Pad("", column) + all; text.Width(below) <= s.Width() {
		return append(rows, below)
	}

	sign := valuesSign
	for _, row := range fillRows(values, s.Width()-belowColumn-text.Width(sign)) {
		rows = append(rows, text.Pad("", belowColumn)+s.Green(sign+row))
		sign = text.Pad("", text.Width(sign))
	}
	return rows
}

// fillRows puts as many parts into each row as fit its width. It breaks only a part that is wider.
func fillRows(parts []string, width int) []string {
	var rows []string
	for _, part := range parts {
		if last := len(rows) - 1; last >= 0 && text.Width(rows[last]+" "+part) <= width {
			rows[last] += " " + part
		} else {
			rows = append(rows, breakRows(part, levelWidth, width)...)
		}
	}
	return rows
}

// breakRows breaks a text into rows of a width, and indents those after the first. Unlike text.Wrap,
// it keeps the spaces within a row.
func breakRows(s string, indent, width int) []string {
	const narrowest = 20 // columns after the indentation

	width = max(width, indent+narrowest)
	var rows []string
	for text.Width(s) > width {
		first, rest := text.Split(s, width)
		rows = append(rows, first)
		s = text.Pad("", indent) + rest
	}
	return append(rows, s)
}
