//go:build nightly

package e2e

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
	"muster/grader/internal/student/submission"
)

const hiddenRule = `@points:10 @hidden
Feature: Secret
  Scenario: Secret
    Given topic "secret" has 1 partition
    And member "ann" subscribes to "secret"
    When the leader assigns the partitions
    Then member "ann" owns partition 0 of "secret"
`

// gradePrograms grades an upload whose folders p0000, p0001 and so on have edited copies of the solution.
// The course is the small one, with a hidden rule.
func gradePrograms(t *testing.T, programs ...edits) *report.Report {
	features := gradertest.ReadTree(t, "testdata/small-course")
	features["2-range/secret.feature"] = hiddenRule
	c := must(grading.LoadCourse(course.Sources{Features: features.Write(t, t.TempDir())}))

	dir := t.TempDir()
	for i, changes := range programs {
		files := gradertest.ReadTree(t, gradertest.Solution(t, changes...))
		files["assign.go"] += fmt.Sprintln("//", i)
		files.Write(t, filepath.Join(dir, fmt.Sprintf("p%04d", i)))
	}

	s := impatient()
	s.Mode = grading.Final
	return gradeWith(t, dir, c, s)
}

func TestThousandProgramsThatHang(t *testing.T) {
	programs := make([]edits, 1000)
	for i := range programs {
		programs[i] = edits{gradertest.After(gradertest.AssignBegins, "for {}")}
	}

	r := gradePrograms(t, programs...)
	if tried := strings.Count(r.Source, "earns 50 points"); r.Points != 50 || tried != submission.MaxPrograms {
		t.Errorf("%d points. %s", r.Points, r.Source)
	}
	checkContains(t, r.Source, "there are too many", "p0008", "and 980 more")

	programs[submission.MaxPrograms-1] = nil
	if r := gradePrograms(t, programs[:submission.MaxPrograms]...); r.Verdict != report.Pass {
		t.Errorf("the last program is correct, but: %s", r.Source)
	}
}
