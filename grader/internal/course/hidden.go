package course

import (
	"regexp"
	"slices"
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

// IsMeantHidden reports whether a feature file outside the course is one that Load would hide, or would refuse
// because its author seems to expect that. name is the path that the file would have in a handout.
func IsMeantHidden(name string, content []byte) bool {
	feature, diagnostics := scenario.ParseExamples(name, content)
	if diagnostics != nil { // The feature is incomplete, so whatever looks like a tag has to count as one.
		for _, word := range tagOrComment.FindAllString(scenario.PlainText(content), -1) {
			if strings.HasPrefix(word, "@") {
				feature.Tags = append(feature.Tags, scenario.Tag{Name: word})
			}
		}
	}

	isSecret := func(tag scenario.Tag) bool {
		known, _ := similarTag(tag.Name)
		return known.name == hiddenTag || secretTag.MatchString(tag.Name)
	}
	return slices.ContainsFunc(allTags(feature), isSecret) || !new(loader).checkPublicRule(feature, name)
}

var tagOrComment = regexp.MustCompile(`(?m)@[^@\s]+|^\s*#.*`)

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
