package text

import (
	"strings"
	"unicode/utf8"
)

// Capitalize returns s with its first letter in upper case.
func Capitalize(s string) string {
	_, size := utf8.DecodeRuneInString(s)
	return strings.ToUpper(s[:size]) + s[size:]
}

// Clause returns a title or a sentence as it reads after a colon: in lower case and
// without a full stop. Names such as AssignRange stay as they are.
func Clause(s string) string {
	s = strings.TrimSuffix(s, ".")
	word, _, _ := strings.Cut(s, " ")
	if lower := strings.ToLower(word); Capitalize(lower) == word {
		return lower + s[len(word):]
	}
	return s
}

// Enumerate joins words into an English list: "a", "a and b", or "a, b and c".
func Enumerate(words []string) string {
	if len(words) < 2 {
		return strings.Join(words, "")
	}
	last := len(words) - 1
	return strings.Join(words[:last], ", ") + " and " + words[last]
}
