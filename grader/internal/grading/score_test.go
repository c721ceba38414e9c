package grading

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"testing/fstest"

	"pgregory.net/rapid"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/report"
)

// randomCourse writes feature files with random tags, and loads them as the grader does.
func randomCourse(t *rapid.T, dir string) *course.Course {
	const given = "Given topic \"a\" has 1 partition\nAnd member \"m\" subscribes to \"a\"\n"
	const byRange = given + "When the leader assigns the partitions\nThen every member is in the answer\n"
	const sticky = given + "When the leader assigns the partitions with strategy \"sticky\"\n" +
		"Then the assignment keeps the rules\n"
	featureTags := rapid.SampledFrom([]string{
		"@points:0", "@points:1", "@points:7", "@points:5 @hidden",
	})

	files := fstest.MapFS{"1-first/1.feature": {Data: []byte("@points:1\nFeature: One\nScenario: One\n" + byRange)}}
	for _, level := range []struct{ folder, steps string }{
		{folder: "2-range", steps: byRange},
		{folder: "6-few-moves", steps: sticky},
		{folder: "8-exam", steps: byRange},
	} {
		for rule := range rapid.IntRange(1, 3).Draw(t, "rules") {
			text := fmt.Sprintf("%s\nFeature: %s %d\n", featureTags.Draw(t, "tag"), level.folder, rule)
			for test := range rapid.IntRange(1, 3).Draw(t, "tests") {
				text += fmt.Sprintf("Scenario: %d\n%s", test, level.steps)
			}
			files[fmt.Sprintf("%s/%d.feature", level.folder, rule)] = &fstest.MapFile{Data: []byte(text)}
		}
	}

	if err := errors.Join(os.RemoveAll(dir), os.CopyFS(dir, files)); err != nil {
		t.Fatal(err)
	}
	c, err := course.Load(course.Sources{Features: dir, Golden: dir}, nil)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// forRandomResults tests a property of random courses in which some tests have failed.
func forRandomResults(t *testing.T, property func(*rapid.T, *course.Course, []*levelResult)) {
	t.Parallel()
	dir := filepath.Join(t.TempDir(), "features")
	failures := rapid.SampledFrom([]string{report.Failed, report.Unanswered, report.NotRun})

	rapid.Check(t, func(t *rapid.T) {
		c := randomCourse(t, dir)
		results := newResults(c)
		for _, test := range allTests(results) {
			test.status = report.Passed
		}
		for _, test := range rapid.SliceOf(rapid.SampledFrom(allTests(results))).Draw(t, "failed") {
			test.status = failures.Draw(t, "status")
		}
		property(t, c, results)
	})
}

func allTests(results []*levelResult) []*testResult {
	var tests []*testResult
	for _, level := range results {
		for _, rule := range level.rules {
			tests = append(tests, rule.tests...)
		}
	}
	return tests
}

func TestPassIfAndOnlyIfFullPoints(t *testing.T) {
	forRandomResults(t, func(t *rapid.T, c *course.Course, results []*levelResult) {
		scorecard := score(results)
		if scorecard.Of != c.Points() || (scorecard.Verdict == report.Pass) != (scorecard.Points == c.Points()) {
			t.Fatalf("%s with %s in a course of %v", scorecard.Verdict, scorecard.PointsInWords(), c.Points())
		}
	})
}

func TestWrongAnswerNeverRaisesTheScore(t *testing.T) {
	forRandomResults(t, func(t *rapid.T, _ *course.Course, results []*levelResult) {
		for _, test := range allTests(results) {
			before := score(results)
			test.status = report.Failed
			after := score(results)
			if after.Points > before.Points || after.Verdict == report.Pass && before.Verdict != report.Pass {
				t.Fatalf("from %s with %v to %s with %v", before.Verdict, before.Points, after.Verdict, after.Points)
			}
		}
	})
}

func TestWorthlessLevelChangesNothing(t *testing.T) {
	forRandomResults(t, func(t *rapid.T, _ *course.Course, results []*levelResult) {
		with := score(results)
		without := score(slices.DeleteFunc(results, func(l *levelResult) bool { return l.Points() == 0 }))
		if with.Score != without.Score || with.Verdict != without.Verdict {
			t.Fatalf("%+v with it, %+v without", with, without)
		}
	})
}

func TestEveryFormatShowsTheSamePoints(t *testing.T) {
	forPeople := map[string]func(io.Writer, *report.Report) error{
		"terminal": func(w io.Writer, r *report.Report) error { return report.WriteTerminal(w, r, report.Style{}) },
		"summary":  func(w io.Writer, r *report.Report) error { return report.WriteSummary(w, r, "") },
		"quiet":    report.WriteQuiet,
		"html":     report.WriteHTML,
		"junit":    report.WriteJUnit,
		"note":     report.WriteNote,
	}
	disclosures := rapid.SampledFrom([]report.Disclosure{report.Full, report.Mistakes, report.Counts})

	forRandomResults(t, func(t *rapid.T, c *course.Course, results []*levelResult) {
		scorecard := score(results)
		a := &attempt{path: "ann", course: c, target: explain.Target{Start: inProcess{}.start}}
		r := a.report(results, help{}).Disclosed(disclosures.Draw(t, "disclosure"))
		written := func(write func(io.Writer, *report.Report) error) []byte {
			var out bytes.Buffer
			if err := write(&out, r); err != nil {
				t.Fatal(err)
			}
			return out.Bytes()
		}

		want := regexp.MustCompile(fmt.Sprintf(`[^\d.]%v of %v points`, scorecard.Points, c.Points()))
		for name, write := range forPeople {
			if !want.Match(written(write)) {
				t.Errorf("%s does not show %s", name, scorecard.PointsInWords())
			}
		}

		var read struct{ Points, Score float64 }
		err := errors.Join(
			json.Unmarshal(written(report.WriteJSON), &read),
			json.Unmarshal(written(report.WriteGradescope), &read))
		if err != nil || read.Points != float64(scorecard.Points) || read.Score != read.Points {
			t.Errorf("JSON has %v and Gradescope %v, not %v (%v)", read.Points, read.Score, scorecard.Points, err)
		}
	})
}

// A rule, hidden or not, earns its points and is shown as passed only if each of its tests passes.
func TestRuleEarnsAllOrNothing(t *testing.T) {
	statuses := map[rune]string{'p': report.Passed, 'f': report.Failed, 'u': report.Unanswered, 'n': report.NotRun}
	isPassed := func(test report.TestResult) bool { return test.Status == report.Passed }

	for tests, want := range map[string]int{"ppp": 10, "fpp": 0, "pfp": 0, "ppf": 0, "pun": 0, "ppn": 0, "nnn": 0} {
		for _, hidden := range []bool{false, true} {
			result := newRuleResult(&course.Rule{Points: 10, Hidden: hidden, Tests: []*course.Test{{}, {}, {}}})
			for i, letter := range tests {
				result.tests[i].status = statuses[letter]
			}

			got, shown := result.score(), result.reportTests(help{})
			if got.Points != want || got.IsFull() != (want > 0) {
				t.Errorf("%s, hidden: %v: got %+v, want %d points", tests, hidden, got, want)
			}
			if total, passed := len(shown), countFunc(shown, isPassed); total != got.Total || passed != got.Passed {
				t.Errorf("%s, hidden: %v: %d of %d are shown as passed, with %+v", tests, hidden, passed, total, got)
			}
		}
	}
}

func countFunc[T any](all []T, counts func(T) bool) int {
	n := 0
	for _, v := range all {
		if counts(v) {
			n++
		}
	}
	return n
}
