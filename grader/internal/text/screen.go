package text

import (
	"cmp"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"
)

// Columns is the number of columns of a terminal report. Only the compiler's
// output, the student's code and prints, and commands to paste may be wider.
const Columns = 80

// Style is how a terminal report looks.
type Style struct {
	Colour bool

	// Width is the terminal's width in columns, or 0 for the default of 80. Paragraphs are never
	// wider than 80 columns, even on a wider terminal.
	Width int
}

// Screen collects the lines of a report for a terminal. The lines may end up in the log of a CI job,
// so all methods except Paste escape CI commands; see EscapeLog.
type Screen struct {
	strings.Builder
	colour bool

	// width is the terminal's width in columns, or 0 for the default, Columns.
	width int
}

// NewScreen returns an empty screen.
func NewScreen(style Style) *Screen {
	return &Screen{colour: style.Colour, width: style.Width}
}

// Width returns the terminal's width in columns.
func (s *Screen) Width() int { return cmp.Or(s.width, Columns) }

// Print writes the lines to w.
func (s *Screen) Print(w io.Writer) error {
	_, err := io.WriteString(w, s.String())
	return err
}

// Gap writes an empty line, unless the screen is empty or already ends with an empty line.
func (s *Screen) Gap() {
	if s.Len() > 0 && !strings.HasSuffix(s.String(), "\n\n") {
		s.Line("")
	}
}

// Line writes a line, truncated to 80 columns.
func (s *Screen) Line(line string) { s.Paste(Truncate(EscapeLog(line), Columns)) }

// Indent writes each of the lines after indent, without truncating or wrapping. It writes nothing if
// lines is empty.
func (s *Screen) Indent(indent, lines string) {
	for line := range strings.Lines(lines) {
		s.Paste(EscapeLog(indent + strings.TrimSuffix(line, "\n")))
	}
}

// Wrap writes a paragraph in lines that fit the terminal. The first line begins with the prefix
// first, and the other lines are indented by the width of that prefix. If there is a prefix but no
// paragraph, Wrap writes nothing.
func (s *Screen) Wrap(first, paragraph string) {
	if first != "" && paragraph == "" {
		return
	}
	for _, line := range Wrap(first, EscapeLog(paragraph), min(s.Width(), Columns)) {
		// Escape again, since breaking a long word may have put "::" at the start of a line.
		s.Paste(EscapeLog(line))
	}
}

// Paste writes a line as it is, so that it can be copied and pasted.
func (s *Screen) Paste(line string) { s.WriteString(strings.TrimRight(line, " ") + "\n") }

// CanPaste reports whether a command is safe to print without escaping, so that it still works when
// it is copied and pasted.
func CanPaste(command string) bool {
	return EscapeLog(EscapeLine(command)) == command
}

// List calls show for the first limit of n items, and then says how many more there are. It never
// leaves out just one item, since saying so would take a line too.
func (s *Screen) List(limit, n int, indent string, show func(i int)) {
	if n <= limit+1 {
		limit = n
	}
	for i := range limit {
		show(i)
	}
	if n > limit {
		s.Line(fmt.Sprintf("%s... and %d more", indent, n-limit))
	}
}

func (s *Screen) paint(code, words string) string {
	if !s.colour || words == "" {
		return words
	}
	return "\x1b[" + code + "m" + words + "\x1b[0m"
}

// Bold returns words in bold, if the screen has colours.
func (s *Screen) Bold(words string) string { return s.paint("1", words) }

// Red returns words in red, if the screen has colours.
func (s *Screen) Red(words string) string { return s.paint("31", words) }

// Green returns words in green, if the screen has colours.
func (s *Screen) Green(words string) string { return s.paint("32", words) }

// Title writes an empty line, and then the title in bold between the plain strings before and
// after.
func (s *Screen) Title(before, title, after string) {
	s.Line("")
	s.Line(before + s.Bold(title) + after)
}

// Wrong writes a paragraph after the red label WRONG.
func (s *Screen) Wrong(paragraph string) { s.Wrap("  "+s.Red("WRONG")+" ", paragraph) }

// WriteParagraphs writes paragraphs in lines of at most 80 columns.
func WriteParagraphs(w io.Writer, paragraphs ...string) error {
	s := &Screen{}
	for _, p := range paragraphs {
		s.Wrap("", p)
	}
	return s.Print(w)
}

// WriteTable writes rows whose columns are aligned.
func WriteTable(w io.Writer, rows [][]string) error {
	out := tabwriter.NewWriter(w, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		for _, cell := range row {
			fmt.Fprint(out, EscapeLog(EscapeLine(cell)), "\t")
		}
		fmt.Fprintln(out)
	}
	return out.Flush()
}

// WriteLine writes a message on one line.
func WriteLine(w io.Writer, message string) error {
	_, err := fmt.Fprintln(w, EscapeLog(strings.Join(strings.FieldsFunc(message, isBreak), " ")))
	return err
}
