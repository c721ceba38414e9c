package course

import (
	"fmt"
	"slices"
	"strings"
)

// Selection picks some of the checks. The zero Selection picks all.
type Selection struct {
	Name string // a part of a check's name, its file, or its file:line
	Tags string // a tag filter, such as "@a && ~@b"; only scenarios match one
}

// Select returns the part of the course that is picked. If none of the picked checks
// counts, all of them do, so that a run can fail. Hidden rules stay hidden unless the
// filter is "@hidden". Select returns an error if nothing is picked.
func (c *Course) Select(s Selection) (*Course, error) {
	if s == (Selection{}) {
		return c, nil
	}
	hasTags, err := parseTagFilter(s.Tags)
	if err != nil {
		return nil, err
	}

	picked := c.filter(func(check *Check) bool {
		isTagged := s.Tags == "" || check.Kind == Scenario && hasTags(check.Tags)
		return isTagged && check.isCalled(s.Name)
	})
	checks := slices.Collect(picked.Checks())
	if len(checks) == 0 {
		return nil, fmt.Errorf("no scenario matches %q", strings.TrimSpace(s.Name+" "+s.Tags))
	}
	picked.NotRun = len(slices.Collect(c.Checks())) - len(checks)
	picked.Sum = picked.checksum()

	someCount := slices.ContainsFunc(checks, func(check *Check) bool { return check.Counts })
	for _, level := range picked.Levels {
		for _, rule := range level.Rules {
			rule.Hidden = rule.Hidden && s.Tags != hiddenTag
			if !someCount {
				rule.count()
			}
		}
	}
	return picked, nil
}

// filter returns a copy of the course with only some checks, and without empty rules and
// levels. A rule keeps its points as long as one of its checks counts.
func (c *Course) filter(keep func(*Check) bool) *Course {
	kept := *c
	kept.Levels = nil
	for _, level := range c.Levels {
		keptLevel := *level
		keptLevel.Rules = nil
		for _, rule := range level.Rules {
			if keptRule := rule.filter(keep); len(keptRule.Checks) > 0 {
				keptLevel.Rules = append(keptLevel.Rules, keptRule)
			}
		}
		if len(keptLevel.Rules) > 0 {
			kept.Levels = append(kept.Levels, &keptLevel)
		}
	}
	return &kept
}

func (r *Rule) filter(keep func(*Check) bool) *Rule {
	kept := &Rule{Name: r.Name, File: r.File, Hidden: r.Hidden}
	for _, check := range r.Checks {
		if !keep(check) {
			continue
		}
		kept.Checks = append(kept.Checks, new(*check))
		if check.Counts {
			kept.Points = r.Points
		}
	}
	return kept
}

func (c *Check) isCalled(name string) bool {
	place := "/" + strings.TrimPrefix(strings.ReplaceAll(name, `\`, "/"), "./")
	return strings.HasSuffix("/"+c.File, place) ||
		strings.HasSuffix(fmt.Sprintf("/%s:%d", c.File, c.Line), place) ||
		strings.Contains(strings.ToLower(c.Name), strings.ToLower(name))
}
