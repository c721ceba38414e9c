package scenario

import (
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"
	"github.com/google/go-cmp/cmp/cmpopts"
)

const allShapes = `@whole
Feature: The rule

  Background:
    Given topic "t" has 3 partitions

  @one
  Scenario: plain
    Given member "m" subscribes to "t"
    When the leader assigns the partitions
    Then member "m" owns partitions 0-2 of "t"

  Scenario Outline: row <n>
    Given <n> members "m-0" to "m-<last>" subscribe to "t"
    When the leader assigns the partitions
    Then every partition of "t" is owned by exactly one member

    @rows
    Examples:
      | n | last |
      | 2 | 1    |
      | 3 | 2    |

  Rule: in a rule

    Background:
      Given topic "u" has 1 partition

    @two @mistake:a @mistake:b @extra
    Example: ruled
      Given member "m" sends
        """
        00 00            version 0
        00 00 00 01      one topic
        00 01 75         "u"
        ff ff ff ff      null
        """
      When the leader reads the bytes and assigns the partitions
      Then member "m" owns partition 0 of "u"
`

// A row of an outline is a scenario with its own line. A Background applies to
// its Feature or its Rule, and tags are inherited.
func TestShapes(t *testing.T) {
	feature, diagnostics := parseText(allShapes)
	if diagnostics != nil {
		t.Fatal(diagnostics)
	}

	got := []string{fmt.Sprintf("%s:%d %s %v", feature.File, feature.Line, feature.Name, feature.Tags)}
	for _, s := range feature.Scenarios {
		req := s.Request
		got = append(got,
			fmt.Sprintf("%s:%d %s: %d members, %v", s.File, s.Line, s.Name, len(req.Members), req.Topics),
			fmt.Sprint(s.Tags, s.OwnTags))
	}

	want := []string{
		"x.feature:2 The rule [{@whole 1}]",
		"x.feature:8 plain: 1 members, [{t 3}]",
		"[@whole @one] [{@one 7}]",
		"x.feature:21 row 2: 2 members, [{t 3}]",
		"[@whole @rows] [{@rows 18}]",
		"x.feature:22 row 3: 3 members, [{t 3}]",
		"[@whole @rows] [{@rows 18}]",
		"x.feature:30 ruled: 1 members, [{t 3} {u 1}]",
		"[@whole @two @mistake:a @mistake:b @extra] [{@two 29} {@mistake:a 29} {@mistake:b 29} {@extra 29}]",
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Fatal(diff)
	}
}

// Line ends and a byte order mark make no difference.
func TestLineEnds(t *testing.T) {
	want, _ := parseText(allShapes)
	broken := steps("Given the bytes\n\"\"\"\n00 0g\n\"\"\"\n" + decodes)

	for _, end := range []string{"\n", "\r\n", "\r"} {
		got, diagnostics := parseText("\ufeff" + strings.ReplaceAll(allShapes, "\n", end))
		if diff := cmp.Diff(want, got, cmpopts.IgnoreUnexported(Scenario{})); diff != "" || diagnostics != nil {
			t.Errorf("%q: %v\n%s", end, diagnostics, diff)
		}
		if f := diagnosticsOf(strings.ReplaceAll(broken, "\n", end)); len(f) != 1 || f[0].Line != 5 {
			t.Errorf("%q: want one diagnostic in line 5, got %v", end, f)
		}
	}
}
