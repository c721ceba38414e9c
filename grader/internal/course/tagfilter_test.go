package course

import (
	"strconv"
	"strings"
	"testing"
)

var tagLists = [][]string{{}, {"@a"}, {"@a", "@b"}}

func TestTagFilters(t *testing.T) {
	for _, c := range []struct{ filter, matches string }{
		{filter: "", matches: "true true true"},
		{filter: "  ", matches: "true true true"},
		{filter: "@a", matches: "false true true"},
		{filter: " @b ", matches: "false false true"},
		{filter: "~@a", matches: "true false false"},
		{filter: "@a && @b", matches: "false false true"},
		{filter: "@a&&~@b", matches: "false true false"},
		{filter: "@b,~@a", matches: "true false true"},
		{filter: "@b , ~@a && ~@b", matches: "true false true"},
		{filter: "@c", matches: "false false false"},
		{filter: "@mistake:pooled-topics", matches: "false false false"},
	} {
		match, err := parseTagFilter(c.filter)
		if err != nil {
			t.Errorf("%q: %v", c.filter, err)
			continue
		}

		var got []string
		for _, tags := range tagLists {
			got = append(got, strconv.FormatBool(match(tags)))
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
		match, err := parseTagFilter(filter)
		if err == nil || match != nil {
			t.Errorf("%q: want an error", filter)
			continue
		}
		if !strings.Contains(err.Error(), "~@a for not") {
			t.Errorf("%q: the error has no example: %v", filter, err)
		}
	}
}
