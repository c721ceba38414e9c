package course

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/agnivade/levenshtein"

	"muster/grader/internal/course/scenario"
)

// The grader interprets these tags. The instructor is free to use others.
const (
	pointsTag  = "@points"
	hiddenTag  = "@hidden"
	mistakeTag = "@mistake"
)

// knownTag says how a tag is used.
type knownTag struct {
	name      string
	example   string // example is a sample value with its colon, or "" if the tag takes no value.
	wholeFile bool   // wholeFile is true if the tag is allowed only above Feature.
}

var knownTags = []knownTag{
	{name: pointsTag, example: ":5", wholeFile: true},
	{name: hiddenTag, wholeFile: true},
	{name: mistakeTag, example: ":arrival-order"},
}

// similarTag returns the known tag that tag equals or resembles, and whether there is one.
func similarTag(tag string) (knownTag, bool) {
	const maxTypos = 2 // Swapping two letters counts as two typos.
	name, _, _ := strings.Cut(strings.ReplaceAll(tag, "=", ":"), ":")
	name = strings.TrimRight(strings.ToLower(name), "0123456789.-_()")

	for _, known := range knownTags {
		if levenshtein.ComputeDistance(name, known.name) <= maxTypos {
			return known, true
		}
	}

	// Also match a tag that contains a known word. An instructor who writes @hidden-exam expects the
	// rule to be hidden, and ignoring the tag would put the exam in the handout.
	words := strings.Split(strings.TrimPrefix(name, "@"), "-")
	for _, known := range knownTags {
		if slices.Contains(words, strings.TrimPrefix(known.name, "@")) {
			return known, true
		}
	}
	return knownTag{}, false
}

// checkTags adds a diagnostic for each misspelled or misplaced tag, which would otherwise be ignored
// silently.
func (l *loader) checkTags(feature scenario.Feature) {
	l.checkFalsePromises(feature)
	for _, tag := range feature.Tags {
		l.checkTag(feature.File, tag, true)
	}
	for _, s := range feature.Scenarios {
		for _, tag := range s.OwnTags {
			l.checkTag(feature.File, tag, false)
		}
	}
}

// In other test tools, tags such as these keep a test secret, or keep it from running.
var (
	secretTag = regexp.MustCompile(`(?i)^@((top-?)?secret([-_].*)?|private|confidential|internal|invisible|hide|` +
		`(instructor|teacher|staff)s?[-_]?only)($|[:=(]|[-_]?\d)`)
	skipTag = regexp.MustCompile(`(?i)^@(ignored?|skip(ped)?|disabled?|excluded?|wip|draft|pending|todo|xfail)` +
		`($|[:=(]|[-_]?\d)`)
)

// checkFalsePromises adds a diagnostic for each tag that promises what Muster does not do.
func (l *loader) checkFalsePromises(feature scenario.Feature) {
	for _, tag := range allTags(feature) {
		switch {
		case secretTag.MatchString(tag.Name) && !hasTag(feature, hiddenTag):
			l.reject(feature.File, tag.Line, tag.Name+" hides nothing, so students would get this rule",
				"to hide the whole file, write "+hiddenTag+" in a line above Feature; otherwise choose another tag")
		case skipTag.MatchString(tag.Name):
			l.reject(feature.File, tag.Line, tag.Name+" skips nothing, so this would be handed out and graded",
				"move it out of this folder. For a rule that is public but does not count, write "+pointsTag+":0")
		}
	}
}

// allTags returns the tags of a feature and of its scenarios.
func allTags(feature scenario.Feature) []scenario.Tag {
	tags := slices.Clone(feature.Tags)
	for _, s := range feature.Scenarios {
		tags = append(tags, s.OwnTags...)
	}
	return tags
}

func (l *loader) checkTag(file string, tag scenario.Tag, aboveFeature bool) {
	known, isKnown := similarTag(tag.Name)
	name, value, hasValue := strings.Cut(tag.Name, ":")

	switch {
	case !isKnown && number.MatchString(value):
		l.reject(file, tag.Line, tag.Name+" has a number, but gives no points",
			fmt.Sprintf("write %s:%s for points, or %s-%[2]s for a tag of your own", pointsTag, value, name))
	case !isKnown: // The tag is one of the instructor's own.
	case name != known.name || hasValue != (known.example != ""):
		l.reject(file, tag.Line, fmt.Sprintf("there is no tag %s; it looks like %s", tag.Name, known.name),
			"write it like "+known.name+known.example+", or choose a name that is less similar")
	case known.wholeFile && !aboveFeature:
		l.reject(file, tag.Line, name+" is about a whole file, not about a scenario",
			"move it above Feature, or move the scenario to a file of its own")
	case name == mistakeTag:
		l.mistakeTags = append(l.mistakeTags, placedTag{Tag: tag, file: file})
	}
}

var number = regexp.MustCompile(`^\d+(\.\d+)?$`)

// maxPoints keeps all sums far from overflowing.
const maxPoints = 100_000

// points returns the value of a feature's @points tag. It adds a diagnostic unless there is exactly
// one such tag with a valid number.
func (l *loader) points(feature scenario.Feature) int {
	points, tags := 0, 0
	for _, tag := range feature.Tags {
		if known, _ := similarTag(tag.Name); known.name != pointsTag {
			continue
		}
		tags++

		value, isPoints := strings.CutPrefix(tag.Name, pointsTag+":")
		n, err := strconv.Atoi(value)
		switch {
		case !isPoints: // checkTag has already rejected this tag.
		case err != nil || n < 0 || n > maxPoints:
			l.reject(feature.File, tag.Line, fmt.Sprintf("%q is not a number of points", value),
				fmt.Sprintf("write a whole number from 0 to %d, such as @points:5", maxPoints))
		case tags > 1:
			l.reject(feature.File, tag.Line, "there is already a tag for the points", "delete one of them")
		}
		points = n
	}

	if tags == 0 {
		l.reject(feature.File, feature.Line, "this rule does not say what it is worth",
			"write a line such as @points:5 above Feature, or @points:0 if it does not count")
	}
	return points
}

func hasTag(feature scenario.Feature, name string) bool {
	return slices.ContainsFunc(feature.Tags, func(t scenario.Tag) bool { return t.Name == name })
}

// Mistakes returns the ids in the test's @mistake tags, which name the mistakes that the test claims
// to catch.
func (t *Test) Mistakes() []string {
	var ids []string
	for _, tag := range t.Tags {
		if id, ok := strings.CutPrefix(tag, mistakeTag+":"); ok && !slices.Contains(ids, id) {
			ids = append(ids, id)
		}
	}
	return ids
}
