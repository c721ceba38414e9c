package text

import (
	"testing"
	"unicode"
	"unicode/utf8"
)

func TestEscape(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{"plain", "panic: é 日本 😀 ~\"\\", "panic: é 日本 😀 ~\"\\"},
		{"escape", "\x1b[2J", `\x1b[2J`},
		{"bell", "\a", `\a`},
		{"null", "a\x00b", `a\x00b`},
		{"delete", "\x7f", `\x7f`},
		{"carriage return", "ok\rno", `ok\rno`},
		{"right to left", "a\u202eb", `a\u202eb`},
		{"isolate", "\u2066x\u2069", `\u2066x\u2069`},
		{"C1 control", "\u009b2J", `\u009b2J`},
		{"C1 control as a byte", "\x9b2J", `\x9b2J`},
		{"broken UTF-8", "a\xff\xc3(", `a\xff\xc3(`},
		{"surrogate as bytes", "\xed\xa0\x80", `\xed\xa0\x80`},
		{"replacement character", "\ufffd", `\ufffd`},
		{"no width", "a\u200bb\ufeff", `a\u200bb\ufeff`},
		{"line separator", "\u2028", `\u2028`},
		{"wide space", "\u3000", `\u3000`},
		{"tag", "\U000e0041", `\U000e0041`},
		{"tab", "\tx", "    x"},
		{"new line", "a\nb\n", "a\nb\n"},
		{"workflow command", "::error::x", "::error::x"},
	} {
		if got := Escape(c.text); got != c.want {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestEscapeLine(t *testing.T) {
	if got, want := EscapeLine("a\n\x1b[2Jb"), `a\n\x1b[2Jb`; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// The result is printable UTF-8, and escaping it again changes nothing.
func FuzzEscape(f *testing.F) {
	for _, s := range []string{"", "a\tb\n", "\x1b\x9b\xff", "\u202e\U000e0041\ufffd", "é😀"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		out := Escape(s)
		if !utf8.ValidString(out) {
			t.Errorf("%q became %q: not UTF-8", s, out)
		}
		for _, r := range out {
			if r != '\n' && !unicode.IsPrint(r) {
				t.Errorf("%q became %q: %q is not printable", s, out, r)
			}
		}
		if again := Escape(out); again != out {
			t.Errorf("%q became %q, then %q", s, out, again)
		}
	})
}

func TestEscapeLog(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"::error::x", `\x3a:error::x`},
		{"a\n  ::error::x", "a\n  " + `\x3a:error::x`},
		{"a ::add-mask::x", `a \x3a:add-mask::x`},
		{"##[error]x", `#\x23[error]x`},
		{"a##vso[task.complete]", `a#\x23vso[task.complete]`},
		{"##teamcity[x]", `#\x23teamcity[x]`},
		{"std::string, # [x], ## a", "std::string, # [x], ## a"},
	} {
		got := EscapeLog(c.text)
		if got != c.want {
			t.Errorf("%q: got %q, want %q", c.text, got, c.want)
		}
		if again := EscapeLog(got); again != got {
			t.Errorf("%q became %q, then %q", c.text, got, again)
		}
	}
}

func TestQuoteShell(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"features/06-order.feature:6", "features/06-order.feature:6"},
		{"", "''"},
		{"a b", "'a b'"},
		{"it's", `'it'\''s'`},
		{"$(x)", "'$(x)'"},
		{"~", "'~'"},
		{"a\nb", "'a\nb'"},
		{`{"id":1}`, `'{"id":1}'`},
	} {
		if got := QuoteShell(c.text); got != c.want {
			t.Errorf("%q: got %s, want %s", c.text, got, c.want)
		}
	}
}

func TestQuote(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"orders", `"orders"`},
		{"größe", `"größe"`},
		{"gro\u0308ße", `"gro\u0308\u00dfe"`},
		{"\u212a", `"\u212a"`}, // the sign for kelvin looks like K
		{"हिन्दी", `"हिन्दी"`}, // has combining characters, but no other way to write them
		{"o\u0308\n\xff\"", `"o\u0308\n\xff\""`},
	} {
		if got := Quote(c.text); got != c.want {
			t.Errorf("%q: got %s, want %s", c.text, got, c.want)
		}
	}
}
