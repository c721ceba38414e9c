package course

import (
	"strings"

	"muster/grader/internal/course/scenario"
)

// Only the tag @hidden above Feature hides a rule. An instructor who writes @hidden_test, or puts the
// file into a folder "hidden", expects the same, but the handout would include that exam. This file
// refuses such a rule rather than hide it, since the word may also mean something else.

const hiddenWord = "hidden"

// checkPublicRule adds a diagnostic for each place that calls a public rule hidden, and reports whether
// there is none. name is the file's path below the features folder.
func (l *loader) checkPublicRule(feature scenario.Feature, name string) (ok bool) {
	const advice = "to hide the whole file, write " + hiddenTag + " in a line above Feature;\n" +
		`if students may read it, choose a name or a text without "` + hiddenWord + `"`

	ok = true
	reject := func(line int, what string) {
		l.reject(feature.File, line, what+" does not hide this rule, so students would get it", advice)
		ok = false
	}

	if mentions(name, hiddenWord) {
		reject(feature.Line, `"`+hiddenWord+`" in the path`)
	}

	for _, tag := range allTags(feature) {
		// checkTag refuses a misspelled or misplaced @hidden, in hidden rules too.
		if known, _ := similarTag(tag.Name); known.name != hiddenTag && mentions(tag.Name, hiddenWord) {
			reject(tag.Line, "the tag "+tag.Name)
		}
	}

	for _, prose := range feature.Prose {
		if mentions(prose.Text, hiddenTag) {
			reject(prose.Line, hiddenTag+" in a title or a description")
		}
	}
	return ok
}

// checkHiddenLevel adds a diagnostic for each line of a levelFile that has the tag @hidden.
func (l *loader) checkHiddenLevel(file string, text []byte) {
	for i, line := range strings.Split(scenario.PlainText(text), "\n") {
		if mentions(line, hiddenTag) {
			l.reject(file, i+1, hiddenTag+" does not hide a level",
				"delete it here, and write it above Feature in each file that students must not get")
		}
	}
}

// mentions reports whether text contains word in any case. word must be in lower case.
func mentions(text, word string) bool { return strings.Contains(strings.ToLower(text), word) }
