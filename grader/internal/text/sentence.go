package text

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// Capitalize returns s with its first letter in upper case.
func Capitalize(s string) string {
	_, size := utf8.DecodeRuneInString(s)
	return strings.ToUpper(s[:size]) + s[size:]
}

// AsSentence returns s with a full stop, unless it already ends as a sentence does, perhaps within quotes.
func AsSentence(s string) string {
	last, _ := utf8.DecodeLastRuneInString(strings.TrimRight(s, `"'”’`))
	if last == '…' || unicode.Is(unicode.Sentence_Terminal, last) {
		return s
	}
	return s + "."
}

// Enumerate joins words into an English list: "a", "a and b", or "a, b and c".
func Enumerate(words []string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	last := len(words) - 1
	return strings.Join(words[:last], ", ") + " and " + words[last]
}
