package text

import (
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"
)

func TestEscape(t *testing.T) {
	for _, c := range []struct{ name, text, want string }{
		{name: "plain", text: "panic: é 日本 😀 ~\"\\", want: "panic: é 日本 😀 ~\"\\"},
		{name: "escape", text: "\x1b[2J", want: `\x1b[2J`},
		{name: "bell", text: "\a", want: `\a`},
		{name: "null", text: "a\x00b", want: `a\x00b`},
		{name: "delete", text: "\x7f", want: `\x7f`},
		{name: "carriage return", text: "ok\rno", want: `ok\rno`},
		{name: "right to left", text: "a\u202eb", want: `a\u202eb`},
		{name: "isolate", text: "\u2066x\u2069", want: `\u2066x\u2069`},
		{name: "C1 control", text: "\u009b2J", want: `\u009b2J`},
		{name: "C1 control as a byte", text: "\x9b2J", want: `\x9b2J`},
		{name: "broken UTF-8", text: "a\xff\xc3(", want: `a\xff\xc3(`},
		{name: "surrogate as bytes", text: "\xed\xa0\x80", want: `\xed\xa0\x80`},
		{name: "replacement character", text: "\ufffd", want: `\ufffd`},
		{name: "no width", text: "a\u200bb\ufeff", want: `a\u200bb\ufeff`},
		{name: "line separator", text: "\u2028", want: `\u2028`},
		{name: "no-break space", text: "\u00a0", want: `\u00a0`},
		{name: "Japanese name", text: "山田\u3000太郎", want: "山田\u3000太郎"},
		{name: "Persian name", text: "علی\u200cزاده", want: "علی\u200cزاده"},
		{name: "tag", text: "\U000e0041", want: `\U000e0041`},
		{name: "tab", text: "\tx", want: "    x"},
		{name: "new line", text: "a\nb\n", want: "a\nb\n"},
		{name: "workflow command", text: "::error::x", want: "::error::x"},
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
			if !unicode.IsPrint(r) && !strings.ContainsRune("\n\u3000\u200c\u200d", r) {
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
		{text: "::error::x", want: `\x3a:error::x`},
		{text: "a\n  ::error::x", want: "a\n  " + `\x3a:error::x`},
		{text: "a ::add-mask::x", want: `a \x3a:add-mask::x`},
		{text: "##[error]x", want: `#\x23[error]x`},
		{text: "a##vso[task.complete]", want: `a#\x23vso[task.complete]`},
		{text: "##teamcity[x]", want: `#\x23teamcity[x]`},
		{text: "std::string, # [x], ## a", want: "std::string, # [x], ## a"},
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

// GitHub's runner trims what .NET calls white space, which is Unicode's.
func TestNoSpaceHidesACommand(t *testing.T) {
	for r := range rune(unicode.MaxRune) {
		if !unicode.IsSpace(r) && !unicode.In(r, unicode.Z, unicode.Cf) {
			continue
		}

		line := string(r) + "::notice::x"
		s := &Screen{}
		s.Line(line)
		s.Indent("", line)
		s.Wrap("", line)
		s.Wrap("", Escape(line))
		for shown := range strings.Lines(s.String()) {
			if strings.Contains(shown, "::notice") && !strings.Contains(shown, `\`) {
				t.Errorf("%U: got %q", r, shown)
			}
		}
	}
}

func TestQuoteShell(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{text: "features/06-order.feature:6", want: "features/06-order.feature:6"},
		{text: "", want: "''"},
		{text: "a b", want: "'a b'"},
		{text: "it's", want: `'it'\''s'`},
		{text: "$(x)", want: "'$(x)'"},
		{text: "~", want: "'~'"},
		{text: "a\nb", want: `'a\nb'`},
		{text: `{"id":1}`, want: `'{"id":1}'`},
	} {
		if got := QuoteShell(c.text); got != c.want {
			t.Errorf("%q: got %s, want %s", c.text, got, c.want)
		}
	}
}

func TestQuote(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{text: "orders", want: `"orders"`},
		{text: "größe", want: `"größe"`},
		{text: "gro\u0308ße", want: `"gro\u0308\u00dfe"`},
		{text: "\u212a", want: `"\u212a"`}, // the sign for kelvin looks like K
		{text: "हिन्दी", want: `"हिन्दी"`}, // has only this form
		{text: "o\u0308\n\xff\"", want: `"o\u0308\n\xff\""`},
	} {
		if got := Quote(c.text); got != c.want {
			t.Errorf("%q: got %s, want %s", c.text, got, c.want)
		}
	}
}
