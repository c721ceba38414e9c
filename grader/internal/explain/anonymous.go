package explain

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// outcomeWords describe the answers that are no result, without quoting the program.
var outcomeWords = map[Outcome]string{
	Error:     "an error",
	Crash:     "the program crashes",
	Timeout:   "no answer in time",
	WrongForm: "a result of the wrong form",
}

// commonWords get into an answer from Muster or from a language's runtime, and not from a student.
const commonWords = "version topics userData null none empty bytes and more in all undefined None [object Object]"

// wordOrEscape matches what could be a name or a student number, but not a byte in hex. It also
// matches an escape such as \xff, whose letters are no word.
var wordOrEscape = regexp.MustCompile(`\\(?:x..|u....|.)|\pL{3,}|[\p{Lu}\p{Lo}]\pL|\d{6,}`)

// Anonymous returns a copy of the drawing that can be shown to a class. A student's name can be in a
// message, a path or the program's output, so the copy has none of these. In a result, it replaces
// each word that the program has made up by "…".
func (x *Drawing) Anonymous() *Drawing {
	a := *x
	a.Printed, a.PrintsMore, a.Place = "", false, text.Place{}
	if words, ok := outcomeWords[x.Outcome]; ok {
		a.Got = words
		return &a
	}

	given := fmt.Sprint(commonWords, x.Request, x.Expected, x.Members)
	if x.Bytes != nil {
		given += fmt.Sprint(x.Bytes.Fields)
	}
	answered := map[string]bool{}
	for _, word := range wordOrEscape.FindAllString(x.Got, -1) {
		answered[word] = word[0] != '\\'
	}
	mask := func(s string) string {
		return wordOrEscape.ReplaceAllStringFunc(s, func(word string) string {
			if answered[word] && !strings.Contains(given, word) {
				return "…"
			}
			return word
		})
	}
	maskAll := func(all []string) (masked []string) {
		for _, s := range all {
			masked = append(masked, mask(s))
		}
		return masked
	}

	a.Got, a.Facts, a.Strips = mask(x.Got), maskAll(x.Facts), slices.Clone(x.Strips)
	for i, strip := range a.Strips {
		a.Strips[i].Topic = mask(strip.Topic)
	}
	if x.Bytes != nil {
		a.Bytes = new(*x.Bytes)
		a.Bytes.Got = maskAll(x.Bytes.Got)
		if x.Bytes.Expected != nil && !x.Bytes.Misread {
			a.Bytes.Wrong = "" // This sentence quotes one answer, and may stand above several.
		}
	}
	return &a
}
