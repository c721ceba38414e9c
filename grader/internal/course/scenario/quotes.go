package scenario

import (
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// People often leave out quotes, as in: member web-2 subscribes to "clicks", views. To recognise such a
// step, each quoted value in a step's pattern is replaced by a loose one, which may lack either quote.
// Only bytes may then contain spaces. If a name could, "subscribes to no topics" would name a topic.
const (
	looseName  = `"[^"]*"|"?[^\s",]+"?`
	looseComma = `,? and |, ?`
	looseNames = `(?:` + looseName + `)(?:(?:` + looseComma + `)(?:` + looseName + `))*`
	looseBytes = `["']?[[:xdigit:]][[:xdigit:] *]*["']?`
)

var loosen = strings.NewReplacer(
	`"([^"]*)"`, `(?P<name>`+looseName+`)`,
	quotedNames, `(?P<names>`+looseNames+`)`,
	quotedBytes, `(?P<bytes>`+looseBytes+`)`,
)

// withQuotes returns the step, with its keyword, that a sentence becomes if its missing quotes are added.
// It returns "" if quotes are not all that the sentence lacks.
func withQuotes(steps []Step, sentence string) string {
	for _, s := range steps {
		quoted := quoteGroups(s.loosePattern(), sentence)
		if !s.pattern.MatchString(quoted) {
			continue
		}

		keyword, _, _ := strings.Cut(s.Example, " ")
		if statesWrongAnswer(sentence) {
			keyword = "But"
		}
		return keyword + " " + text.EscapeLine(quoted)
	}
	return ""
}

func (s Step) loosePattern() *regexp.Regexp { return compile(loosen.Replace(s.pattern.String())) }

// quoteGroups returns a sentence with quotes around the values that the named groups of a loose pattern
// match. It returns "" if the pattern does not match.
func quoteGroups(loose *regexp.Regexp, sentence string) string {
	bounds := loose.FindStringSubmatchIndex(sentence)
	if bounds == nil {
		return ""
	}

	var quoted strings.Builder
	copied := 0
	for i, group := range loose.SubexpNames() {
		start, end := bounds[2*i], bounds[2*i+1]
		value := sentence[start:end]
		switch group {
		case "name":
			value = quoteName(value)
		case "bytes":
			value = quoteValue(value)
		case "names":
			value = quoteList(value)
		default:
			continue
		}
		quoted.WriteString(sentence[copied:start] + value)
		copied = end
	}
	return quoted.String() + sentence[copied:]
}

// listItem matches one name of looseNames, with the comma after it.
var listItem = regexp.MustCompile(`(` + looseName + `)(?:` + looseComma + `|$)`)

// quoteList puts each name of a list into quotes.
func quoteList(list string) string {
	var names []string
	for _, item := range listItem.FindAllStringSubmatch(list, -1) {
		names = append(names, quoteName(item[1]))
	}
	return strings.Join(names, ", ")
}

// plainName matches a name of the characters that Kafka allows, or a pattern for fixtures, with any quotes. At the
// ends of a name, a dot or a hyphen is more likely to be punctuation.
var plainName = regexp.MustCompile(`^["']?(?:\w(?:[\w.-]*\w)?|golden/[\w./*-]+\.bin)["']?$`)

// quoteName is like quoteValue, but leaves a word as it is if quotes might change its meaning, as with
// [orders] or null.
func quoteName(word string) string {
	if !plainName.MatchString(word) || meansNone(word) {
		return word
	}
	return quoteValue(word)
}

// meansNone reports whether a word says that there is no value. For "nothing", it allows a typo.
func meansNone(word string) bool {
	word = strings.ToLower(word)
	_, isNothing := distanceWithin(word, "nothing", 1)
	return isNothing || slices.Contains([]string{"none", "empty", "null", "nil", "[]"}, word)
}

// quoteValue puts a value into double quotes, in place of any single ones.
func quoteValue(value string) string {
	return `"` + strings.Trim(strings.Trim(value, "'"), `"`) + `"`
}
