package text

import (
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

func TestTruncate(t *testing.T) {
	for _, c := range []struct {
		name       string
		s          string
		width      int
		end, among string
	}{
		{"fits", "consumer", 8, "consumer", "consumer"},
		{"too long", "consumer-1", 6, "consu…", "con…-1"},
		{"wide characters", "日本語の名前", 7, "日本語…", "日本…前"},
		{"combining characters", "e\u0301e\u0301e\u0301", 2, "e\u0301…", "e\u0301…"},
	} {
		for what, got := range map[string][2]string{
			"Truncate":       {Truncate(c.s, c.width), c.end},
			"TruncateMiddle": {TruncateMiddle(c.s, c.width), c.among},
		} {
			if got[0] != got[1] {
				t.Errorf("%s, %s: got %q, want %q", c.name, what, got[0], got[1])
			}
		}
	}
}

func TestTruncateBytes(t *testing.T) {
	for _, c := range []struct {
		s    string
		size int
		want string
	}{
		{"abcdef", 6, "abcdef"},
		{"abcdef", 5, "ab…"},
		{"ééé", 6, "ééé"},
		{"éééé", 6, "é…"},
		{strings.Repeat("\u0301", 9), 7, "\u0301\u0301…"},
		{"abcdef", 3, "…"},
	} {
		if got := TruncateBytes(c.s, c.size); got != c.want {
			t.Errorf("%q in %d bytes: got %q, want %q", c.s, c.size, got, c.want)
		}
	}
}

func TestWrap(t *testing.T) {
	for _, c := range []struct {
		name, first, s string
		width          int
		want           []string
	}{
		{"words", "  Hint: ", "Compare the ids as they are.", 20, []string{"  Hint: Compare the", "        ids as they", "        are."}},
		{"a long word", "- ", "abcdefgh ij", 6, []string{"- abcd", "  efgh", "  ij"}},
		{"one line", "", "short  text", 80, []string{"short text"}},
		{"nothing", "- ", "", 80, []string{"- "}},
	} {
		if got := Wrap(c.first, c.s, c.width); !slices.Equal(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// Whatever the text, a result is not wider than it may be.
func FuzzWidth(f *testing.F) {
	f.Add("aé😀日本", 3)
	f.Add("a word and another", 5)
	f.Fuzz(func(t *testing.T, s string, width int) {
		if width < 2 || width > 200 {
			return
		}
		s = strings.ReplaceAll(Escape(s), "\n", " ")
		for what, got := range map[string]string{"Truncate": Truncate(s, width), "TruncateMiddle": TruncateMiddle(s, width)} {
			if Width(got) > width || !utf8.ValidString(got) {
				t.Errorf("%s(%q, %d) = %q", what, s, width, got)
			}
		}
		for _, line := range Wrap("", s, width) {
			if Width(line) > width {
				t.Errorf("Wrap(%q, %d) has the line %q", s, width, line)
			}
		}
	})
}

func TestCount(t *testing.T) {
	for n, want := range []string{"0 topics", "1 topic", "2 topics"} {
		if got := Count(n, "topic"); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}
