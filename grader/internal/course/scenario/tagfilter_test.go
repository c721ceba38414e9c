package scenario

import (
	"strings"
	"testing"
)

var tagged = []Scenario{{}, {Tags: []string{"@a"}}, {Tags: []string{"@a", "@b"}}}

func TestTags(t *testing.T) {
	for _, c := range []struct{ filter, matches string }{
		{"", "yes yes yes"},
		{"  ", "yes yes yes"},
		{"@a", "no yes yes"},
		{" @b ", "no no yes"},
		{"~@a", "yes no no"},
		{"@a && @b", "no no yes"},
		{"@a&&~@b", "no yes no"},
		{"@b,~@a", "yes no yes"},
		{"@b , ~@a && ~@b", "yes no yes"},
		{"@c", "no no no"},
		{"@mistake:pooled-topics", "no no no"},
	} {
		match, err := ParseTagFilter(c.filter)
		if err != nil {
			t.Errorf("%q: %v", c.filter, err)
			continue
		}
		var got []string
		for _, s := range tagged {
			got = append(got, map[bool]string{true: "yes", false: "no"}[match(s)])
		}
		if strings.Join(got, " ") != c.matches {
			t.Errorf("%q: want %s, got %v", c.filter, c.matches, got)
		}
	}
}

// A filter that is not valid must not match everything, or nothing. "@a@b" is
// not valid because Gherkin reads it as two tags.
func TestInvalidTagFilters(t *testing.T) {
	for _, filter := range []string{
		"not @slow", "@a or @b", "@a and @b", "@a @b", "@a,,@b", "@a,", ",", "a", "@", "~", "~a", "~~@a", "!@a",
		"@a &&", "&& @a", "@a && b", "(@a)", "@a@b", "@a|@b", "@a&@b", "@a;@b",
	} {
		match, err := ParseTagFilter(filter)
		if err == nil || match != nil {
			t.Errorf("%q: want an error", filter)
			continue
		}
		if !strings.Contains(err.Error(), "~@a for not") {
			t.Errorf("%q: the error has no example: %v", filter, err)
		}
	}
}
