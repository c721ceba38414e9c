package course

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

const tagTerm = `\s*~?@[^\s@|&;,]+\s*`

var tagFilter = regexp.MustCompile(`^` + tagTerm + `((&&|,)` + tagTerm + `)*$`)

// parseTagFilter parses a tag filter, written as for godog, and returns a function that
// reports whether a scenario matches. "~@a" means not @a, "@a && @b" means
// both, and "@a,@b" means one of them. An empty filter matches every scenario.
func parseTagFilter(filter string) (func(tags []string) bool, error) {
	if strings.TrimSpace(filter) == "" {
		return func([]string) bool { return true }, nil
	}
	if !tagFilter.MatchString(filter) {
		const advice = "write @a, ~@a for not, @a && @b for both, @a,@b for either"
		return nil, fmt.Errorf("%q is not a tag filter: %s", filter, advice)
	}

	alternatives := strings.Split(filter, ",")
	return func(tags []string) bool {
		return slices.ContainsFunc(alternatives, func(terms string) bool { return matchesAll(tags, terms) })
	}, nil
}

// matchesAll reports whether tags match terms such as "@a && ~@b".
func matchesAll(tags []string, terms string) bool {
	for term := range strings.SplitSeq(terms, "&&") {
		tag, negated := strings.CutPrefix(strings.TrimSpace(term), "~")
		if slices.Contains(tags, tag) == negated {
			return false
		}
	}
	return true
}
