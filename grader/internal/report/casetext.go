package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// counterexample shows a question that is answered wrong. The wrong answer is
// called label. start is the command that starts the program, or empty. There may be no
// such question.
func (s screen) counterexample(title string, c *Counterexample, label, start string) {
	if c == nil {
		return
	}
	s.Title("", title+":", "")
	s.group(*c, c.Strips, label)
	if c.Bytes != nil {
		s.hex(*c.Bytes, 5)
		s.fields(*c.Bytes)
	}
	s.answers(*c, label, 600)
	s.printed(c.Printed, 20)
	const maxRequest = 1500 // bytes
	if len(c.Request) > maxRequest {
		s.Line("  The request is too long to show here. --json FILE writes it to a file.")
		return
	}
	title, command := tryIt(c.Request, start)
	s.Line("  " + title + ":")
	s.Paste(command)
}

// smallCase shows the smallest case of a mistake in a few lines: the topic or the
// byte where the answers differ, or else both answers.
func (s screen) smallCase(c Counterexample) {
	const maxMembers = 4
	order, _ := c.orders()
	if order == nil && c.Diff != nil {
		for _, difference := range c.Diff {
			s.Wrap("  ", difference)
		}
		s.printed(c.Printed, 3)
		return
	}
	var shown []Strip
	i := slices.IndexFunc(c.Strips, func(s Strip) bool { return slices.ContainsFunc(s.Cells, Cell.Differs) })
	switch {
	case i < 0:
	case c.Linked && len(c.Strips[i].EarlierLabels()) < 2: // several rounds take too many lines
		shown = c.Strips
	default:
		shown = c.Strips[i : i+1]
	}
	isSmall := len(c.Members) <= maxMembers || order != nil
	if isSmall {
		s.group(c, shown, "yours")
	}
	if !isSmall || shown == nil {
		if c.Bytes != nil {
			s.hex(*c.Bytes, 1)
		}
		s.answers(c, "yours", 240)
	}
	s.printed(c.Printed, 3)
}

// group shows the members and who owns the partitions of some topics. If only the
// order of the members is wrong, it shows both orders.
func (s screen) group(c Counterexample, strips []Strip, label string) {
	if kafka, yours := c.orders(); kafka != nil {
		s.Line("  Topic " + c.Strips[0].Topic + " is shared out in the order of the members:")
		s.Wrap("    Kafka: ", inOrder(kafka))
		s.Wrap("    "+label+": ", inOrder(yours))
		strips = nil
	} else {
		for _, m := range c.Members {
			s.Line("  " + m.String())
		}
		for _, fact := range c.Facts {
			s.Line("  " + fact)
		}
	}
	s.Wrap("  They arrive in this order: ", strings.Join(c.Arrival, ", "))
	s.Strips(strips, label, c.RightLabel())
	s.Wrap("  ", signs(strips))
}

func inOrder(shares []memberShare) string {
	var out []string
	for _, share := range shares {
		out = append(out, share.ID+" "+share.Gets())
	}
	return strings.Join(out, "; then ")
}

// answers shows the first columns of both answers.
func (s screen) answers(c Counterexample, label string, columns int) {
	s.Wrap("  "+c.RightLabel()+": ", text.Truncate(c.Expected, columns))
	s.Wrap("  "+label+": ", text.Truncate(c.Got, columns))
}

// printed shows what the program printed beside its answer, or the first lines if
// there are many.
func (s screen) printed(output string, maxLines int) {
	if output == "" {
		return
	}
	s.Line("  " + alsoPrinted + ":")
	lines := strings.Split(output, "\n")
	for _, line := range lines[:min(len(lines), maxLines)] {
		s.Wrap("    ", line)
	}
	if more := len(lines) - maxLines; more > 0 {
		s.Line(fmt.Sprintf("    ... %s; see --html FILE or --json FILE", text.Count(more, "more line")))
	}
}

// tryIt returns a shell command that sends a request to the program, and a title
// for it. If start is empty, the command only prints the request.
func tryIt(request, start string) (title, command string) {
	command = "echo " + text.QuoteShell(request)
	if strings.Contains(request, `\`) { // which echo changes in some shells
		command = `printf '%s\n' ` + text.QuoteShell(request)
	}
	if start == "" || !text.CanPaste(start) {
		return "To try it yourself, pipe this into your program", command
	}
	return "To try it yourself", command + " | " + start
}

// String describes the member on one line.
func (m Member) String() string {
	topics := strings.Join(m.Topics, ", ")
	if len(m.Topics) == 0 {
		topics = "nothing"
	}
	if m.Mark == m.ID {
		return m.ID + " subscribes to " + topics
	}
	return m.Mark + " = " + m.ID + ", subscribes to " + topics
}

// Strips shows the owners of each topic's partitions: those of the right answer, which
// is called right, and those of the program's, called label. A caret marks where they
// differ.
func (s screen) Strips(strips []Strip, label, right string) {
	const minName, maxName = 7, 24
	name := minName
	for _, strip := range strips {
		name = min(max(name, text.Width(strip.Topic)), maxName)
	}
	for _, strip := range strips {
		if len(strip.Cells) == 0 {
			s.Line("  topic " + text.Truncate(strip.Topic, 40) + " has no partitions")
			continue
		}
		cell := 3
		for _, c := range strip.Cells {
			cell = max(cell, 1+len(fmt.Sprint(c.Partition)), 1+len(owners(c.Expected)), 1+len(owners(c.Got)))
		}
		head := "  topic " + text.Pad(text.Truncate(strip.Topic, name), name)
		perRow := min(20, (text.Columns-text.Width(head))/cell)
		for cells := range slices.Chunk(strip.Cells, perRow) {
			s.partitions(head, Strip{strip.Topic, cells}, cell, label, right)
		}
	}
}

// partitions shows some partitions of a topic, each cell columns wide.
func (s screen) partitions(head string, strip Strip, cell int, label, right string) {
	row := func(name string, content func(Cell) string) {
		line := text.Pad(name, text.Width(head))
		for _, c := range strip.Cells {
			line += strings.Repeat(" ", cell-text.Width(content(c))) + content(c)
		}
		s.Line(line)
	}
	row(head, func(c Cell) string { return fmt.Sprint(c.Partition) })
	for i, label := range strip.EarlierLabels() {
		row("    "+label, func(c Cell) string { return owners(c.Earlier[i]) })
	}
	row("    "+right, func(c Cell) string {
		if !c.Exists {
			return "."
		}
		return owners(c.Expected)
	})
	row("    "+label, func(c Cell) string {
		if c.Differs() {
			return s.Red(owners(c.Got))
		}
		return owners(c.Got)
	})
	if slices.ContainsFunc(strip.Cells, Cell.Differs) {
		row("", func(c Cell) string {
			if c.Differs() {
				return s.Red("^")
			}
			return ""
		})
	}
}

// owners returns the marks of a partition's owners in at most two columns.
func owners(marks []string) string {
	switch {
	case len(marks) == 0:
		return "-"
	case len(marks) > 2:
		return marks[0] + "+"
	}
	return strings.Join(marks, "")
}

// signs explains the signs in strips that are not the mark of a member.
func signs(strips []Strip) string {
	unowned, unreal := false, false
	for _, strip := range strips {
		for _, c := range strip.Cells {
			unreal = unreal || !c.Exists
			unowned = unowned || len(c.Got) == 0 || c.Exists && len(c.Expected) == 0
		}
	}
	var out []string
	if unowned {
		out = append(out, `"-" means no owner`)
	}
	if unreal {
		out = append(out, `"." means no such partition`)
	}
	return strings.Join(out, ", ")
}
