package course

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/course/scenario"
)

// A Mistake is a mistake that an instructor defines, in the description below a new @mistake tag:
//
//	@mistake:dots-replaced
//	Scenario: Two topics that differ in a dot
//	  Mistake: You take "pay.eu" and "pay_eu" for the same topic
//	  Hint: Compare the names exactly as they are.
type Mistake struct {
	ID, Title, Hint string
}

// The labels that begin a paragraph of a description.
const (
	titleLabel = "Mistake:"
	hintLabel  = "Hint:"
)

// paragraphs holds the parts of a description, each joined into one line.
type paragraphs struct{ plain, title, hint string }

// splitDescription splits a description at its labels. A labelled part ends at an empty line.
func splitDescription(description string) paragraphs {
	var p paragraphs
	part := &p.plain
	for line := range strings.Lines(description) {
		line = strings.TrimSpace(line)
		if rest, ok := strings.CutPrefix(line, titleLabel); ok {
			part, line = &p.title, rest
		} else if rest, ok := strings.CutPrefix(line, hintLabel); ok {
			part, line = &p.hint, rest
		} else if line == "" {
			part = &p.plain
		}
		*part = strings.Join(strings.Fields(*part+" "+line), " ")
	}
	return p
}

// descriptionOf returns the description and the hint of a scenario, joined into one line. A student
// who fails the scenario can read them.
func descriptionOf(s scenario.Scenario) string {
	p := splitDescription(s.Description)
	return strings.TrimSpace(p.plain + " " + p.hint)
}

var mistakeID = regexp.MustCompile(`^[a-z][a-z0-9]*(-[a-z0-9]+)*$`)

// readMistakes adds the mistakes that a feature defines to the course. If the feature is a hidden
// rule, it returns the rule's hint, and otherwise "".
func (l *loader) readMistakes(feature scenario.Feature) (hiddenHint string) {
	isHidden := hasTag(feature, hiddenTag)
	read := func(line int, tags []scenario.Tag, p paragraphs) {
		if p.title != "" && isHidden {
			l.reject(feature.File, line, "a hidden rule cannot name a mistake, since only its result comes back",
				"write a "+hintLabel+" below Feature, or move the scenario to a file that is not hidden")
		} else if p.title != "" {
			l.addMistake(feature.File, line, tags, p)
		}
	}

	top := splitDescription(feature.Description)
	read(feature.Line, feature.Tags, top)
	if top.hint != "" && top.title == "" && !isHidden {
		const problem = "only a hidden rule has a hint of its own"
		l.reject(feature.File, feature.Line, problem, "move it below a Scenario line")
	}

	for _, s := range feature.Scenarios {
		p := splitDescription(s.Description)
		read(s.DescribedAt, s.OwnTags, p)
		if p.hint != "" && p.title == "" && isHidden {
			l.reject(feature.File, s.DescribedAt, "nobody would see the hint of a hidden scenario",
				"move it below the Feature line")
		}
	}

	if isHidden {
		return top.hint
	}
	return ""
}

// addMistake adds the mistake that p describes. Its id comes from the one @mistake tag in tags that
// does not name a built-in mistake.
func (l *loader) addMistake(file string, line int, tags []scenario.Tag, p paragraphs) {
	var ids []string
	for _, tag := range tags {
		if id, ok := strings.CutPrefix(tag.Name, mistakeTag+":"); ok && !slices.Contains(l.mistakes.All, id) {
			ids = append(ids, id)
		}
	}
	if len(ids) != 1 || !mistakeID.MatchString(ids[0]) {
		l.reject(file, line, "this mistake needs one id that Muster does not have already",
			"write a tag such as @mistake:dots-replaced above this line, with small letters, digits and hyphens")
		return
	}

	m := Mistake{ID: ids[0], Title: strings.TrimSuffix(p.title, "."), Hint: p.hint}
	if other, ok := l.course.Mistakes[m.ID]; ok && other != m {
		l.reject(file, line, fmt.Sprintf("the mistake %q has another text elsewhere", m.ID),
			"keep only the tag here, or choose another id")
	}
	l.course.Mistakes[m.ID] = m
}

// checkMistakeTags adds a diagnostic for each @mistake tag with an unknown id. It must run after all
// files are read, since any file can define a mistake.
func (l *loader) checkMistakeTags() {
	for _, tag := range l.mistakeTags {
		id := strings.TrimPrefix(tag.Name, mistakeTag+":")
		if _, isOwn := l.course.Mistakes[id]; !isOwn && !slices.Contains(l.mistakes.Catchable, id) {
			l.reject(tag.file, tag.Line, fmt.Sprintf("there is no mistake %q that a scenario can catch", id),
				"see the ids with: make mistakes\nor name a new one below the Scenario line:\n"+
					titleLabel+" You ...\n"+hintLabel+" ...")
		}
	}
}

// placedTag is a tag with its file.
type placedTag struct {
	scenario.Tag
	file string
}
