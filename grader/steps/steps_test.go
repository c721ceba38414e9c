package steps

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/cucumber/godog"
	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// The program refuses newer versions and sorts the members backwards, so it fails scenarios, fixtures and
// random tests.
func TestGodogAgreesWithTheGrader(t *testing.T) {
	refusesNewer := gradertest.Edit{Old: "s.Version < 0", New: "s.Version < 0 || s.Version > 2"}
	wrong := gradertest.Solution(t, gradertest.Descending, refusesNewer)

	byGodog, byGrader := failsInGodog(t, wrong), failsInGrader(t, wrong)
	for _, name := range []string{"Ann comes before Bob", "Subscriptions of real clients", "Random groups"} {
		if !slices.Contains(byGodog, name) {
			t.Errorf("%q passes in godog", name)
		}
	}
	if diff := cmp.Diff(byGrader, byGodog); diff != "" {
		t.Errorf("the scenarios that fail (-grader +godog):\n%s", diff)
	}
}

// The decoder of the test in golden/ would accept this version.
func TestReadFixture(t *testing.T) {
	t.Chdir(gradertest.Tree{"a.bin": "\xff\xff\x00\x00\x00\x00\xff\xff\xff\xff"}.Write(t, t.TempDir()))

	_, err := ReadFixture("a.bin")
	if err == nil || !strings.Contains(err.Error(), "version at byte 0: version -1 is negative") {
		t.Errorf("got %v", err)
	}
}

// failsInGodog returns the names of the scenarios that fail in the levels with points, in order.
func failsInGodog(t *testing.T, submission string) []string {
	program, stop, err := Start(t.Context(), gradertest.Features(gradertest.Course()), submission)
	if err != nil {
		t.Fatal(err)
	}
	defer stop()

	var failed []string
	levels := []string{"1-read", "2-range", "3-lead"}
	suite := godog.TestSuite{
		Options: &godog.Options{
			FS: program.Features, Paths: levels, Format: "progress", Output: io.Discard, Strict: true,
		},
		ScenarioInitializer: func(sc *godog.ScenarioContext) {
			program.InitializeScenario(sc)
			sc.After(func(ctx context.Context, s *godog.Scenario, err error) (context.Context, error) {
				if err != nil {
					failed = append(failed, s.Name)
				}
				return ctx, nil
			})
		},
	}
	if suite.Run() == 0 {
		t.Error("godog's verdict is that the program passes")
	}
	return failed
}

// failsInGrader returns the same for the grader, in which each fixture is a test of its own.
func failsInGrader(t *testing.T, submission string) []string {
	c, err := grading.LoadCourse(course.Sources{Features: gradertest.Features(gradertest.Course())})
	if err != nil {
		t.Fatal(err)
	}
	settings := grading.Settings{Limits: student.DefaultLimits()}
	r, err := grading.Grade(t.Context(), submission, grading.Loaded(c), settings)
	if err != nil {
		t.Fatal(err)
	}

	var failed []string
	for _, test := range r.Tests {
		if test.Kind == course.Fixture {
			test.Name = "Subscriptions of real clients"
		}
		if test.Status != report.Passed {
			failed = append(failed, test.Name)
		}
	}
	return slices.Compact(failed)
}
