package course

import (
	"fmt"
	"slices"
	"strings"
)

// Selection picks some of the tests. The zero Selection picks all.
type Selection struct {
	// Names picks the tests that match any of them. Each is part of a test's name, or the test's file,
	// or file:line.
	Names []string

	// Tags is a tag filter, such as "@a && ~@b".
	Tags string
}

// IsAll reports whether s picks all tests.
func (s Selection) IsAll() bool { return len(s.Names) == 0 && s.Tags == "" }

// ShowsHidden reports whether s asks to see the hidden rules like any others.
func (s Selection) ShowsHidden() bool { return s.Tags == hiddenTag }

// Select returns a course with only the tests that s picks. If none of the selected rules is worth
// any points, Select marks them all as counting, so that the run can still fail. Hidden rules stay
// hidden unless the filter is "@hidden". Select returns an error if the filter is invalid, or
// if it or one of the names picks nothing.
func (c *Course) Select(s Selection) (*Course, error) {
	if s.IsAll() {
		return c, nil
	}
	hasTags, err := parseTagFilter(s.Tags)
	if err != nil {
		return nil, err
	}

	pick := func(names ...string) *Course {
		return c.filter(func(rule *Rule, test *Test) bool {
			matches := func(name string) bool { return isPlace(name, rule.File) || test.isCalled(name) }
			return hasTags(test.Tags) && slices.ContainsFunc(names, matches)
		})
	}
	if len(s.Names) == 0 {
		s.Names = []string{""} // Every name contains it.
	}
	for _, name := range s.Names {
		if pick(name).countTests() == 0 {
			return nil, fmt.Errorf("no scenario matches %q", strings.TrimSpace(name+" "+s.Tags))
		}
	}

	picked := pick(s.Names...)
	picked.whole = c
	picked.NotRun = c.countTests() - picked.countTests()
	picked.Sum = picked.checksum()

	noneCounts := picked.Points() == 0
	for rule := range picked.Tests() {
		rule.Hidden = rule.Hidden && !s.ShowsHidden()
		rule.Counts = rule.Counts || noneCounts
	}
	return picked, nil
}

func (c *Course) countTests() int {
	n := 0
	for range c.Tests() {
		n++
	}
	return n
}

// filter returns a copy of the course with only some tests, and without empty rules and levels.
func (c *Course) filter(keep func(*Rule, *Test) bool) *Course {
	kept := *c
	kept.Levels = nil
	for _, level := range c.Levels {
		keptLevel := *level
		keptLevel.Rules = nil
		for _, rule := range level.Rules {
			keptRule := *rule
			keptRule.Tests = slices.DeleteFunc(slices.Clone(rule.Tests), func(t *Test) bool { return !keep(rule, t) })
			if len(keptRule.Tests) > 0 {
				keptLevel.Rules = append(keptLevel.Rules, &keptRule)
			}
		}
		if len(keptLevel.Rules) > 0 {
			kept.Levels = append(kept.Levels, &keptLevel)
		}
	}
	return &kept
}

func (t *Test) isCalled(name string) bool {
	isAt := func(line int) bool { return isPlace(name, fmt.Sprintf("%s:%d", t.File, line)) }
	return isPlace(name, t.File) || isAt(t.Line) || isAt(t.ScenarioLine) ||
		strings.Contains(strings.ToLower(t.Name+"\n"+t.scenario), strings.ToLower(name))
}

// isPlace reports whether the path that the user typed matches the trailing elements of the path
// place.
func isPlace(typed, place string) bool {
	return strings.HasSuffix("/"+place, "/"+strings.TrimPrefix(strings.ReplaceAll(typed, `\`, "/"), "./"))
}

// Whole returns the course with the tests that Select has left out.
func (c *Course) Whole() *Course {
	if c.whole != nil {
		return c.whole
	}
	return c
}
