package command

import (
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/cli"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/report"
)

// TestBrokenFeature checks that an error in a feature file is reported with its
// place and advice, and that nothing looks like a result.
func TestBrokenFeature(t *testing.T) {
	features := t.TempDir()
	gradertest.WriteFile(t, filepath.Join(features, "mine.feature"), "Feature: Mine\n  Scenario: One\n    Given a step that nobody knows\n")
	for _, args := range [][]string{{"grade", "--features", features, "../../../solution"}, {"check", "--features", features}} {
		code, out, errs := call(args...)
		if code != cli.ExitError || !strings.Contains(errs, "mine.feature:3") || !strings.Contains(errs, "-> ") || passes.MatchString(out) {
			t.Errorf("%s: exit %d\n%s\n%s", args[0], code, out, errs)
		}
	}
}

// TestBrokenFixture damages a fixture in every way.
func TestBrokenFixture(t *testing.T) {
	const name = "sub-franz-1.14.0-sticky-v0-one-udsmall"
	for _, c := range []struct{ what, json, advice string }{
		{"missing", "", "run: grader golden "},
		{"no JSON", "{", "does not describe"},
		{"of no message", "{}", "does not describe"},
		{"wrong", `{"subscription":{"version":0,"topics":["others"],"userData":null}}`, "does not say what the bytes say"},
	} {
		t.Run(c.what, func(t *testing.T) {
			dir := t.TempDir()
			copyFile(t, filepath.Join("../../../golden", name+".bin"), dir)
			if c.json != "" {
				gradertest.WriteFile(t, filepath.Join(dir, name+".json"), c.json)
			}
			code, out, errs := call("grade", "--golden", dir, "../../../solution")
			if code != cli.ExitError || !strings.Contains(errs, name) || !strings.Contains(errs, c.advice) || out != "" {
				t.Errorf("exit %d\n%s\n%s", code, out, errs)
			}
		})
	}
}

func copyFile(t *testing.T, name, dir string) {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	gradertest.WriteFile(t, filepath.Join(dir, filepath.Base(name)), string(text))
}

// TestGolden describes every fixture again. The course must accept the result,
// and it must say what the descriptions that were written by hand say.
func TestGolden(t *testing.T) {
	dir := t.TempDir()
	all, err := filepath.Glob("../../../golden/*.bin")
	if err != nil || len(all) == 0 {
		t.Fatal(err)
	}
	args := []string{"golden"}
	for _, name := range all {
		copyFile(t, name, dir)
		args = append(args, filepath.Join(dir, filepath.Base(name)))
	}
	if code, _, errs := call(args...); code != cli.ExitRight {
		t.Fatalf("exit %d, %s", code, errs)
	}
	described, err := grading.LoadCourse(grading.Sources{Golden: dir})
	if err != nil {
		t.Fatal(err)
	}
	builtIn, err := grading.LoadCourse(grading.Sources{})
	if err != nil {
		t.Fatal(err)
	}
	if len(described.Fixtures) != len(builtIn.Fixtures) {
		t.Errorf("%d fixtures, want %d", len(described.Fixtures), len(builtIn.Fixtures))
	}
	for _, name := range all {
		file := strings.TrimSuffix(name, ".bin") + ".json"
		if got, want := messageIn(t, filepath.Join(dir, filepath.Base(file))), messageIn(t, file); got != want {
			t.Errorf("%s\ngot  %s\nwant %s", name, got, want)
		}
	}
	if code, _, errs := call(args[:2]...); code != cli.ExitError || !strings.Contains(errs, "delete it to describe the message again") {
		t.Errorf("overwritten: exit %d, %s", code, errs)
	}
}

// messageIn returns the part of a description that says what the bytes mean.
func messageIn(t *testing.T, name string) string {
	t.Helper()
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	var message struct {
		Subscription *wire.Subscription
		Assignment   *wire.Assignment
	}
	if err := json.Unmarshal(text, &message); err != nil {
		t.Fatal(name, err)
	}
	return jsonText(t, message)
}

// TestStarterIsSolved checks that whoever does the exercise in starter/ is told so, and
// not by a line for each check.
func TestStarterIsSolved(t *testing.T) {
	r := report.New("starter")
	r.Checks = slices.Repeat([]report.Check{{Name: "One topic", Status: report.Passed}}, 200)
	var out strings.Builder
	if printProgram(&out, r, false) || strings.Count(out.String(), "\n") > 10 || !strings.Contains(out.String(), "195 more. Did somebody") {
		t.Error(out.String())
	}
}
