package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// This file shows what a program prints on a failing case, like the captured output of a test runner. A few
// short lines stand in the case, below the answers. Any other output stands above the case, where it may
// scroll. No line is shortened, since any part of it may be what the student is looking for.

// maxPrintedLines keeps a print in a long loop from burying the listing of the student's code.
const maxPrintedLines = 100

// foldRepeats shortens the output of a loop, as the listing does with repeated steps. Of a line or a few
// lines that come three times or more in a row, it keeps the first two times, and counts the rest.
// isCut says that printed is only the beginning of the output, so that the count at its end is not known.
func foldRepeats(printed string, isCut bool) string {
	const kept = 2

	var folded []string
	for lines := strings.Split(printed, "\n"); len(lines) > 0; {
		size, times := repeatAtStart(lines)
		if times <= kept {
			folded, lines = append(folded, lines[0]), lines[1:]
			continue
		}

		folded = append(folded, lines[:kept*size]...)
		more := text.Count(times-kept, "more time")
		lines = lines[times*size:]
		if isCut && len(lines) <= size {
			more, lines = "many more times", nil
		}

		if size == 1 {
			folded[len(folded)-1] += " (and " + more + ")"
		} else {
			folded = append(folded, fmt.Sprintf("(and these %d lines %s)", size, more))
		}
	}
	return strings.Join(folded, "\n")
}

// repeatAtStart finds the block at the start of lines that comes most often in a row. It returns the
// number of lines in that block, and how often it comes.
func repeatAtStart(lines []string) (size, times int) {
	const maxSize = 8 // A loop with more prints is rare.

	for n := 1; n <= min(maxSize, len(lines)); n++ {
		end := n
		for end < len(lines) && lines[end] == lines[end-n] {
			end++
		}
		if end/n > times {
			size, times = n, end/n
		}
	}
	return size, times
}

// printedLines returns the lines of the program's output as the screen shows them, or nil if there are none.
func (v *caseView) printedLines() []string {
	if v.Printed == "" {
		return nil
	}
	return strings.Split(text.EscapeLog(v.Printed), "\n")
}

// printedFits reports whether the program's whole output fits into the case.
func (v *caseView) printedFits(limits room) bool {
	lines := v.printedLines()
	isWide := func(line string) bool { return labelWidth+text.Width(line) > text.Columns }
	return !v.PrintsMore && len(lines) <= limits.printed && !slices.ContainsFunc(lines, isWide)
}

// printedInCase shows the program's output if it fits into the case, and otherwise says where it is.
func (s screen) printedInCase(v *caseView, limits room) {
	lines := v.printedLines()
	if !v.printedFits(limits) {
		lines = []string{"(more than fits here: see above)"}
	}

	label := caseIndent + "you print"
	for _, line := range lines {
		s.Line(text.Pad(label, labelWidth) + line)
		label = ""
	}
}

// printedAbove shows the program's output if it does not fit into the case that follows.
func (s screen) printedAbove(v *caseView, limits room) {
	if v.printedFits(limits) {
		return
	}
	lines := v.printedLines()

	s.Gap()
	s.Wrap("", "What your program prints in the case below:")
	s.Gap()
	s.Indent("  ", strings.Join(lines[:min(len(lines), maxPrintedLines)], "\n"))

	if v.PrintsMore || len(lines) > maxPrintedLines {
		s.Gap()
		s.Wrap("", "Your program prints more, which is not shown.")
	}
}
