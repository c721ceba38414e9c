package scenario

import (
	"math"
	"regexp"
	"strings"

	"github.com/agnivade/levenshtein"
	"github.com/cucumber/godog"
)

// values matches the parameters of a step: names, numbers and lists of them.
var values = regexp.MustCompile(quotedNames + `|\d+(?:[-, ]+\d+)*`)

// shapePenalty is added to the edit distance for a wrong keyword, a wrong number of values, or a
// wrong table or text below the step. People forget the words of a step more often than its shape.
const shapePenalty = 8

// similarStep finds the known step that most resembles an unknown step, and returns the first line
// of its example. It returns "" if no step is similar enough.
func similarStep(steps []Step, unknown *godog.Step) string {
	sentence, isWrong := strings.CutPrefix(unknown.Text, mistakePrefix)
	last := sentence[strings.LastIndexByte(sentence, ' ')+1:]
	if sentence == "the topics are "+last && meansNone(last) {
		sentence = "there are no topics" // By its letters, it would be closer to a step about the user data.
	}
	written := values.ReplaceAllString(sentence, "_")

	best := ""
	least := math.MaxInt
	for _, s := range steps {
		example, _, _ := strings.Cut(s.Example, "\n")
		_, words, _ := strings.Cut(example, " ")
		known := values.ReplaceAllString(words, "_")

		distance, near := distanceWithin(written, known, max(len(written), len(known))/2)
		if !strings.HasPrefix(example, keywords[unknown.Type]) {
			distance += shapePenalty
		}
		if strings.Count(written, "_") != strings.Count(known, "_") {
			distance += shapePenalty
		}
		if s.argument() != argumentOf(unknown) {
			distance += shapePenalty
		}
		if s.loosePattern().MatchString(sentence) && !meansNone(last) { // Only its values are written wrongly.
			distance, near = 0, true
		}

		if near && distance < least {
			best = example
			least = distance
		}
	}

	if sentence, isThen := strings.CutPrefix(best, "Then "); isThen && isWrong {
		return "But " + mistakePrefix + sentence
	}
	return best
}

var headings = []string{"Scenario", "Scenario Outline", "Examples", "Background", "Rule", "Feature", "Example"}

// similarKeyword returns the Gherkin keyword that word matches, ignoring case and one or two typos.
// It returns "" if there is none.
func similarKeyword(word string) string {
	for _, heading := range headings {
		typos := min(2, len(heading)/3) // Many ordinary words are two letters away from "Rule".
		if _, near := distanceWithin(strings.ToLower(word), strings.ToLower(heading), typos); near {
			return heading
		}
	}
	return ""
}

// distanceWithin returns the edit distance of two texts, or false if it is above limit.
func distanceWithin(a, b string, limit int) (int, bool) {
	if len(a) > len(b)+limit || len(b) > len(a)+limit {
		return 0, false
	}
	distance := levenshtein.ComputeDistance(a, b)
	return distance, distance <= limit
}
