package report

import (
	"errors"
	"strings"
	"testing"
)

// liveOutput returns what can be written about a live group. Some of it is from a
// hostile program.
func liveOutput(t *testing.T, style Style) string {
	t.Helper()
	var out strings.Builder
	text := NewScreen(style)
	text.Title("+0.12s  ", "B joins", "  "+evil+strings.Repeat("c", 60))
	text.Wrap("  B   +0.44s ", "ASSIGNED "+evil+strings.Repeat("topic-of-a-long-name 0 2 4 6 8, ", 4)+"z 1")
	text.Line("  orders 0 1         AAAAAAAAAAA|..............BBBBBBBBBBBBBBBBBBBBBBBBBBBBBB")
	text.Line(evil + strings.Repeat("x", 90))
	text.Strips([]Strip{NewStrip("orders", 2, map[int32][]string{0: {"B"}, 1: {"A"}}, map[int32][]string{0: {"A", "B"}, 7: {"A"}})}, "yours", "Kafka")
	text.Wrong("read by nobody: orders 1 " + evil)
	if err := errors.Join(text.Print(&out), WriteText(&out, "What this is about, in a paragraph.", "", evil),
		WriteTable(&out, [][]string{{"TOPIC", "PARTITION"}, {"orders", "12"}, {"\x1b[2J", "1"}})); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

func TestLiveGolden(t *testing.T) {
	golden(t, "live.terminal", liveOutput(t, Style{}))
	golden(t, "live.colour", liveOutput(t, Style{Colour: true}))
}

// The output for a live group is harmless text in lines of at most 80 columns.
func TestLiveIsHarmless(t *testing.T) {
	text := liveOutput(t, Style{})
	if at := strings.IndexFunc(text, isUnprintable); at >= 0 {
		t.Errorf("%q", text[max(0, at-20):at+4])
	}
	for line := range strings.Lines(text) {
		if strings.HasPrefix(strings.TrimSpace(line), "::") || strings.Contains(line, "##[") {
			t.Errorf("a CI system runs %s", line)
		}
		checkWidth(t, line)
	}
}
