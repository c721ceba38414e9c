package text

import (
	"errors"
	"strings"
	"testing"
	"unicode"

	"github.com/sebdah/goldie/v2"
)

// screenOutput returns what can be written about a live group. Some of it is from a
// hostile program.
func screenOutput(t *testing.T, style Style) string {
	t.Helper()
	var out strings.Builder
	text := NewScreen(style)
	text.Title("+0.12s  ", "B joins", "  "+evil+strings.Repeat("c", 60))
	text.Wrap("  B   +0.44s ", "ASSIGNED "+evil+strings.Repeat("topic-of-a-long-name 0 2 4 6 8, ", 4)+"z 1")
	text.Line("  orders 0 1         AAAAAAAAAAA|..............BBBBBBBBBBBBBBBBBBBBBBBBBBBBBB")
	text.Line(evil + strings.Repeat("x", 90))
	text.Wrong("read by nobody: orders 1 " + evil)
	if err := errors.Join(text.Print(&out), WriteParagraphs(&out, "What this is about, in a paragraph.", "", evil),
		WriteTable(&out, [][]string{{"TOPIC", "PARTITION"}, {"orders", "12"}, {"\x1b[2J", "1"}})); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestScreenGolden(t *testing.T) {
	goldie.New(t).Assert(t, "screen.terminal", []byte(screenOutput(t, Style{})))
	goldie.New(t).Assert(t, "screen.colour", []byte(screenOutput(t, Style{Colour: true})))
}

// The output for a live group is harmless text in lines of at most 80 columns.
func TestScreenIsHarmless(t *testing.T) {
	text := screenOutput(t, Style{})
	if at := strings.IndexFunc(text, func(r rune) bool { return r != '\n' && !unicode.IsPrint(r) }); at >= 0 {
		t.Errorf("%q", text[max(0, at-20):at+4])
	}

	for line := range strings.Lines(text) {
		if strings.HasPrefix(strings.TrimSpace(line), "::") || strings.Contains(line, "##[") {
			t.Errorf("a CI system runs %s", line)
		}
		if Width(line) > Columns {
			t.Errorf("too wide: %s", line)
		}
	}
}

const evil = "\n::error::x ##[group]"
