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
		{name: "fits", s: "consumer", width: 8, end: "consumer", among: "consumer"},
		{name: "too long", s: "consumer-1", width: 6, end: "consu…", among: "con…-1"},
		{name: "wide characters", s: "日本語の名前", width: 7, end: "日本語…", among: "日本…前"},
		{name: "combining characters", s: "e\u0301e\u0301e\u0301", width: 2, end: "e\u0301…", among: "e\u0301…"},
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
		{s: "abcdef", size: 6, want: "abcdef"},
		{s: "abcdef", size: 5, want: "ab…"},
		{s: "ééé", size: 6, want: "ééé"},
		{s: "éééé", size: 6, want: "é…"},
		{s: strings.Repeat("\u0301", 9), size: 7, want: "\u0301\u0301…"},
		{s: "abcdef", size: 3, want: "…"},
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
		{
			name:  "words",
			first: "  Hint: ",
			s:     "Compare the ids as they are.",
			width: 20,
			want:  []string{"  Hint: Compare the", "        ids as they", "        are."},
		},
		{name: "a long word", first: "- ", s: "abcdefgh ij", width: 6, want: []string{"- abcd", "  efgh", "  ij"}},
		{name: "one line", s: "short  text", width: 80, want: []string{"short text"}},
		{name: "nothing", first: "- ", width: 80, want: []string{"- "}},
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
		for what, got := range map[string]string{
			"Truncate":       Truncate(s, width),
			"TruncateMiddle": TruncateMiddle(s, width),
		} {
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

func TestEnumerate(t *testing.T) {
	for words, want := range map[string]string{"": "", "a": "a", "a b": "a and b", "a b c": "a, b and c"} {
		if got := Enumerate(strings.Fields(words)); got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
