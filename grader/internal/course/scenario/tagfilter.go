package scenario

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

const tagTerm = `\s*~?@[^\s@|&;,]+\s*`

var tagFilter = regexp.MustCompile(`^` + tagTerm + `((&&|,)` + tagTerm + `)*$`)

// ParseTagFilter parses a tag filter, written as for godog, and returns a function that
// reports whether a scenario matches. "~@a" means not @a, "@a && @b" means
// both, and "@a,@b" means one of them. An empty filter matches every scenario.
func ParseTagFilter(filter string) (func(Scenario) bool, error) {
	if strings.TrimSpace(filter) == "" {
		return func(Scenario) bool { return true }, nil
	}
	if !tagFilter.MatchString(filter) {
		const advice = "write @a, ~@a for not, @a && @b for both, @a,@b for either"
		return nil, fmt.Errorf("%q is not a tag filter: %s", filter, advice)
	}

	alternatives := strings.Split(filter, ",")
	return func(s Scenario) bool { return slices.ContainsFunc(alternatives, s.matchesAll) }, nil
}

// matchesAll reports whether the scenario matches terms such as "@a && ~@b".
func (s Scenario) matchesAll(terms string) bool {
	for term := range strings.SplitSeq(terms, "&&") {
		tag, negated := strings.CutPrefix(strings.TrimSpace(term), "~")
		if slices.Contains(s.Tags, tag) == negated {
			return false
		}
	}
	return true
}
