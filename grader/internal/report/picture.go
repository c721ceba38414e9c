package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// A room limits how much of a case is shown in a terminal. Even the preset brief shortens only large
// cases. The preset tight is for a verdict that would not fit otherwise.
type room struct {
	members int // members limits the lines that describe members.
	tables  int // tables limits the parts shown of a table that is split to fit the terminal.
	printed int // printed limits the lines of the program's own output. A longer output stands above the case.
	answer  int // answer limits the columns of an answer that is shown as text.
}

var (
	tight  = room{members: 3, tables: 1, printed: 1, answer: 110}
	brief  = room{members: 3, tables: 1, printed: 2, answer: 190}
	inFull = room{members: 40, tables: 16, printed: 20, answer: 600}
)

// caseIndent sets a case apart from the texts around it.
const caseIndent = "     "

// labelWidth is the width of the first column of a case, including the indentation.
const labelWidth = len(caseIndent) + 11

// counterexample shows a case in full. v may be nil.
func (s screen) counterexample(title string, v *caseView) {
	if v != nil {
		s.printedAbove(v, inFull)
		s.Title("", title+":", "")
		s.picture(v, inFull)
		s.input(v)
	}
}

// input shows the raw JSON requests of a case. It shows nothing if v.Input is nil, as it is for
// students who use a starter.
func (s screen) input(v *caseView) {
	const maxBytes = 1500

	all := strings.Join(v.Input, " ")
	switch {
	case v.Input == nil:
	case len(all) > maxBytes || !text.CanPaste(all):
		s.Line("The request cannot be shown here. --json FILE writes it to a file.")
	default:
		s.Line("Your program reads:")
		for _, line := range v.Input {
			s.Paste(line)
		}
	}
}

// picture shows the request of a case, the expected answer and the program's answer. The caller must
// first call printedAbove with the same limits.
func (s screen) picture(v *caseView, limits room) {
	s.members(v.Members, limits.members)
	s.partitions(v, limits.tables)
	s.fields(v, limits)
	for _, answer := range v.Answers() {
		s.Wrap(text.Pad(caseIndent+answer.Label, labelWidth), text.Truncate(answer.Text, limits.answer)+answer.Raised)
	}
	s.printedInCase(v, limits)

	// Point out the wrong byte only if that adds information. If both answers are subscriptions, they
	// already show which field differs.
	if sentence := v.Misreading(); sentence != "" {
		s.Wrap(caseIndent, sentence)
	} else if b := v.Bytes; b != nil && b.Wrong != "" && (b.Expected == nil || b.Got == nil) {
		s.Wrap(caseIndent, fmt.Sprintf("At byte %d: %s.", b.Mark, b.Wrong))
	}
	s.Wrap(caseIndent, strings.Join(v.Facts, " "))
}

// members shows the members in order of arrival. Consecutive members with the same description share
// a line. The members that it leaves out are not counted, since a drawing has only the first members
// of a large group.
func (s screen) members(members []explain.Member, maxLines int) {
	const maxIDs, maxAbout = 6, 2 * (text.Columns - labelWidth)

	var lines, alike []string
	for i, m := range members {
		if m.Mark == m.ID {
			alike = append(alike, m.ID)
		} else {
			alike = append(alike, m.ID+" ("+m.Mark+")")
		}
		if i+1 < len(members) && members[i+1].About == m.About {
			continue
		}

		if len(alike) > maxIDs {
			alike = append(alike[:maxIDs/2], "others")
		}
		about := text.TruncateMiddle(m.About, maxAbout)
		if len(alike) == 1 {
			lines = append(lines, alike[0]+" "+about+".")
		} else {
			lines = append(lines, text.Enumerate(alike)+" arrive in this order. Each "+about+".")
		}
		alike = nil
	}

	if len(lines) > maxLines+1 {
		lines = append(lines[:maxLines], "More members follow.")
	}
	for _, line := range lines {
		s.Wrap(caseIndent, line)
	}
}

// column is a partition or a field in a table. It has a cell for each row.
type column struct {
	cells   []string
	isWrong bool // isWrong makes the last cell red.
	isTaken bool // isTaken is true if the program takes bytes of this field for a misread one.
}

// table shows columns beside their row labels. A table that is wider than the terminal is split into
// parts. At most limit parts are shown, chosen to include the first wrong column. If that leaves some
// out, the line ifCut follows.
func (s screen) table(labels []string, columns []column, limit int, ifCut string) {
	parts, first := s.split(labels, columns)
	first = max(0, min(first, len(parts)-limit))
	shown := parts[first:min(first+limit, len(parts))]
	for _, row := range slices.Concat(shown...) {
		if row = strings.TrimRight(row, " "); row != caseIndent+takenLabel {
			s.Line(row)
		}
	}
	if len(shown) < len(parts) {
		s.Line(caseIndent + ifCut)
	}
}

// split lays out a table in parts that fit the terminal. It returns the rows of each part, and the index
// of the first part with a wrong column, or -1.
func (s screen) split(labels []string, columns []column) (parts [][]string, first int) {
	first = -1
	for _, c := range columns {
		width := text.Width(slices.MaxFunc(c.cells, func(a, b string) int { return text.Width(a) - text.Width(b) }))
		if len(parts) == 0 || text.Width(parts[len(parts)-1][0])+width > text.Columns {
			var rows []string
			for _, label := range labels {
				rows = append(rows, text.Pad(caseIndent+label, labelWidth))
			}
			parts = append(parts, rows)
		}

		if c.isWrong && first < 0 {
			first = len(parts) - 1
		}
		for i, cell := range c.cells {
			if c.isWrong && i == len(c.cells)-1 {
				cell = s.Red(cell)
			}
			parts[len(parts)-1][i] += text.Pad(cell, width+2)
		}
	}
	return parts, first
}

// partitions shows who owns the partitions of all topics.
func (s screen) partitions(v *caseView, limit int) {
	const maxName = 24 // columns

	labels := []string{"topic", "partition"}
	var columns, runs []column
	for _, strip := range v.Strips {
		topic := text.Truncate(strip.Topic, maxName)
		if len(strip.Cells) == 0 || v.HasCorrectOwners() {
			s.Line(caseIndent + "Topic " + topic + " has " + text.Count(len(strip.Cells), "partition") + ".")
			continue
		}

		rows := v.Rows(strip)
		labels = labels[:2]
		for _, r := range rows {
			labels = append(labels, r.Label)
		}
		begin := len(columns)
		for i, cell := range strip.Cells {
			c := column{cells: []string{topic, fmt.Sprint(cell.Partition)}, isWrong: cell.Wrong && v.GotDrawn}
			for _, r := range rows {
				c.cells = append(c.cells, r.Cells[i].String())
			}
			columns = append(columns, c)
		}
		runs = append(runs, joinRuns(strip.Cells, columns[begin:])...)
	}

	// In a table that is cut, the longest range can look like the shortest, so try to make it fit.
	parts, _ := s.split(labels, columns)
	fits := len(parts) <= limit
	if !fits {
		columns = runs
	}

	// If there is only one topic and it has few partitions, merge the two heading rows into one.
	const few, shortName = 5, labelWidth - len(caseIndent+"topic ")
	if fits && len(v.Strips) == 1 && len(columns) <= few && text.Width(v.Strips[0].Topic) < shortName {
		labels = append([]string{"topic " + v.Strips[0].Topic}, labels[2:]...)
		for i, c := range columns {
			columns[i].cells = append([]string{"partition " + c.cells[1]}, c.cells[2:]...)
		}
	}
	labels = underline(labels, columns)
	s.table(labels, columns, limit, "(only a part of the table: each member may own more than it shows)")
}

// joinRuns returns one column, with a heading such as "6-10", for each run of consecutive partitions that
// have the same owners. columns has a column for each of the cells of one topic.
func joinRuns(cells []explain.Cell, columns []column) []column {
	const partitionRow, firstOwnerRow = 1, 2

	continuesRun := func(i int) bool {
		if i == 0 || cells[i].Partition != cells[i-1].Partition+1 || columns[i].isWrong != columns[i-1].isWrong {
			return false
		}
		return slices.Equal(columns[i].cells[firstOwnerRow:], columns[i-1].cells[firstOwnerRow:])
	}

	var runs []column
	var start int32
	for i, c := range columns {
		if continuesRun(i) {
			runs[len(runs)-1].cells[partitionRow] = fmt.Sprintf("%d-%d", start, cells[i].Partition)
		} else {
			runs = append(runs, column{cells: slices.Clone(c.cells), isWrong: c.isWrong})
			start = cells[i].Partition
		}
	}
	return runs
}

// underline adds a row of ^ signs below the wrong columns, unless all or none are wrong. It returns
// the labels, with an empty label for the new row if it adds one.
func underline(labels []string, columns []column) []string {
	wrong := 0
	for _, c := range columns {
		if c.isWrong {
			wrong++
		}
	}
	if wrong == 0 || wrong == len(columns) {
		return labels
	}

	for i, c := range columns {
		width := 0
		if c.isWrong {
			width = text.Width(c.cells[len(c.cells)-1])
		}
		columns[i].cells = append(c.cells, strings.Repeat("^", width))
	}
	return append(labels, "")
}

// String returns the owners of a partition, such as c1+c2.
func (c rowCell) String() string {
	const usualWidth = 12 // Longer text is truncated, but there is always room for two owners.
	if len(c.Owners) == 0 {
		return c.Empty
	}

	firstTwo := strings.Join(c.Owners[:min(2, len(c.Owners))], "+")
	return text.Truncate(strings.Join(c.Owners, "+"), max(usualWidth, text.Width(firstTwo)))
}

// takenLabel is the label of the row that marks the bytes of a misread field. The row is left out of each
// part of a table in which it has no marks.
const takenLabel = "you take"

// fields shows the bytes of a subscription with their positions, and what they mean.
func (s screen) fields(v *caseView, limits room) {
	const maxWidth = 26 // columns

	var columns []column
	for _, f := range v.Fields() {
		if f.Hex == "" && f.Path == "userData" {
			continue
		}
		marks := strings.Repeat(" ", len(f.Before)) + strings.Repeat("^", len(f.Taken))
		cells := []string{
			fmt.Sprint(f.Offset),
			text.Truncate(f.Hex, maxWidth),
			marks[:min(len(marks), maxWidth)],
			text.Truncate(f.Label(), maxWidth),
		}
		columns = append(columns, column{cells: cells, isWrong: f.Wrong, isTaken: f.Taken != ""})
	}
	if v.Bytes != nil && len(v.Bytes.Hex) == 0 {
		s.Line(text.Pad(caseIndent+"bytes", labelWidth) + "none at all")
		return
	}

	labels := []string{"position", "bytes", takenLabel, "meaning"}
	if v.Misreading() != "" && limits != inFull {
		columns = s.aroundMisreading(labels, columns)
	}
	// A table of bytes has fewer rows than one of partitions, so twice as many parts fit.
	s.table(labels, columns, 2*limits.tables, "(only a part of the table)")
}

// aroundMisreading replaces the last fields by "...", and then the first, until the table needs no second
// part. It keeps the misread field, and those from which the program takes it.
func (s screen) aroundMisreading(labels []string, columns []column) []column {
	dots := []column{{cells: []string{"", "...", "", ""}}}

	var before, after []column
	for {
		shown := slices.Concat(before, columns, after)
		parts, _ := s.split(labels, shown)

		switch first, last := columns[0], columns[len(columns)-1]; {
		case len(parts) == 1:
			return shown
		case !last.isWrong && !last.isTaken:
			columns, after = columns[:len(columns)-1], dots
		case !first.isWrong && !first.isTaken:
			columns, before = columns[1:], dots
		default:
			return shown
		}
	}
}
