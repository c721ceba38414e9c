package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// room says how much of a case a terminal shows.
type room struct {
	members int // lines
	fields  int // lines
	printed int // lines
	answer  int // columns
}

var (
	brief  = room{members: 5, fields: 8, printed: 3, answer: 320}
	inFull = room{members: 40, fields: 16, printed: 20, answer: 600}
)

// counterexample shows a case in full, with the command that asks it. v may be nil.
func (s screen) counterexample(title string, v *caseView) {
	if v == nil {
		return
	}
	s.Title("", title+":", "")
	s.picture(v, inFull)
	s.tryIt(v.TryIt())
}

// tryIt shows how to send a case to the program.
func (s screen) tryIt(try instructions) {
	if !canShow(strings.Join(try.Lines, " ")) {
		s.Line("The request cannot be shown here. --json FILE writes it to a file.")
		return
	}
	s.Line(try.Title + ":")
	for _, line := range try.Lines {
		s.Paste(line)
	}
}

// canShow reports whether a line is short and plain enough to be copied from a terminal.
func canShow(line string) bool {
	const maxBytes = 1500
	return len(line) <= maxBytes && text.CanPaste(line)
}

// picture shows what was asked, and both answers.
func (s screen) picture(v *caseView, limits room) {
	s.members(v.Members, limits.members)
	for _, strip := range v.Strips {
		s.strip(v, strip)
	}
	s.Wrap("  ", v.Legend())
	s.fields(v, limits.fields)
	s.Wrap("  ", strings.Join(v.Facts, " "))

	for _, answer := range v.Answers() {
		s.Wrap("  "+answer.Label+": ", text.Truncate(answer.Text, limits.answer))
	}
	if v.Printed != "" {
		s.printed(v.Printed, limits.printed)
	}
}

// printed shows the first lines of a program's output. It does not count the others, since
// a report has only the beginning of a long output.
func (s screen) printed(output string, maxLines int) {
	lines := strings.Split(output, "\n")
	if len(lines) > maxLines+1 {
		lines = append(lines[:maxLines], "... and more")
	}

	s.Line("  Your program also printed:")
	for _, line := range lines {
		s.Line("    " + line)
	}
}

// members shows the members in order of arrival. Neighbours that are alike share a line.
func (s screen) members(members []explain.Member, maxLines int) {
	const maxColumns = 4 * text.Columns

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

		if len(alike) == 1 {
			lines = append(lines, alike[0]+" "+m.About)
		} else {
			lines = append(lines, strings.Join(alike, ", ")+" arrive in this order; each "+m.About)
		}
		alike = nil
	}
	s.List(maxLines, len(lines), "  ", func(i int) { s.Wrap("  ", text.TruncateMiddle(lines[i], maxColumns)) })
}

// strip shows who owns the partitions of a topic, with a caret below each that is wrong.
func (s screen) strip(v *caseView, strip explain.Strip) {
	const minHead, maxHead = 15, 32 // columns
	head := text.Truncate("  topic "+strip.Topic, maxHead)
	if len(strip.Cells) == 0 {
		s.Line(head + " has no partitions")
		return
	}

	cellWidth := 0
	for _, c := range strip.Cells {
		cellWidth = max(cellWidth, len(fmt.Sprint(c.Partition)))
	}
	for _, r := range v.Rows(strip) {
		for _, c := range r.Cells {
			cellWidth = max(cellWidth, text.Width(c.String()))
		}
	}
	cell := func(content string) string { return text.Pad("", cellWidth+1-text.Width(content)) + content }

	headWidth := max(minHead, text.Width(head))
	perLine := max(1, (text.Columns-headWidth)/(cellWidth+1))
	for cells := range slices.Chunk(strip.Cells, perLine) {
		numbers := text.Pad(head, headWidth)
		for _, c := range cells {
			numbers += cell(fmt.Sprint(c.Partition))
		}
		s.Line(numbers)

		for _, r := range v.Rows(explain.Strip{Cells: cells}) {
			s.row(r, headWidth, cell)
		}
	}
}

// row shows a row, and carets below it if it has wrong cells. align pads a cell.
func (s screen) row(r row, headWidth int, align func(string) string) {
	owners := text.Pad("    "+r.Label, headWidth)
	carets := text.Pad("", headWidth)
	for _, c := range r.Cells {
		if c.Wrong {
			owners += align(s.Red(c.String()))
			carets += align(s.Red("^"))
		} else {
			owners += align(c.String())
			carets += align("")
		}
	}

	s.Line(owners)
	if strings.TrimSpace(carets) != "" {
		s.Line(carets)
	}
}

// String returns the owners of a partition, such as c1+c2.
func (c rowCell) String() string {
	const maxWidth = 12
	if len(c.Owners) == 0 {
		return c.Empty
	}
	return text.Truncate(strings.Join(c.Owners, "+"), maxWidth)
}

// fields shows the bytes of a subscription, a field on each line, and says where the
// program goes wrong. Of a long one it shows the fields around that place.
func (s screen) fields(v *caseView, maxLines int) {
	const hexWidth, pathWidth = 18, 18
	fields := v.Fields()
	marked := slices.IndexFunc(fields, func(f fieldView) bool { return f.Wrong })
	if marked >= maxLines {
		skipped := marked - maxLines/2
		s.Line("  ... " + text.Count(skipped, "field") + " before these")
		fields = fields[skipped:]
	}

	s.List(maxLines, len(fields), "  ", func(i int) {
		f := fields[i]
		s.Line("  " + fit(f.Hex, hexWidth) + " " + fit(f.Path, pathWidth) + " " + f.Text)
		if f.Wrong {
			s.Wrap("  "+s.Red("^")+" ", fmt.Sprintf("byte %d: %s", v.Bytes.Mark, v.Bytes.Wrong))
		}
	})
}
