package course

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// standardLevel is what is known about a level of the exercise besides its scenarios.
// A folder needs no row here to be a level.
type standardLevel struct {
	id     string
	title  string
	lesson string
	op     group.Op // what all its scenarios ask
	points Points
	extra  bool // an earlier level teaches op
}

var standardLevels = []standardLevel{
	{
		id: "read", op: group.Decode, points: 40 * Point,
		title: "Read a subscription", lesson: "The bytes of a subscription",
	},
	{
		id: "range", op: group.Assign, points: 40 * Point,
		title: "Assign by range", lesson: "The range rule",
	},
	{
		id: "lead", op: group.Lead, points: 20 * Point,
		title: "Lead the group", lesson: "Who the leader is",
	},
	{
		id: "kafka-order", op: group.Assign, extra: true,
		title: "Kafka's own order", lesson: "beyond.md#Bonus: static members and wide characters",
	},
	{
		id: "round-robin", op: group.RoundRobin,
		title: "Assign by round-robin", lesson: "beyond.md#Round-robin",
	},
	{
		id: "sticky", op: group.Sticky,
		title: "Sticky: few moves", lesson: "beyond.md#Sticky",
	},
	{
		id: "cooperative", op: group.Cooperative,
		title: "Cooperative: two steps", lesson: "beyond.md#Cooperative-sticky",
	},
}

// folder is a level as the instructor wrote it.
type folder struct {
	name     string
	path     string
	features []scenario.Feature
	standard standardLevel // zero if the level is the instructor's own
}

func (f *folder) id() string {
	_, id := splitNumber(f.name)
	return id
}

// isMostlyAbout reports whether most of the folder's scenarios require an op.
func (f *folder) isMostlyAbout(op group.Op) bool {
	about, all := 0, 0
	for _, feature := range f.features {
		for _, s := range feature.Scenarios {
			all++
			if s.Question.Op == op && isRequired(s) {
				about++
			}
		}
	}
	return 2*about > all
}

// identify finds the folder of each standard level: the one of its name, or else, since
// folders can be renamed, the first other one that is about its op.
func identify(folders []*folder) {
	var renamed []standardLevel
	for _, standard := range standardLevels {
		if i := slices.IndexFunc(folders, func(f *folder) bool { return f.id() == standard.id }); i >= 0 {
			folders[i].standard = standard
		} else if !standard.extra {
			renamed = append(renamed, standard)
		}
	}

	for _, standard := range renamed {
		for _, f := range folders {
			if f.standard == (standardLevel{}) && f.isMostlyAbout(standard.op) {
				f.standard = standard
				break
			}
		}
	}
}

// newLevel resolves a folder: its rules, their points, and which checks count.
func (l *loader) newLevel(f *folder) *Level {
	l.checkFolder(f)

	level := &Level{ID: f.id(), Title: f.standard.title, Lesson: f.standard.lesson}
	if level.ID != f.standard.id {
		level.Title = text.Capitalize(strings.ReplaceAll(level.ID, "-", " "))
	}
	if !f.standard.extra {
		level.Teaches = f.standard.op
	}

	tagged := map[*Rule]Points{}
	for _, feature := range f.features {
		rule := l.course.newRule(feature)
		if points := l.taggedPoints(pointsTag, feature); points != nil {
			tagged[rule] = *points
		}
		level.Rules = append(level.Rules, rule)
	}
	if level.Teaches == group.Decode && len(l.fixtures.Checks) > 0 {
		level.insertBeforeRefusals(l.fixtures)
	}
	if level.Teaches != "" {
		level.Rules = append(level.Rules, l.course.generatedRule(level.Teaches))
	}

	total := f.standard.points
	if points := l.taggedPoints(levelPointsTag, f.features...); points != nil {
		total = *points
	}
	level.setPoints(total, tagged)
	return level
}

// checkFolder refuses a second level of the same name, and scenarios in the wrong level.
func (l *loader) checkFolder(f *folder) {
	if slices.ContainsFunc(l.course.Levels, func(other *Level) bool { return other.ID == f.id() }) {
		l.fault(f.path, 0, "there is already a level called "+f.id(), "rename one of the folders")
	}

	for _, feature := range f.features {
		for _, s := range feature.Scenarios {
			if op := f.standard.op; op != "" && s.Question.Op != op {
				problem := fmt.Sprintf("this scenario asks for %q, but its level is about %q", s.Question.Op, op)
				l.fault(s.File, s.Line, problem, "move it to the folder of its level, or to a new folder")
			}
		}
	}
}

// insertBeforeRefusals adds a rule before those about invalid bytes: a student learns to
// read all valid ones first.
func (l *Level) insertBeforeRefusals(rule *Rule) {
	i := slices.IndexFunc(l.Rules, func(r *Rule) bool {
		return !slices.ContainsFunc(r.Checks, func(c *Check) bool { return !c.Probe.acceptsRefusal() })
	})
	if i < 0 {
		i = len(l.Rules)
	}
	l.Rules = slices.Insert(l.Rules, i, rule)
}

// setPoints divides the level's points equally among its rules, and then gives each
// tagged rule its own number in place of its share.
func (l *Level) setPoints(total Points, tagged map[*Rule]Points) {
	sharing := l.Required()
	for i, rule := range sharing {
		rule.Points = total.share(i, len(sharing))
	}
	for rule, points := range tagged {
		rule.Points = points
	}

	// No file can give points to the generated questions. If tags alone make the level
	// count, they are worth as much as its average rule.
	if written := len(sharing) - 1; total == 0 && l.Teaches != "" && written > 0 {
		sharing[written].Points = l.Points().share(0, written)
	}

	for _, rule := range l.Rules {
		if rule.Points > 0 {
			rule.count()
		}
	}
}

// Required returns the rules that must pass for the level to be done: those that are no
// bonus, or all if there are no others.
func (l *Level) Required() []*Rule { return required(l.Rules, (*Rule).isBonus) }

// Required returns the checks that must pass for the rule to pass: those that are no
// bonus, or all if there are no others.
func (r *Rule) Required() []*Check {
	return required(r.Checks, func(c *Check) bool { return c.Bonus })
}

func required[T any](all []T, isBonus func(T) bool) []T {
	var kept []T
	for _, element := range all {
		if !isBonus(element) {
			kept = append(kept, element)
		}
	}
	if kept == nil {
		return all
	}
	return kept
}

func (r *Rule) isBonus() bool {
	return !slices.ContainsFunc(r.Checks, func(c *Check) bool { return !c.Bonus })
}

// count makes the rule a part of the mark.
func (r *Rule) count() {
	for _, check := range r.Required() {
		check.Bonus = false
		check.Counts = true
	}
}
