package course

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/course/scenario"
)

// A Mistake holds an instructor's words for a mistake. They stand below a scenario with its tag:
//
//	@mistake:dots-replaced
//	Scenario: Two topics that differ in a dot
//	  Mistake: You take "pay.eu" and "pay_eu" for the same topic
//	  Hint: Compare the names exactly as they are.
//
// For a new id, the scenario must also state a wrong answer, by which the mistake is recognised. For
// a built-in id, Title and Hint replace Muster's own words, unless they are empty.
type Mistake struct {
	Title, Hint string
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

var mistakeID = regexp.MustCompile(`^[a-z][a-z0-9]*(-[a-z0-9]+)*$`)

// hiddenHint returns the hint below the Feature line, which only a hidden rule may have.
func (l *loader) hiddenHint(feature scenario.Feature) string {
	p := splitDescription(feature.Description)
	switch {
	case p.title != "":
		l.reject(feature.File, feature.Line, "a mistake belongs to a scenario, not to a whole rule",
			"move its tag and its text to a scenario that catches it")
	case p.hint != "" && !hasTag(feature, hiddenTag):
		l.reject(feature.File, feature.Line, "only a hidden rule has a hint of its own",
			`delete the word "`+hintLabel+`" below Feature, and keep its text;`+"\n"+
				"that is then the rule's description, which students see at this rule")
	case p.hint != "":
		l.checkHintEnd(feature)
	}
	return p.hint
}

// checkHintEnd adds a diagnostic if a line directly below a hidden rule's hint is not indented further. Such
// a line may be a private remark, and would become a part of the hint.
func (l *loader) checkHintEnd(feature scenario.Feature) {
	hintIndent, isInHint := "", false
	for line := range strings.Lines(feature.Description) {
		words := strings.TrimSpace(line)
		indent := line[:strings.Index(line, words)]

		switch {
		case words == "":
			isInHint = false
		case strings.HasPrefix(words, hintLabel):
			hintIndent, isInHint = indent, true
		case isInHint && (indent == hintIndent || !strings.HasPrefix(indent, hintIndent)):
			at := slices.IndexFunc(feature.Prose, func(prose scenario.ProseLine) bool { return prose.Text == words })
			l.reject(feature.File, feature.Prose[at].Line, "it is not clear whether students may read this line",
				"if it continues the hint, indent it further; if it is private, put an empty line above it")
			return
		}
	}
}

// readDescription reads what a scenario says besides its request and its correct answer. It sets the
// test's Description and WrongAnswer, and adds the words for a mistake to the course.
func (l *loader) readDescription(rule *Rule, test *Test, s scenario.Scenario) {
	p := splitDescription(s.Description)
	reject := func(problem, advice string) { l.reject(s.File, s.DescribedAt, problem, advice) }
	test.Description = p.plain
	if p.title == "" && p.hint == "" && s.WrongAnswer == nil {
		return
	}

	switch id := l.subjectOf(test); {
	case rule.Hidden:
		reject("a hidden scenario cannot name a mistake or give a hint, since only its result comes back",
			"write a "+hintLabel+" below Feature, or move the scenario to a file that is not hidden")

	case test.Mistakes() == nil && p.title == "" && s.WrongAnswer == nil:
		test.Description = strings.TrimSpace(p.plain + " " + p.hint) // The hint is about no mistake.
	case len(test.Mistakes()) > 1 && id == "":
		reject("this scenario has several @mistake tags, so it is not clear which mistake it describes",
			"keep only the tag of that mistake here")
	case !mistakeID.MatchString(id):
		reject("this mistake needs an id",
			"write a tag such as @mistake:dots-replaced above this line, with small letters, digits and hyphens")

	default:
		l.addWords(id, p, s)
		test.WrongAnswer, test.Subject = s.WrongAnswer, id
	}
}

// subjectOf returns the id of the mistake that a test's words and wrong answer are about: its only
// @mistake tag, or else the only one that is not built in. It returns "" if there is no such tag.
func (l *loader) subjectOf(test *Test) string {
	ids := test.Mistakes()
	if len(ids) > 1 {
		ids = slices.DeleteFunc(ids, l.isBuiltIn)
	}
	if len(ids) != 1 {
		return ""
	}
	return ids[0]
}

func (l *loader) isBuiltIn(id string) bool { return slices.Contains(l.builtIn, id) }

// addWords adds the title and the hint that the scenario s gives to a mistake. Several scenarios may
// repeat them, but each that gives a title to a new mistake must state a wrong answer.
func (l *loader) addWords(id string, p paragraphs, s scenario.Scenario) {
	lacksWrongAnswer := p.title != "" && !l.isBuiltIn(id) && s.WrongAnswer == nil
	if lacksWrongAnswer && s.Source != nil {
		l.reject(s.File, s.DescribedAt, "a new mistake needs a wrong answer, but this scenario has many requests",
			"move its tag and its text to a scenario with one request")
	} else if lacksWrongAnswer {
		l.diagnostics = append(l.diagnostics, s.MissingWrongAnswer())
	}

	title, earlier := strings.TrimSuffix(p.title, "."), l.course.Mistakes[id]
	differ := func(a, b string) bool { return a != "" && b != "" && a != b }
	if differ(title, earlier.Title) || differ(p.hint, earlier.Hint) {
		l.reject(s.File, s.DescribedAt, fmt.Sprintf("the mistake %q has another text elsewhere", id),
			"keep only the tag here, or choose another id")
	}
	l.course.Mistakes[id] = Mistake{Title: cmp.Or(earlier.Title, title), Hint: cmp.Or(earlier.Hint, p.hint)}
}

// checkMistakeTags adds a diagnostic for each @mistake tag with an unknown id. It must run after all
// files are read, since any file can define a mistake.
func (l *loader) checkMistakeTags() {
	for _, tag := range l.mistakeTags {
		id := strings.TrimPrefix(tag.Name, mistakeTag+":")
		if l.course.Mistakes[id].Title == "" && !l.isBuiltIn(id) {
			l.add(scenario.Diagnostic{
				File:    tag.file,
				Line:    tag.Line,
				Problem: fmt.Sprintf("there is no mistake %q", id),
				Advice: "see the ids with\nor name a new one below the Scenario line:\n" +
					titleLabel + " You ...\n" + hintLabel + " ...",
				Command: scenario.Command{Name: "mistakes"},
			})
		}
	}
}

// Mistakes returns the ids in the @mistake tags of the rule's scenarios.
func (r *Rule) Mistakes() []string {
	var ids []string
	for _, test := range r.Tests {
		ids = append(ids, test.Mistakes()...)
	}
	return ids
}

// placedTag is a tag with its file.
type placedTag struct {
	scenario.Tag
	file string
}
