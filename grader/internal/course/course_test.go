package course_test

import (
	"errors"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/course"
	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
)

const rangeScenario = `
  Scenario: Ann alone
    Given topic "a" has 1 partition
    And member "ann" subscribes to "a"
    When the leader assigns the partitions
    Then member "ann" owns partition 0 of "a"
`

const stickyScenario = `
  Scenario: Bob alone
    Given topic "a" has 1 partition
    And member "bob" subscribes to "a"
    When the leader assigns the partitions with strategy "sticky"
    Then the assignment keeps the rules
`

const (
	ruleA        = "@points:6\nFeature: A" + rangeScenario
	ruleB        = "Feature: B" + rangeScenario // without points
	optionalRule = "@points:0 @extra\nFeature: C" + rangeScenario
	stickyRule   = "Feature: S" + stickyScenario
)

// many returns a rule with one scenario that has many requests.
func many(given, when string) string {
	const format = "@points:3\nFeature: M\nScenario: Many\nGiven %s\nWhen %s\nThen every answer is correct\n"
	return fmt.Sprintf(format, given, when)
}

const decoded, assigned = "the subscription is decoded", "the leader assigns the partitions"

type files = gradertest.Tree

// load loads a course that has only these files.
func load(t *testing.T, features files) (*course.Course, error) {
	t.Helper()
	sources := course.Sources{
		Features:    features.Write(t, t.TempDir()),
		Golden:      filepath.Join(gradertest.Course(), "golden"),
		AsHandedOut: true,
	}
	return course.Load(sources, mistake.IDs())
}

func mustLoad(t *testing.T, features files) *course.Course {
	t.Helper()
	c, err := load(t, features)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// rubric returns the points of each rule, by its first letter.
func rubric(c *course.Course) string {
	var words []string
	for _, level := range c.Levels {
		words = append(words, level.ID+":")
		for _, rule := range level.Rules {
			words = append(words, fmt.Sprint(rule.Name[:1], "=", rule.Points))
		}
	}
	return strings.Join(words, " ")
}

func TestRubric(t *testing.T) {
	for name, test := range map[string]struct {
		files files
		want  string
	}{
		"in the order of the numbers": {
			files: files{"2-range/10-a.feature": ruleA, "2-range/9-b.feature": "@points:1 @week-3 @by:ann\n" + ruleB},
			want:  "range: B=1 A=6",
		},
		"the name of a folder means nothing": {
			files: files{"0-range/s.feature": "@points:0\n" + stickyRule, "2-assign/week/a.feature": ruleA},
			want:  "range: S=0 assign: A=6",
		},
		"an optional level can count": {
			files: files{"4-static/c.feature": strings.Replace(optionalRule, ":0", ":10", 1)},
			want:  "static: C=10",
		},
		"a level can mix ops, and reuse a name": {
			files: files{"2-range/a.feature": ruleA, "1-exam/a.feature": ruleA + stickyScenario},
			want:  "exam: A=6 range: A=6",
		},
		"a folder without rules is no level": {
			files: files{"1-later/level.md": "# Later", "2-range/a.feature": ruleA},
			want:  "range: A=6",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := mustLoad(t, test.files)
			if diff := cmp.Diff(test.want, rubric(c)); diff != "" {
				t.Error(diff)
			}

			for rule := range c.Tests() {
				if rule.Counts != (rule.Points > 0) {
					t.Errorf("%+v", rule)
				}
			}
		})
	}
}

func TestFilesAreSortedByTheirNumbers(t *testing.T) {
	want := []string{"2-a", "2.5-a", "2b-a", "3_1", "4", "09-a", "10-a", "a"}
	all := files{}
	for _, name := range want {
		all["1-a/"+name+".feature"] = "@points:1\nFeature: " + name + rangeScenario
	}

	var got []string
	for _, rule := range mustLoad(t, all).Levels[0].Rules {
		got = append(got, rule.Name)
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestTitleAndLesson(t *testing.T) {
	c := mustLoad(t, files{
		"1-a/level.md": "# The first\r\n\r\nRead: [this](../../starter/README.md#one)\r\n", "1-a/a.feature": ruleA,
		"2-b/level.md": "# The second\n[Slides](https://example.edu/2.pdf)", "2-b/a.feature": ruleA,
		"3-range/a.feature": ruleA,
	})

	var got []string
	for _, level := range c.Levels {
		got = append(got, level.Title, level.Lesson)
	}
	want := []string{"The first", "starter/README.md#one", "The second", "https://example.edu/2.pdf", "range", ""}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Error(diff)
	}
}

func TestRuleHasItsOwnLessonOrItsLevels(t *testing.T) {
	const steps = "\nScenario: S\nGiven the bytes \"\"\nWhen the subscription is decoded\nThen the bytes are refused\n"
	c := mustLoad(t, files{
		"1-a/level.md":  "# A\n[this](../../starter/README.md#level)",
		"1-a/a.feature": "@points:1\nFeature: A\n  Do\r\n  Read: starter/README.md#own\r\n  this.\n" + steps,
		"1-a/b.feature": "@points:1\nFeature: B\n" + steps,
	})

	var got []string
	for _, rule := range c.Levels[0].Rules {
		got = append(got, rule.Description, rule.Lesson)
	}
	if diff := cmp.Diff([]string{"Do this.", "starter/README.md#own", "", "starter/README.md#level"}, got); diff != "" {
		t.Error(diff)
	}
}

func TestHintOfPublicRuleBecomesItsDescription(t *testing.T) {
	const rule = "@points:1\nFeature: B\n  Assign one topic.\n  Hint: Begin with\n  one member." + rangeScenario

	_, err := load(t, files{"1-a/b.feature": rule})
	if err == nil || !strings.Contains(err.Error(), `delete the word "Hint:"`) {
		t.Errorf("got %v", err)
	}

	c := mustLoad(t, files{"1-a/b.feature": strings.Replace(rule, "Hint:", "", 1)})
	if got := c.Levels[0].Rules[0].Description; got != "Assign one topic. Begin with one member." {
		t.Errorf("got the description %q", got)
	}
}

// described returns a rule with one scenario that has these tags and this description.
func described(tags, description string) string {
	return "@points:1\nFeature: B\n" + tags + strings.Replace(rangeScenario, "alone\n", "alone\n"+description+"\n", 1)
}

func TestDiagnostics(t *testing.T) {
	const wrongAnswer = `But with the mistake member "ann" owns nothing`
	const b, one = "2-range/b.feature", "@points:1 "
	for _, test := range []struct{ file, text, want string }{
		{file: b, text: ruleB, want: "b.feature:1: this rule does not say what it is worth"},
		{file: b, text: "@points=30\n" + ruleB, want: "b.feature:1: there is no tag @points=30; it looks like @points"},
		{file: b, text: "@point:30\n" + ruleB, want: "b.feature:1: there is no tag @point:30"},
		{file: b, text: "@level-points:30\n" + ruleB, want: "b.feature:1: there is no tag @level-points:30"},
		{file: b, text: "@pts:3\n" + ruleB, want: "b.feature:1: @pts:3 has a number, but gives no points"},
		{file: b, text: one + "@Hiden\n" + ruleB, want: "b.feature:1: there is no tag @Hiden; it looks like @hidden"},
		{file: b, text: one + "@hidden-exam\n" + ruleB, want: "there is no tag @hidden-exam; it looks like @hidden"},
		{file: b, text: "@points:-5\n" + ruleB, want: `b.feature:1: "-5" is not a number of points`},
		{file: b, text: "@points:7.5\n" + ruleB, want: `b.feature:1: "7.5" is not a number of points`},
		{file: b, text: "@points:1\n@points:2\n" + ruleB, want: "b.feature:2: there is already a tag for the points"},
		{file: b, text: "Feature: B\n@points:5" + rangeScenario, want: "b.feature:2: @points is about a whole file"},
		{file: b, text: "Feature: B\n@hidden" + rangeScenario, want: "b.feature:2: @hidden is about a whole file"},
		{file: b, text: one + "@mistake:sloth\n" + ruleB, want: `b.feature:1: there is no mistake "sloth"`},
		{file: b, text: one + "\nFeature: B\nMistake: You nap" + rangeScenario, want: "belongs to a scenario"},
		{file: b, text: described("", "Mistake: You nap"), want: ":4: this mistake needs an id"},
		{file: b, text: described("", "") + wrongAnswer, want: "this mistake needs an id"},
		{file: b, text: described("@mistake:nap", "Mistake: You nap"), want: "does not state its wrong answer"},
		{file: b, text: described("@mistake:nap", "") + wrongAnswer, want: `there is no mistake "nap"`},
		{file: b, text: described("@mistake:crash @mistake:no-answer", "Hint: Wake up"), want: "several @mistake tags"},
		{file: b, text: "@hidden " + described("@mistake:crash", "") + wrongAnswer, want: "cannot name a mistake"},
		{
			file: b, text: described("@mistake:crash", "") + "But with the mistake every member is in the answer",
			want: ":10: a correct program can give this answer",
		},
		{file: b, text: one + "\nFeature: B\nHint: Wake up" + rangeScenario, want: "only a hidden rule has a hint"},
		{file: b, text: ruleA, want: `b.feature:2: the name "A" does not tell this rule from the others`},
		{file: "2-range/a.feature", text: optionalRule, want: "no rule here is worth any points"},
		{file: "top.feature", text: ruleB, want: "top.feature:1: this file is in no level"},
		{file: "2-range/b.feature.txt", text: ruleB, want: "its name does not end in .feature"},
		{file: "3-range/b.feature", text: ruleA, want: "there is already a level called range"},
		{file: "2-range/level.md", text: "Range", want: "level.md:1: this file gives its level no title"},
		{file: "2-range/level.md", text: "# Range\n[notes](notes.md)", want: "which students do not get"},
		{file: "2-range/level.md", text: "# Exam\n\n@hidden", want: "level.md:3: @hidden does not hide a level"},

		{file: b, text: many("0 random requests", decoded), want: "b.feature:4: 0 is not a number of requests"},
		{file: b, text: many(`each subscription in "golden/x*.bin"`, decoded), want: "no subscription that matches"},
		{file: b, text: many(`each subscription in "../*.bin"`, decoded), want: "is not a pattern for .bin files"},
		{file: b, text: many(`each subscription in "golden/*.bin"`, assigned), want: "no requests of the kind"},
		{file: b, text: many("requests in which the weight is around 32", decoded), want: "the number of members"},
		{file: b, text: many("requests in which the version is around 40000", decoded), want: "from 4 to 32767"},
		{file: b, text: many("1 random request\nAnd the bytes \"00\"", decoded), want: "and also describes one"},
		{file: b, text: many("1 random request\nAnd 2 random requests", decoded), want: "already has a step"},
		{file: b, text: many(`the bytes "00"`, decoded), want: "this step is for scenarios with many requests"},
		{file: b, text: many("1 random request", decoded) + "And the version is 1", want: "there are many requests"},
	} {
		all := files{"2-range/a.feature": ruleA}
		all[test.file] = test.text
		if _, err := load(t, all); err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("got %v, want %s", err, test.want)
		}
	}
}

func TestInstructorScalesTheTests(t *testing.T) {
	for _, test := range []struct {
		given           string
		tests, requests int // of the rule, and of its first test
	}{
		{given: "7 random requests", tests: 1, requests: 7},
		{given: "requests in which the version is around 10, 2000", tests: 1, requests: 6},
		{given: `each subscription in "golden/sub-javaser-*.bin"`, tests: 2, requests: 2},
	} {
		rule := mustLoad(t, files{"1-read/m.feature": many(test.given, decoded)}).Levels[0].Rules[0]
		if n := len(rule.Tests[0].Requests()); len(rule.Tests) != test.tests || n != test.requests {
			t.Errorf("%s: %d tests, %d requests", test.given, len(rule.Tests), n)
		}
	}
}

// The seed decides the random tests and the renamed copies, and nothing else does.
func TestSeedChangesTheRequests(t *testing.T) {
	dir := files{"1-a/1.feature": ruleA, "1-a/2.feature": many("5 random requests", assigned)}.Write(t, t.TempDir())
	lastRequests := func(seed uint64) (requests []group.Request) {
		c, err := course.Load(course.Sources{Features: dir, Seed: seed}, mistake.IDs())
		if err != nil {
			t.Fatal(err)
		}
		for _, test := range c.Tests() {
			all := test.Requests()
			requests = append(requests, all[len(all)-1].Request)
		}
		return requests
	}

	first, again, other := lastRequests(1), lastRequests(1), lastRequests(2)
	for i, kind := range []string{"renamed copy", "random test"} {
		if !cmp.Equal(first[i], again[i]) {
			t.Errorf("one seed gives two different requests for the %s", kind)
		}
		if cmp.Equal(first[i], other[i]) {
			t.Errorf("two seeds give the same request for the %s", kind)
		}
	}
}

// A student sees requests of the public rule, so the hidden one must get others, even with the same names.
func TestHiddenRuleHasItsOwnRandomRequests(t *testing.T) {
	random := many("5 random requests", assigned)
	c := mustLoad(t, files{"1-a/1.feature": random, "2-exam/1.feature": "@hidden " + random})

	last := func(level *course.Level) group.Request {
		all := level.Rules[0].Tests[0].Requests()
		return all[len(all)-1].Request
	}
	if cmp.Equal(last(c.Levels[0]), last(c.Levels[1])) {
		t.Error("both rules send the same request")
	}
}

func TestSumFollowsOnlyWhatCounts(t *testing.T) {
	sum := func(text string) string { return mustLoad(t, files{"2-range/a.feature": text}).Sum }

	if sum(ruleA) != sum("# a comment\n"+strings.ReplaceAll(ruleA, "\n", "\r\n")) {
		t.Error("a comment or line ends change the sum")
	}
	otherPoints, otherName := strings.Replace(ruleA, ":6", ":3", 1), strings.ReplaceAll(ruleA, "ann", "al")
	if sum(ruleA) == sum(otherPoints) || sum(ruleA) == sum(otherName) {
		t.Error("points or a scenario do not change the sum")
	}
	if sum(many("7 random requests", decoded)) == sum(many("8 random requests", decoded)) {
		t.Error("the random tests do not change the sum")
	}
}

func TestRefusingEverythingPassesNoTest(t *testing.T) {
	const badBytes = `@points:1
Feature: D
  Scenario: Half a version
    Given the bytes "00"
    When the subscription is decoded
    Then the bytes are refused
`
	fails := func(r course.Request) bool { return r.Judge(group.Answer{Refusal: "no"}) != nil }
	for _, test := range mustLoad(t, files{"1-read/d.feature": badBytes}).Tests() {
		if !slices.ContainsFunc(test.Requests(), fails) {
			t.Errorf("%q passes", test.Name)
		}
	}
}

func TestSelect(t *testing.T) {
	fixtures := many(`each subscription in "golden/*.bin"`, decoded)
	c := mustLoad(t, files{
		"2-range/a.feature": ruleA, "2-range/c.feature": optionalRule, "2-range/m.feature": fixtures,
	})
	for asked, want := range map[string]string{
		`2-range\a.feature:3`: "range: A=6",
		"ANN":                 "range: A=6 C=0",
		"Many":                "range: M=3",
		"m.feature":           "range: M=3",
		"m.feature a.feature": "range: A=6 M=3",
		"@extra":              "range: C=0",
	} {
		selection := course.Selection{Names: strings.Fields(asked)}
		if asked[0] == '@' {
			selection = course.Selection{Tags: asked}
		}
		picked, err := c.Select(selection)
		if err != nil {
			t.Fatal(err)
		}
		if got := rubric(picked); got != want || !picked.Levels[0].Rules[0].Counts {
			t.Errorf("%+v picks %s; want %s, and the first rule must count", selection, got, want)
		}
	}

	if c.Levels[0].Rules[1].Counts {
		t.Error("selecting has changed the course")
	}
	if _, err := c.Select(course.Selection{Names: []string{"Many", "nobody"}}); err == nil {
		t.Error("picking nothing is no error")
	}
}

func TestExactNameWinsOverAPart(t *testing.T) {
	other := strings.Replace(ruleA, "Feature: A", "Feature: B and A", 1)
	c := mustLoad(t, files{"2-range/a.feature": ruleA, "2-range/b.feature": other})

	for asked, want := range map[string]string{
		"a": "range: A=6", "1.2": "range: B=6", "b and": "range: B=6",
	} {
		picked, err := c.Select(course.Selection{Names: []string{asked}})
		if err != nil || rubric(picked) != want {
			t.Errorf("%q picks %s (%v), want %s", asked, rubric(picked), err, want)
		}
	}
}

func TestSelectAnOutlineOrOneRow(t *testing.T) {
	outline := strings.Replace(ruleA, "Scenario:", "Scenario Outline:", 1) + "Examples:\n| n |\n| 1 |\n| 2 |\n"
	c := mustLoad(t, files{"2-range/a.feature": outline})

	for place, want := range map[string]int{"a.feature:3": 2, "a.feature:11": 1} {
		picked, err := c.Select(course.Selection{Names: []string{place}})
		if err != nil || len(picked.Levels[0].Rules[0].Tests) != want {
			t.Errorf("%s does not pick %d tests (%v)", place, want, err)
		}
	}
}

func TestHiddenFixtureStaysHidden(t *testing.T) {
	const description = `{"subscription": {"version": %d, "topics": [], "userData": null}}`
	fixtures := files{}
	for name, version := range map[string]byte{"a": 0, "exam": 1, "hidden/b": 2, "copies/a": 0} {
		fixtures[name+".bin"] = string([]byte{0, version, 0, 0, 0, 0, 0xff, 0xff, 0xff, 0xff})
		fixtures[name+".golden"] = fmt.Sprintf(description, version)
	}
	golden := fixtures.Write(t, t.TempDir())

	for pattern, isRefused := range map[string]bool{
		"golden/exam*.bin": true, "golden/copies/*.bin": true, "golden/hidden/*.bin": false,
	} {
		features := files{
			"1-read/public.feature": many(`each subscription in "golden/*.bin"`, decoded),
			"2-exam/secret.feature": "@hidden " + many(fmt.Sprintf("each subscription in %q", pattern), decoded),
		}.Write(t, t.TempDir())

		_, err := course.Load(course.Sources{Features: features, Golden: golden, AsHandedOut: true}, mistake.IDs())
		const says = ".bin: the hidden rule features/2-exam/secret.feature uses these bytes"
		if (err != nil) != isRefused || isRefused && !strings.Contains(err.Error(), says) {
			t.Errorf("%s: got %v", pattern, err)
		}
	}
}

func TestUnusedFixtures(t *testing.T) {
	each := func(pattern string) string { return many(fmt.Sprintf("each subscription in %q", pattern), decoded) }
	all := files{"features/2-range/a.feature": ruleA}
	for _, name := range []string{"golden/a", "golden/x/b", "golden/x/y/c"} {
		all[name+".bin"] = "\x00\x00\x00\x00\x00\x00\xff\xff\xff\xff"
		all[name+".golden"] = `{"subscription": {"version": 0, "topics": [], "userData": null}}`
	}

	for _, test := range []struct{ rule, want string }{
		{ruleA, "golden/a.bin golden/x/b.bin golden/x/y/c.bin"},
		{each("golden/*.bin"), "golden/x/b.bin golden/x/y/c.bin"},
		{"@hidden " + each("golden/*/*.bin"), "golden/a.bin golden/x/y/c.bin"},
	} {
		all["features/1-read/m.feature"] = test.rule
		from := course.Sources{Features: filepath.Join(all.Write(t, t.TempDir()), "features")}
		c, err := course.Load(from, mistake.IDs())
		if err != nil {
			t.Fatal(err)
		}
		if got := strings.Join(c.UnusedFixtures(from), " "); got != test.want {
			t.Errorf("got %s, want %s", got, test.want)
		}
	}
}

// The files are parsed at once, and the long first one ends last.
func TestDiagnosticsKeepTheOrderOfTheFiles(t *testing.T) {
	const unknownStep = "\n  Scenario: Wrong\n    Given a miracle\n"

	features := files{"1-a/1.feature": ruleA + strings.Repeat(rangeScenario, 50) + unknownStep}
	want := []string{"features/1-a/1.feature"}
	for i := 2; i <= 12; i++ {
		name := fmt.Sprintf("1-a/%d.feature", i)
		features[name] = ruleA + unknownStep
		want = append(want, "features/"+name)
	}

	_, err := load(t, features)
	invalid, ok := errors.AsType[*scenario.InvalidFiles](err)
	if !ok {
		t.Fatalf("got %v", err)
	}
	var got []string
	for _, d := range invalid.Diagnostics {
		got = append(got, d.File)
	}
	if diff := cmp.Diff(want, slices.Compact(got)); diff != "" {
		t.Error(diff)
	}
}
