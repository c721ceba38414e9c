package scenario

import (
	"regexp"
	"slices"
	"strings"

	gherkin "github.com/cucumber/gherkin/go/v42"
)

// stepKeywords are Gherkin's English keywords for steps.
var stepKeywords = []string{"Given", "When", "Then", "And", "But"}

// keywordIn returns an English step keyword in a language of Gherkin, such as "de". The result ends
// in a space if that language puts one after the keyword.
func keywordIn(language, english string) string {
	dialect := gherkin.DialectsBuiltin().GetDialect(language)
	if dialect == nil {
		return english + " "
	}

	// The shortest synonym is the plainest, such as "Mais " beside "Mais que ". Every language also
	// accepts an asterisk, which is not a word.
	synonyms := slices.DeleteFunc(slices.Clone(dialect.Keywords[strings.ToLower(english)]),
		func(keyword string) bool { return keyword == "* " })
	return slices.MinFunc(synonyms, func(a, b string) int { return len(a) - len(b) })
}

// translate replaces the English keyword at the start of each step by that of a language, so that
// the steps can be pasted into a file in that language.
func translate(steps, language string) string {
	lines := strings.Split(steps, "\n")
	for i, line := range lines {
		if word, sentence, _ := strings.Cut(line, " "); slices.Contains(stepKeywords, word) {
			lines[i] = keywordIn(language, word) + sentence
		}
	}
	return strings.Join(lines, "\n")
}

// listKeywords returns all step keywords of a language, separated by commas.
func listKeywords(language string) string {
	var all []string
	for _, english := range stepKeywords {
		all = append(all, strings.TrimSpace(keywordIn(language, english)))
	}
	return strings.Join(all, ", ")
}

var languageLine = regexp.MustCompile(`(?m)^\s*#\s*language\s*:\s*([\w-]+)`)

// HasFeature reports whether a line of a text begins a Feature, in English or in the language that the text
// names.
func HasFeature(source string) bool {
	keywords := []string{"Feature"}
	if m := languageLine.FindStringSubmatch(source); m != nil {
		if dialect := gherkin.DialectsBuiltin().GetDialect(m[1]); dialect != nil {
			keywords = append(keywords, dialect.FeatureKeywords()...)
		}
	}

	for line := range strings.Lines(source) {
		if keyword, _, ok := strings.Cut(strings.TrimSpace(line), ":"); ok && slices.Contains(keywords, keyword) {
			return true
		}
	}
	return false
}

// startsWithKeyword reports whether a line begins with one of a language's step keywords, and with the
// space that the language requires after it.
func startsWithKeyword(language, line string) bool {
	all := gherkin.DialectsBuiltin().GetDialect(language).StepKeywords()
	return slices.ContainsFunc(all, func(keyword string) bool { return strings.HasPrefix(line, keyword) })
}
