// Package text prepares text for people to read: it makes untrusted text safe
// to print, measures it in terminal columns, truncates and wraps it, and writes
// JSON. Every package that prints something uses it, so that a hostile name is
// handled in one place.
//
// Widths are terminal columns: two for a wide character, none for a combining
// one or for a colour code.
package text

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"unicode"

	"github.com/charmbracelet/x/ansi"
)

const ellipsis = "…"

// Width returns the number of columns that s takes.
func Width(s string) int { return ansi.StringWidth(s) }

// Truncate returns s if it fits into width columns, and otherwise its
// beginning and an ellipsis.
func Truncate(s string, width int) string { return ansi.Truncate(s, width, ellipsis) }

// Split divides s into a first piece of at most width columns, and the rest. It splits after a
// space, if there is a space in the second half of that width. Both pieces keep their colours.
func Split(s string, width int) (first, rest string) {
	plain := ansi.Strip(ansi.Truncate(s, width, ""))
	if words := Width(plain[:strings.LastIndex(plain, " ")+1]); words > width/2 {
		width = words
	}
	return ansi.Truncate(s, width, ""), ansi.TruncateLeft(s, width, "")
}

// TruncateMiddle returns s if it fits into width columns, and otherwise its
// beginning and its end with an ellipsis between them.
func TruncateMiddle(s string, width int) string {
	total := Width(s)
	if total <= width {
		return s
	}

	// Wide characters and combining marks can make TruncateLeft leave more columns than requested,
	// so cut again until the end fits.
	endWidth := width / 3
	end := s
	for cut := total - endWidth; Width(end) > endWidth; cut += Width(end) - endWidth {
		end = ansi.TruncateLeft(s, cut, "")
	}
	return Truncate(s, width-endWidth) + end
}

// TruncateBytes returns s if it has at most size bytes, and otherwise its beginning and an
// ellipsis, together at most size bytes. Use it instead of Truncate to enforce a byte limit, since
// combining characters take bytes but no columns.
func TruncateBytes(s string, size int) string {
	if len(s) <= size {
		return s
	}
	return strings.ToValidUTF8(s[:size-len(ellipsis)], "") + ellipsis
}

// Pad returns s with spaces added at its end to fill width columns.
func Pad(s string, width int) string {
	return s + strings.Repeat(" ", max(0, width-Width(s)))
}

// Wrap breaks s into lines of at most width columns, between words. The first line begins with the
// prefix first, and the other lines are indented by the width of that prefix. Only a word that is
// longer than a line is cut.
func Wrap(first, s string, width int) []string {
	const widestCharacter = 2

	indent := Width(first)
	room := max(widestCharacter, width-indent)

	lines := []string{""}
	for word := range strings.FieldsFuncSeq(s, isBreak) {
		for i, piece := range strings.Split(ansi.Hardwrap(word, room, true), "\n") {
			last := &lines[len(lines)-1]
			switch {
			case *last == "":
				*last = piece
			case i == 0 && Width(*last)+1+Width(piece) <= room:
				*last += " " + piece
			default:
				lines = append(lines, piece)
			}
		}
	}

	for i := range lines {
		lines[i] = first + lines[i]
		first = strings.Repeat(" ", indent)
	}
	return lines
}

// isBreak reports whether a character separates words. The ideographic space does not, so that it stays
// in a Japanese name.
func isBreak(r rune) bool { return unicode.IsSpace(r) && r != '\u3000' }

// Count returns a number with its noun: "1 topic", but "2 topics".
func Count(n int, noun string) string {
	if n != 1 {
		noun += "s"
	}
	return fmt.Sprint(n, " ", noun)
}

// WriteJSON writes v as JSON, indented by two spaces, and a newline. The
// characters <, > and & stay as they are.
func WriteJSON[T any](w io.Writer, v T) error {
	e := json.NewEncoder(w)
	e.SetIndent("", "  ")
	e.SetEscapeHTML(false)
	return e.Encode(v)
}

// FirstLine returns the first line of s that is not blank, without the spaces around it.
func FirstLine(s string) string {
	line, _, _ := strings.Cut(strings.TrimSpace(s), "\n")
	return strings.TrimSpace(line)
}
