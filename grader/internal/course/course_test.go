package course_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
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
	ruleA      = "Feature: A" + rangeScenario
	ruleB      = "Feature: B" + rangeScenario
	bonusRule  = "Feature: C\n@bonus" + rangeScenario
	stickyRule = "Feature: S" + stickyScenario
)

type files map[string]string

// load loads a course that has only these files.
func load(t *testing.T, features files) (*course.Course, error) {
	t.Helper()
	dir := t.TempDir()
	for name, text := range features {
		file := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return course.Load(course.Sources{Features: dir}, mistake.Mutants())
}

func mustLoad(t *testing.T, features files) *course.Course {
	t.Helper()
	c, err := load(t, features)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// rubric returns the points of each rule, by its first letter; G is the generated questions.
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
		"equal shares, in the order of the numbers": {
			files: files{"2-range/10-a.feature": ruleA, "2-range/9-b.feature": ruleB},
			want:  "range: B=13.34 A=13.33 G=13.33",
		},
		"a tag changes only its rule": {
			files: files{"2-range/a.feature": "@points:7.5 @week-3 @by:ann\n" + ruleA},
			want:  "range: A=7.5 G=20",
		},
		"points of a level": {
			files: files{"6-sticky/s.feature": "@level-points:30\n" + stickyRule},
			want:  "sticky: S=15 G=15",
		},
		"a renamed level keeps its points": {
			files: files{"2-ranges/week/a.feature": ruleA},
			want:  "ranges: A=20 G=20",
		},
		"a renamed strategy can count": {
			files: files{"6-few-moves/s.feature": "@points:30\n" + stickyRule},
			want:  "few-moves: S=30 G=30",
		},
		"a bonus has no share": {
			files: files{"2-range/a.feature": ruleA, "2-range/c.feature": bonusRule},
			want:  "range: A=20 C=0 G=20",
		},
		"a bonus can count": {
			files: files{"4-kafka-order/c.feature": "@points:10\n" + bonusRule},
			want:  "kafka-order: C=10",
		},
		"a new level can mix ops": {
			files: files{"2-range/a.feature": ruleA, "1-exam/b.feature": "@points:5\n" + ruleB + stickyScenario},
			want:  "exam: B=5 range: A=20 G=20",
		},
	} {
		t.Run(name, func(t *testing.T) {
			c := mustLoad(t, test.files)
			if diff := cmp.Diff(test.want, rubric(c)); diff != "" {
				t.Error(diff)
			}

			for _, level := range c.Levels {
				for _, rule := range level.Rules {
					if counts := rule.Checks[0].Counts; counts != (rule.Points > 0) {
						t.Errorf("%s is worth %v, but counts is %v", rule.Name, rule.Points, counts)
					}
				}
			}
		})
	}
}

func TestFaults(t *testing.T) {
	const b = "2-range/b.feature"
	for _, test := range []struct{ file, text, want string }{
		{file: b, text: "@points=30\n" + ruleB, want: "b.feature:1: @points=30 looks like a mistyped @points"},
		{file: b, text: "@point:30\n" + ruleB, want: "b.feature:1: @point:30 looks like"},
		{file: b, text: "@pts:3\n" + ruleB, want: "b.feature:1: @pts:3 has a number, but gives no points"},
		{file: b, text: "@Hiden\n" + ruleB, want: "b.feature:1: @Hiden looks like a mistyped @hidden"},
		{file: b, text: "@hidden-exam\n" + ruleB, want: "b.feature:1: @hidden-exam looks like a mistyped @hidden"},
		{file: b, text: "@points:-5\n" + ruleB, want: `b.feature:1: "-5" is not a number of points`},
		{file: b, text: "@points:1\n@points:2\n" + ruleB, want: "b.feature:2: there is already a tag @points"},
		{file: b, text: "Feature: B\n@points:5" + rangeScenario, want: "b.feature:2: @points is about a whole file"},
		{file: b, text: "Feature: B\n@hidden" + rangeScenario, want: "b.feature:2: @hidden is about a whole file"},
		{file: b, text: "@mistake:sloth\n" + ruleB, want: `b.feature:1: there is no mistake "sloth"`},
		{file: b, text: stickyRule, want: `b.feature:2: this scenario asks for "sticky"`},
		{file: b, text: ruleA, want: `b.feature:1: the name "A" does not tell this rule from the others`},
		{file: b, text: "@level-points:0\n" + ruleB, want: "no scenario here is worth any points"},
		{file: "top.feature", text: ruleB, want: "top.feature:1: this file is in no level"},
		{file: "2-range/b.feature.txt", text: ruleB, want: "its name does not end in .feature"},
		{file: "3-range/b.feature", text: ruleB, want: "there is already a level called range"},
	} {
		_, err := load(t, files{"2-range/a.feature": ruleA, test.file: test.text})
		if err == nil || !strings.Contains(err.Error(), test.want) {
			t.Errorf("got %v, want %s", err, test.want)
		}
	}
}

func TestSumFollowsOnlyWhatCounts(t *testing.T) {
	sum := func(text string) string { return mustLoad(t, files{"2-range/a.feature": text}).Sum }

	if sum(ruleA) != sum("# a comment\n"+strings.ReplaceAll(ruleA, "\n", "\r\n")) {
		t.Error("a comment or line ends change the sum")
	}
	if sum(ruleA) == sum("@points:3\n"+ruleA) || sum(ruleA) == sum(strings.ReplaceAll(ruleA, "ann", "al")) {
		t.Error("points or a scenario do not change the sum")
	}
}

func TestDemands(t *testing.T) {
	whole, err := course.Load(course.Sources{}, mistake.Mutants())
	if err != nil {
		t.Fatal(err)
	}
	q := group.Question{
		Op:      group.Assign,
		Topics:  []group.Topic{{Name: "a", Partitions: 2}},
		Members: []group.Member{{ID: "c2", Topics: []string{"a"}}, {ID: "c1", Topics: []string{"a"}}},
	}

	if !whole.Demands(q) {
		t.Error("the course does not demand that members are sorted")
	}
	if mustLoad(t, files{"2-range/a.feature": ruleA}).Demands(q) {
		t.Error("a course without a scenario about it demands that members are sorted")
	}
	q.Members[0].InstanceID = new("static")
	if whole.Demands(q) {
		t.Error("the course demands its bonus")
	}
}

// A tiny course demands few of the generated questions, or none.
func TestNoCheckIsFree(t *testing.T) {
	const badBytes = `Feature: D
  Scenario: Half a version
    Given the bytes "00"
    When the subscription is decoded
    Then the bytes are refused
`
	refusal := group.Answer{Refusal: "no"}
	nothing := group.Answer{Assignment: group.Assignment{}}

	for _, test := range []struct {
		file, text string
		answer     group.Answer
	}{
		{file: "1-read/d.feature", text: badBytes, answer: refusal},
		{file: "2-range/a.feature", text: ruleA, answer: refusal},
		{file: "2-range/a.feature", text: ruleA, answer: nothing},
		{file: "2-range/a.feature", text: "@hidden\n" + ruleA, answer: refusal},
	} {
		fails := func(p course.Probe) bool { return p.Judge(test.answer) != nil }
		for check := range mustLoad(t, files{test.file: test.text}).Checks() {
			if !slices.ContainsFunc(check.Unseen(), fails) {
				t.Errorf("%s: %q passes with %+v", test.file, check.Name, test.answer)
			}
		}
	}
}

func TestSelect(t *testing.T) {
	c := mustLoad(t, files{"2-range/a.feature": ruleA, "2-range/c.feature": bonusRule})
	for selection, want := range map[course.Selection]string{
		{Name: `2-range\a.feature:2`}: "range: A=20",
		{Name: "ANN"}:                 "range: A=20 C=0",
		{Tags: "@bonus"}:              "range: C=0",
	} {
		picked, err := c.Select(selection)
		if err != nil {
			t.Fatal(err)
		}
		if got := rubric(picked); got != want || !slices.Collect(picked.Checks())[0].Counts {
			t.Errorf("%+v picks %s; want %s, and the first check must count", selection, got, want)
		}
	}

	if c.Levels[0].Rules[1].Checks[0].Counts {
		t.Error("selecting has changed the course")
	}
	if _, err := c.Select(course.Selection{Name: "nobody"}); err == nil {
		t.Error("picking nothing is no error")
	}
}
