package course_test

import (
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
)

// Each rule gets one diagnostic, and is hidden once its author has followed the advice.
func TestRuleThatIsOnlyCalledHidden(t *testing.T) {
	const a, feature = "2-range/a.feature", "@points:1\nFeature: A\n"
	const rows = "\n| n |\n| 1 |\n| 2 |"

	for _, test := range []struct{ file, text, want string }{
		{a, "@hidden_test " + ruleA, ":1: the tag @hidden_test"},
		{a, "@examIsHidden " + feature + "Hint: Sort." + rangeScenario, ":1: the tag @examIsHidden"},
		{a, "@visibility:HIDDEN " + ruleA, ":1: the tag @visibility:HIDDEN"},
		{a, described("@hiddenTest", ""), ":3: the tag @hiddenTest"},
		{a, ruleA + "@hiddenRows\nExamples:" + rows, ":8: the tag @hiddenRows"},

		{"2-range/hidden/a.feature", ruleA, `:2: "hidden" in the path`},
		{"2-range/a_Hidden.feature", ruleA, `:2: "hidden" in the path`},
		{"7-hidden/a.feature", ruleA, `:2: "hidden" in the path`},

		{a, "@points:1\nFeature: Exam @hidden" + rangeScenario, ":2: @hidden in a title"},
		{a, feature + "# A comment.\n\nThis is @Hidden." + rangeScenario, ":5: @hidden in a title"},
		{a, feature + "Rule: Exam @hidden" + rangeScenario, ":3: @hidden in a title"},
		{a, feature + "Background: @hidden" + rangeScenario, ":3: @hidden in a title"},
		{a, strings.Replace(ruleA, "alone", "alone @hidden", 1), ":3: @hidden in a title"},
		{a, described("", "Tags: @hidden"), ":5: @hidden in a title"},
		{a, ruleA + "Examples: @hidden" + rows, ":8: @hidden in a title"},
	} {
		_, err := load(t, files{test.file: test.text})
		if err == nil || !strings.Contains(err.Error(), test.file+test.want) || strings.Count(err.Error(), "->") != 1 {
			t.Errorf("got %v, want only %s", err, test.want)
		}
		if c := mustLoad(t, files{test.file: "@hidden\n" + test.text}); !c.Levels[0].Rules[0].Hidden {
			t.Errorf("%s: the rule is public", test.want)
		}
	}
}

func TestIsMeantHidden(t *testing.T) {
	const invalid = "\nScenario: Unfinished\nGiven a miracle\n| a table without its end"

	for text, want := range map[string]bool{
		"@hidden " + ruleA:                              true,
		"\ufeff@slow@Hiden\r" + ruleA:                   true,
		"\xff\xfe@\x00h\x00i\x00d\x00d\x00e\x00n\x00":   true,
		"@hidden_test " + ruleA:                         true,
		described("@hidden", ""):                        true,
		described("@instructors-only", ""):              true,
		described("", "This is @hidden."):               true,
		ruleA + "@hidden\nExamples:\n| n |\n| 1 |":      true,
		"Feature: A\n@slow@secret" + invalid:            true,
		"No Gherkin\n@hidden\nFeature: A":               true,
		ruleA:                                           false,
		described("@wip", "A hidden trap."):             false,
		"# No longer @hidden.\n" + ruleA:                false,
		"@slow\n  # Not @hidden.\nFeature: A" + invalid: false,
	} {
		if got := course.IsMeantHidden("starter/a.feature", []byte(text)); got != want {
			t.Errorf("got %v for:\n%s", got, text)
		}
	}
	if !course.IsMeantHidden("starter/hidden/a.feature", []byte(ruleA)) {
		t.Error("the path does not count")
	}
}

func TestPublicRuleMaySayHidden(t *testing.T) {
	features := files{
		"2-range/level.md":  "# Hidden traps",
		"2-range/a.feature": "# No longer @hidden.\n" + strings.Replace(ruleA, "Ann alone", "A hidden trap", 1),
	}.Write(t, filepath.Join(t.TempDir(), "hidden"))

	c, err := course.Load(course.Sources{Features: features}, mistake.IDs())
	if err != nil || c.Levels[0].Rules[0].Hidden {
		t.Errorf("the rule is not public: %v", err)
	}
}
