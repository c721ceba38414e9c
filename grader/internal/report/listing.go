package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/text"
)

// A listingView is the student's code together with what each line did for a case. Both the terminal
// and the HTML page draw a trace from it.
type listingView struct {
	*trace.Trace
	problem explain.Problem

	// HasSteps is true if the reader of an HTML page can step through the visits.
	HasSteps bool
}

// newListingView returns the view of a problem's trace, or nil if the problem has no listing.
func newListingView(p explain.Problem) *listingView {
	if p.Trace == nil || p.Trace.Listing == nil {
		return nil
	}
	return &listingView{Trace: p.Trace, problem: p}
}

// Remark returns a short note about a line, such as "crashes here" or "never ran", or "".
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

// A visitView is one execution of a line, as the HTML page shows it.
type visitView struct {
	Values string

	// Number counts the visits from 1. Previous and Next are the numbers of the neighbouring visits,
	// or 0 at either end.
	Number, Previous, Next int

	Of int

	// Of three or more consecutive visits with the same values, only the first two are shown. GoesOn
	// is set on the second. IsRepetition is set on the rest, which appear only while the student
	// steps through the code.
	GoesOn, IsRepetition bool
}

// VisitsOf returns the visits of a line during the last request. Their numbers give the order of
// execution across all lines.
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

// A blockView is a function or a declaration. Its lines are consecutive, except where a docstring is
// omitted.
type blockView struct {
	Place text.Place // Place is the first line.
	Lines []lineView
}

type lineView struct {
	trace.Line
	AfterGap bool // AfterGap is true if lines directly before this one are omitted.
}

// Blocks splits the listing into its functions and declarations.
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

// StoppedInWords returns a warning if the recording is incomplete, and "" otherwise.
func (v *listingView) StoppedInWords() string {
	if !v.Stopped {
		return ""
	}
	return "Your program had not ended when the recording stopped. What it did later is not shown."
}

// loadingNote returns a note if a function of the student's ran while the program was loading, and ""
// otherwise. That can be a leftover test call or sound work, so the note is worded for both.
func loadingNote(p explain.Problem) string {
	if p.Trace == nil || !p.Trace.RanAtLoad {
		return ""
	}
	return "A function of yours ran while your program was loading, for example in a test call or to build a " +
		"table. Such code can print, and can change global variables. " +
		"If you wrote a call only to try your code, delete it."
}

// The layout of a listing in a terminal, in columns.
const (
	codeColumn  = 6  // Code starts here, after the crash marker > and the line number.
	levelWidth  = 2  // Each level of indentation is this wide.
	belowColumn = 14 // Text that does not fit beside its code starts here, on the next row.

	// The column of values starts no further right than this percentage of the terminal's width.
	valuesPercent = 60
)

// valuesSign separates values from code, even in a terminal without colours.
const valuesSign = "» "

// trace shows a problem's listing or the reason why it has none, and then any loadingNote. folder is the
// program's folder. side is "above" or "below", and says where the failing case is printed.
func (s screen) trace(p explain.Problem, folder, side string) {
	if p.Trace == nil {
		return
	}
	s.Gap()
	if v := newListingView(p); v != nil {
		s.listing(v, folder, side)
	} else {
		s.Wrap("note: ", p.Trace.Failure)
	}

	if note := loadingNote(p); note != "" {
		s.Gap()
		s.Wrap("note: ", note)
	}
}

// listing shows the student's code, and beside each line what it did.
func (s screen) listing(v *listingView, folder, side string) {
	s.Wrap("", "Your code, and after "+valuesSign+"what each line did in the case "+side+":")
	column := s.valuesColumn(v)
	file := ""
	for _, block := range v.Blocks() {
		s.Gap()
		if block.Place.File != file {
			file = block.Place.File
			s.Indent("", s.Bold(text.EscapeLog(block.Place.In(folder).String())))
		}

		for _, line := range block.Lines {
			if line.AfterGap {
				s.Line(text.Pad("", codeColumn+levelWidth) + "...")
			}
			if line.Code == "" {
				continue
			}
			for _, row := range s.withValues(s.code(v, line.Line), v.valuesOf(line.Line), column) {
				s.Indent("", row)
			}
		}
	}
	s.Gap()
	s.Wrap("note: ", v.StoppedInWords())
}

// valuesColumn returns the column at which the values begin. This is just past the longest line of
// code that has values, capped at valuesPercent of the terminal's width.
func (s screen) valuesColumn(v *listingView) int {
	column := 0
	for _, line := range v.Listing {
		if v.valuesOf(line) != nil {
			column = max(column, text.Width(s.code(v, line))+2)
		}
	}
	return min(column, s.Width()*valuesPercent/100)
}

// code formats a line of the listing with its number. The line of a crash is red and marked with >.
func (s screen) code(v *listingView, line trace.Line) string {
	const maxDepth = 16

	indent := text.Pad("", levelWidth*min(line.Depth, maxDepth))
	code := fmt.Sprintf("%3d  %s%s", line.Number, indent, text.EscapeLog(line.Code))
	if v.CrashesAt(line) {
		return s.Red(">" + code)
	}
	return " " + code
}

// valuesOf returns the texts of a line's visits and its remark. A row may be broken between any two
// of these texts.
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

// withValues returns the terminal rows for a line of code and its values. Values that fit beside the
// code start as near to column as they can. Other values go below the code, wrapped if necessary.
func (s screen) withValues(code string, values []string, column int) []string {
	rows := breakRows(code, belowColumn, s.Width())
	if values == nil {
		return rows
	}

	all := s.Green(valuesSign + strings.Join(values, " "))
	last := &rows[len(rows)-1]
	start := min(column, s.Width()-text.Width(all))
	if beside := text.Pad(*last+"  ", start) + all; text.Width(beside) <= s.Width() {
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

// fillRows packs the parts into rows of at most width columns. It splits a part only if the part is
// wider than a row.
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

// breakRows breaks s into rows of at most width columns, and indents all rows but the first. Unlike
// text.Wrap, it preserves the spaces within a row.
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
