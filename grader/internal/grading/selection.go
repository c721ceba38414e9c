package grading

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/course/scenario"
)

// Selection picks some of the checks. The zero Selection picks all.
type Selection struct {
	Name string // part of a scenario's name, or its file:line
	Tags string // a tag expression, such as "@a && ~@b"
}

// All reports whether every check is picked.
func (s Selection) All() bool { return s == Selection{} }

// from returns the part of the course that is picked. It returns an error if
// that is nothing, so that it cannot look like a pass.
func (s Selection) from(course Course) (Course, error) {
	if s.All() {
		return course, nil
	}
	picked := Course{scope: course.scope}
	hasTags, err := scenario.ParseTagFilter(s.Tags)
	if err != nil {
		return picked, err
	}
	isOther := func(sc scenario.Scenario) bool { return !hasTags(sc) || !s.matches(sc) }
	picked.Suite.Scenarios = slices.DeleteFunc(slices.Clone(course.Suite.Scenarios), isOther)
	if len(picked.Suite.Scenarios) == 0 && s.Tags == "" {
		isOther := func(f Fixture) bool { return !strings.Contains(f.Name, s.Name) && f.File != s.Name }
		picked.Fixtures = slices.DeleteFunc(slices.Clone(course.Fixtures), isOther)
	}
	if len(picked.Suite.Scenarios)+len(picked.Fixtures) == 0 {
		return picked, fmt.Errorf("no scenario matches %q", strings.TrimSpace(s.Name+" "+s.Tags))
	}
	return picked, nil
}

func (s Selection) matches(sc scenario.Scenario) bool {
	file, line, ok := strings.Cut(s.Name, ":")
	if n, err := strconv.Atoi(line); ok && err == nil {
		return n == sc.Line && strings.HasSuffix("/"+sc.File, "/"+strings.TrimPrefix(file, "./"))
	}
	return strings.Contains(strings.ToLower(sc.Name), strings.ToLower(s.Name))
}
