package course

import (
	"fmt"
	"slices"
	"strings"
)

// Selection picks some of the tests. The zero Selection picks all.
type Selection struct {
	// Names picks the tests that match any of them. Each is the name of a level, a rule or a test, a number
	// such as "2" or "2.1", a file, or file:line. A text that is none of these is taken for a part of a name.
	Names []string

	// Tags is a tag filter, such as "@a && ~@b".
	Tags string
}

// OnlyHidden picks the hidden rules, and shows them.
var OnlyHidden = Selection{Tags: hiddenTag}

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

	if len(s.Names) == 0 {
		s.Names = []string{""} // Every name contains it.
	}
	isPicked := map[*Test]bool{}
	for _, name := range s.Names {
		tests := slices.DeleteFunc(c.testsCalled(name), func(t *Test) bool { return !hasTags(t.Tags) })
		if len(tests) == 0 {
			return nil, fmt.Errorf("no scenario matches %q", strings.TrimSpace(name+" "+s.Tags))
		}
		for _, test := range tests {
			isPicked[test] = true
		}
	}

	picked := c.filter(func(_ *Rule, test *Test) bool { return isPicked[test] })
	picked.whole = c
	picked.NotRun = c.CountTests() - picked.CountTests()
	picked.Sum = picked.checksum()

	noneCounts := picked.Points() == 0
	for rule := range picked.Tests() {
		rule.Hidden = rule.Hidden && !s.ShowsHidden()
		rule.Counts = rule.Counts || noneCounts
	}
	return picked, nil
}

// CountTests returns the number of tests in the course.
func (c *Course) CountTests() int {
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
			keptRule.IsPartial = len(keptRule.Tests) < len(rule.Tests)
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

// testsCalled returns the tests that one of Selection.Names stands for.
func (c *Course) testsCalled(typed string) []*Test {
	// The report ends a rule's name with a full stop, which may have been copied too.
	plain := func(name string) string { return strings.ToLower(strings.TrimSuffix(strings.TrimSpace(name), ".")) }
	isSame := func(name string) bool { return name != "" && plain(name) == plain(typed) }
	isPart := func(name string) bool { return strings.Contains(strings.ToLower(name), strings.ToLower(typed)) }

	var exact, partial []*Test
	for _, level := range c.Levels {
		levelNames := []string{fmt.Sprint(level.Number), fmt.Sprint("level ", level.Number), level.Title}
		for _, rule := range level.Rules {
			number := fmt.Sprintf("%d.%d", level.Number, rule.Number)
			ruleNames := []string{number, rule.ShownName(), number + " " + rule.ShownName()}
			isWhole := isPlace(typed, rule.File) || slices.ContainsFunc(slices.Concat(levelNames, ruleNames), isSame)

			for _, test := range rule.Tests {
				names := []string{rule.Name, test.Name, test.scenario, test.Title}
				if isWhole || test.isAt(typed) || slices.ContainsFunc(names, isSame) {
					exact = append(exact, test)
				} else if slices.ContainsFunc(names, isPart) {
					partial = append(partial, test)
				}
			}
		}
	}

	if exact != nil {
		return exact
	}
	return partial
}

// isAt reports whether the user has typed the test's file, or that file and the test's line.
func (t *Test) isAt(typed string) bool {
	hasLine := func(line int) bool { return isPlace(typed, fmt.Sprintf("%s:%d", t.File, line)) }
	return isPlace(typed, t.File) || hasLine(t.Line) || hasLine(t.ScenarioLine)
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
