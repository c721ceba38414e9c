// Package e2e tests the grader as a whole, with real programs.
package e2e

import (
	"slices"
	"sync"
	"testing"

	"muster/grader/internal/command"
	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
	"muster/grader/internal/student/sandbox"
)

// TestMain lets the test binary be the grader, too: transcripts start it with a command.
func TestMain(m *testing.M) { gradertest.Main(m, command.Main) }

var (
	shipped     = sync.OnceValues(func() (*course.Course, error) { return shippedWith(0) })
	bestSandbox = sync.OnceValues(func() (*sandbox.Sandbox, error) { return sandbox.Find(sandbox.Portable) })
)

// withMake is the style of a report after make grade.
var withMake = report.Style{Make: true}

func shippedWith(seed uint64) (*course.Course, error) {
	features := gradertest.Features(gradertest.Shipped())
	return grading.LoadCourse(course.Sources{Features: features, Seed: seed, AsHandedOut: true})
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// settings are the usual ones, without the trace.
func settings() grading.Settings {
	s := grading.Settings{Limits: student.DefaultLimits()}
	s.Limits.Sandbox = must(bestSandbox())
	return s
}

// final are the settings for a score, with which every rule runs.
func final() grading.Settings {
	s := settings()
	s.Mode = grading.Final
	return s
}

// impatient are the settings for programs that hang, since a test has to wait for that.
func impatient() grading.Settings {
	s := settings()
	s.Limits.Request /= 4
	return s
}

func grade(t testing.TB, dir string) *report.Report {
	t.Helper()
	return gradeWith(t, dir, must(shipped()), settings())
}

func gradeWith(t testing.TB, dir string, c *course.Course, s grading.Settings) *report.Report {
	t.Helper()
	r, err := grading.Grade(t.Context(), dir, grading.Loaded(c), s)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// namedIn returns the ids of the mistakes in a report, sorted.
func namedIn(r *report.Report) []string {
	var ids []string
	for _, p := range r.Problems {
		if p.ID != "" {
			ids = append(ids, p.ID)
		}
	}
	slices.Sort(ids)
	return ids
}
