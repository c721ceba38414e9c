package course

import (
	"fmt"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"

	"muster/grader/internal/course/scenario"
)

// The tags that mean something to the grader. All others are the instructor's own.
const (
	pointsTag      = "@points"
	levelPointsTag = "@level-points"
	hiddenTag      = "@hidden"
	bonusTag       = "@bonus"
	mistakeTag     = "@mistake"
)

// knownTag says how a tag is used.
type knownTag struct {
	name      string
	example   string // of the value after the colon; empty if the tag has none
	wholeFile bool   // it can only stand above Feature
}

var knownTags = []knownTag{
	{name: pointsTag, example: ":7.5", wholeFile: true},
	{name: levelPointsTag, example: ":30", wholeFile: true},
	{name: hiddenTag, wholeFile: true},
	{name: bonusTag},
	{name: mistakeTag, example: ":arrival-order"},
}

// similarTag returns the known tag that a tag is, or seems to be meant as.
func similarTag(tag string) (knownTag, bool) {
	const maxTypos = 2 // two letters that have changed places count as two
	name, _, _ := strings.Cut(strings.ReplaceAll(tag, "=", ":"), ":")
	name = strings.TrimRight(strings.ToLower(name), "0123456789.-_()")

	for _, known := range knownTags {
		if levenshtein.ComputeDistance(name, known.name) <= maxTypos {
			return known, true
		}
	}

	// Whoever writes @hidden-exam must not find the exam in the handout.
	words := strings.Split(strings.TrimPrefix(name, "@"), "-")
	for _, known := range knownTags {
		if slices.Contains(words, strings.TrimPrefix(known.name, "@")) {
			return known, true
		}
	}
	return knownTag{}, false
}

// checkTags refuses the tags of a feature that would be ignored without a word.
func (l *loader) checkTags(feature scenario.Feature) {
	for _, tag := range feature.Tags {
		l.checkTag(feature.File, tag, true)
	}
	for _, s := range feature.Scenarios {
		for _, tag := range s.OwnTags {
			l.checkTag(feature.File, tag, false)
		}
	}
}

func (l *loader) checkTag(file string, tag scenario.Tag, aboveFeature bool) {
	known, isKnown := similarTag(tag.Name)
	name, value, hasValue := strings.Cut(tag.Name, ":")
	isNamed := func(m Mutant) bool { return m.Mistake == value }

	switch {
	case !isKnown && decimal.MatchString(value):
		l.fault(file, tag.Line, tag.Name+" has a number, but gives no points",
			fmt.Sprintf("write %s:%s for points, or %s-%[2]s for a tag of your own", pointsTag, value, name))
	case !isKnown: // the instructor's own
	case name != known.name || hasValue != (known.example != ""):
		l.fault(file, tag.Line, fmt.Sprintf("%s looks like a mistyped %s", tag.Name, known.name),
			"write it like "+known.name+known.example+", or choose a name that is less similar")
	case known.wholeFile && !aboveFeature:
		l.fault(file, tag.Line, name+" is about a whole file, not about a scenario",
			"move it above Feature, or move the scenario to a file of its own")
	case name == mistakeTag && !slices.ContainsFunc(l.mutants, isNamed):
		l.fault(file, tag.Line, fmt.Sprintf("there is no mistake %q that a scenario can catch", value),
			"see the ids with: make mistakes")
	}
}

// taggedPoints returns the number in the tag of this name, or nil if none of the features
// has the tag. It refuses a second one.
func (l *loader) taggedPoints(name string, features ...scenario.Feature) *Points {
	var found *Points
	for _, feature := range features {
		for _, tag := range feature.Tags {
			value, ok := strings.CutPrefix(tag.Name, name+":")
			if !ok {
				continue
			}

			points, err := parsePoints(value)
			if err != nil {
				l.fault(feature.File, tag.Line, err.Error(), "write 0 or more, with at most two decimals: "+name+":7.5")
			}
			if found != nil {
				l.fault(feature.File, tag.Line, "there is already a tag "+name, "delete one of them")
			}
			found = &points
		}
	}
	return found
}

func isHidden(feature scenario.Feature) bool {
	return slices.ContainsFunc(feature.Tags, func(t scenario.Tag) bool { return t.Name == hiddenTag })
}

func isRequired(s scenario.Scenario) bool { return !slices.Contains(s.Tags, bonusTag) }

// Mistakes returns the ids in the check's @mistake tags: what it claims to catch.
func (c *Check) Mistakes() []string {
	var ids []string
	for _, tag := range c.Tags {
		if id, ok := strings.CutPrefix(tag, mistakeTag+":"); ok {
			ids = append(ids, id)
		}
	}
	return ids
}
