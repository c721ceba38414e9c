package mistake

import (
	"regexp"
	"strings"
	"testing"
)

// Students read these texts, and many of them are not native speakers.
func TestTextsAreEasyToRead(t *testing.T) {
	const fewestWords, mostWords, highestGrade = 70, 160, 9
	for _, m := range Catalogue() {
		if strings.HasSuffix(m.Title, ".") || len(m.Title) > 70 {
			t.Errorf("%s: the title must fit into %q", m.ID, "One thing to fix: ... .")
		}
		if !strings.HasSuffix(m.Hint, "?") {
			t.Errorf("%s: the hint does not end with a question", m.ID)
		}
		all := m.Title + ". " + m.What + " " + m.Hint
		if n := len(strings.Fields(all)); n < fewestWords || n > mostWords {
			t.Errorf("%s: %d words", m.ID, n)
		}
		if grade := readingGrade(all); grade > highestGrade {
			t.Errorf("%s: reading grade %.1f", m.ID, grade)
		}
	}
}

var (
	endOfSentence = regexp.MustCompile(`[.?!](\s|$)`)
	syllable      = regexp.MustCompile(`(?i)[aeiouy]+`)
)

// readingGrade returns the Flesch-Kincaid grade level of a text: the years of
// school that a reader needs. It counts each group of vowels as a syllable.
func readingGrade(text string) float64 {
	words := float64(len(strings.Fields(text)))
	sentences := float64(len(endOfSentence.FindAllString(text, -1)))
	syllables := float64(len(syllable.FindAllString(text, -1)))
	return 0.39*words/sentences + 11.8*syllables/words - 15.59
}
