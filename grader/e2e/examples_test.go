package grading

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// Each question leads to an example that catches the mistake it is about. The
// examples in the file are what students answer, one after the other.
func TestQuestionsLeadToExamples(t *testing.T) {
	text, err := os.ReadFile("testdata/examples.feature")
	if err != nil {
		t.Fatal(err)
	}
	scenarios := strings.SplitAfter(string(text), "\n\n")
	asked := map[string]bool{}
	for n := 2; n <= len(scenarios); n++ {
		suite, faults := ReadExamples("mine.feature", []byte(strings.Join(scenarios[:n], "")))
		if len(faults) > 0 {
			t.Fatal(faults)
		}
		e := testCourse().ReviewExamples("mine.feature", suite)
		if len(e.Wrong) > 0 || asked[e.Question] {
			t.Errorf("after %s:\nwrong: %v, asked again: %s", scenarios[n-1], e.Wrong, e.Question)
		}
		asked[e.Question] = true
	}
	if !asked[""] {
		t.Error("the examples do not answer every question")
	}
	for _, next := range nextExamples {
		if _, ok := mistake.ByID(next.id); !ok {
			t.Errorf("there is no mistake %s", next.id)
		}
	}
}

// A student's examples do not count, so the program passes with a fault in them.
func TestFaultyExamplesDoNotCount(t *testing.T) {
	dir := gradertest.Solution(t)
	gradertest.WriteFile(t, filepath.Join(dir, student.ExamplesFile), "Feature: Mine\n  Scenaro: One\n")
	r, err := Grade(t.Context(), dir, testCourse(), testSettings(t))
	if err != nil || r.Verdict != report.Pass || len(r.Examples) != 1 || r.Examples[0].Line != 2 {
		t.Errorf("error %v, report %+v", err, r)
	}
}

func TestAskExamples(t *testing.T) {
	const scenarios = `Feature: Mine
  Scenario: Right
    Given topic "a" has 2 partitions
    And member "c1" subscribes to "a"
    And member "c2" subscribes to "a"
    When the leader assigns the partitions
    Then member "c1" owns partition 0 of "a"
  Scenario: Wrong
    Given the bytes "00 00 00 00 00 00 ff ff ff ff"
    When the subscription is decoded
    Then the user data is empty
`
	type result struct {
		line   int
		status string
	}
	descending := []string{gradertest.ByID, gradertest.Descending}
	outside := filepath.Join(t.TempDir(), "outside")
	gradertest.WriteFile(t, outside, scenarios)
	for _, c := range []struct {
		name, text string
		changes    []string
		want       []result
	}{
		{"right program", scenarios, nil, []result{{2, report.Passed}, {8, report.NotTried}}},
		{"wrong program", scenarios, descending, []result{{2, report.Failed}, {8, report.NotTried}}},
		{"no such step", scenarios + "    And so on\n", nil, []result{{12, report.NotTried}}},
		{"not a feature file", "\xff\x00", nil, []result{{1, report.NotTried}}},
		{"too long", scenarios + strings.Repeat("# and so on\n", 2000), nil, []result{{1, report.NotTried}}},
		{"a link", "", nil, nil},
	} {
		dir := gradertest.Solution(t, c.changes...)
		file := filepath.Join(dir, student.ExamplesFile)
		if c.text == "" {
			if err := os.Symlink(outside, file); err != nil {
				t.Fatal(err)
			}
		} else {
			gradertest.WriteFile(t, file, c.text)
		}
		limits := testSettings(t).Limits
		program, err := student.Build(t.Context(), dir, limits)
		if err != nil {
			t.Fatal(err)
		}
		defer program.Close()
		var got []result
		for _, e := range askExamples(t.Context(), dir, program, limits) {
			got = append(got, result{e.Line, e.Status})
		}
		if !slices.Equal(got, c.want) {
			t.Errorf("%s: got %v, want %v", c.name, got, c.want)
		}
	}
}
