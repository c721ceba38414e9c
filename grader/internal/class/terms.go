package class

import (
	"cmp"
	"fmt"
	"slices"

	"muster/grader/internal/course"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// Terms are the conditions of grading that are the same for all students of a results folder, and for
// all shards of a class.
type Terms struct {
	// Version is Muster's version. It is "" in results of formats 1 to 3.
	Version string `json:"version"`

	// Course is the checksum of the course. Points is nil in results of formats 1 to 3.
	Course string `json:"course"`
	Points Points `json:"points"`

	// PublicCourse is the checksum that the course has in a handout. It is "" in earlier formats.
	PublicCourse string `json:"publicCourse"`

	// Seed is the checksum of the seed, as SeedSum returns it.
	Seed string `json:"seedSum"`

	// Flags has all remembered flags. Only the termFlags and the gradebook's maximum are terms.
	Flags Flags `json:"flags"`
}

// Disclose returns how much the students' pages may show.
func (t Terms) Disclose() report.Disclosure { return report.Disclosure(t.Flags[DiscloseFlag].Value) }

// scoreKey returns a checksum of the terms that can change what a program earns. The course's checksum covers
// its points, and that of the grader its version.
func (t Terms) scoreKey() string {
	terms := []string{t.Course, t.Seed}
	for _, name := range scoreFlags {
		terms = append(terms, t.Flags[name].Value)
	}
	return checksum(terms...)
}

// Points lists what each rule of a course is worth, in the order of the course.
type Points []RulePoints

// RulePoints says what one rule is worth.
type RulePoints struct {
	Level  string `json:"level"`
	Rule   string `json:"rule"`
	Points int    `json:"points"`
}

// PointsOf returns the points of a course.
func PointsOf(c *course.Course) Points {
	var points Points
	for _, level := range c.Levels {
		for _, rule := range level.Rules {
			points = append(points, RulePoints{Level: level.ID, Rule: rule.Name, Points: rule.Points})
		}
	}
	return points
}

func (p Points) total() int {
	sum := 0
	for _, rule := range p {
		sum += rule.Points
	}
	return sum
}

// of returns what the rule with the same name is worth in p. A rule that p lacks is worth 0.
func (p Points) of(rule RulePoints) int {
	for _, other := range p {
		if other.Level == rule.Level && other.Rule == rule.Rule {
			return other.Points
		}
	}
	return 0
}

// A Change is a term that differs between two runs. Its texts are safe to print. Was and Is are empty if
// the values mean nothing to a person.
type Change struct {
	Term, Was, Is string
}

func (c Change) String() string {
	if c.Was == c.Is {
		return c.Term
	}
	return fmt.Sprintf("%s: was %s, is now %s", c.Term, c.Was, c.Is)
}

// ChangesSince returns the terms that differ from those of an earlier run.
func (t Terms) ChangesSince(earlier Terms) []Change {
	var changes []Change
	compare := func(term string, was, is any) {
		change := Change{Term: text.EscapeLine(term), Was: fmt.Sprint(was), Is: fmt.Sprint(is)}
		if change.Was != change.Is && !slices.Contains(changes, change) {
			changes = append(changes, change)
		}
	}

	compare("Muster's version", cmp.Or(earlier.Version, "an earlier one"), t.Version)
	if t.Seed != earlier.Seed {
		changes = append(changes, Change{Term: "the seed"})
	}

	for _, name := range termFlags {
		compare("--"+name, earlier.Flags[name].Value, t.Flags[name].Value)
	}
	if was, is := earlier.Flags[MaxFlag].Value, t.Flags[MaxFlag].Value; was != "" && is != "" {
		compare("the gradebook's maximum", was, is)
	}

	compare("the course's checksum", earlier.Course, t.Course)
	if earlier.Points != nil {
		for _, rule := range slices.Concat(t.Points, earlier.Points) {
			term := fmt.Sprintf(`the points of "%s" (%s)`, rule.Rule, rule.Level)
			compare(term, earlier.Points.of(rule), t.Points.of(rule))
		}
	}
	return changes
}

// ListChanges returns a line for each change, but not more than fit on a screen.
func ListChanges(changes []Change) string {
	const maxLines = 8

	s := &text.Screen{}
	s.List(maxLines, len(changes), "  ", func(i int) { s.Wrap("  ", changes[i].String()) })
	return s.String()
}

// SeedSum returns a checksum of a seed. It identifies the seed in files that need not be kept secret.
func SeedSum(seed uint64) string { return checksum(fmt.Sprint(seed)) }
