//go:build slow

package e2e

import (
	"bytes"
	"fmt"
	"path/filepath"
	"runtime"
	"slices"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/grading"
	"muster/grader/internal/report"
)

// The second rule of the design: a rule passes or fails, whatever happens in other rules. One
// request has a fault, and it makes no difference which fault.
func TestFaultCostsOnlyItsRules(t *testing.T) {
	t.Parallel()
	rules := gradertest.Tree{}
	for _, name := range []string{"1-read/1-version", "1-read/2-one-topic", "2-range/1-ranges"} {
		file := name + ".feature"
		rules[file] = gradertest.ReadFile(t, filepath.Join(gradertest.Features(gradertest.Shipped()), file))
	}
	c := must(grading.LoadCourse(course.Sources{Features: rules.Write(t, t.TempDir())}))
	planted := c.Levels[0].Rules[0].Tests[0].Published.Request.Metadata // the first request of all

	faults := map[string]string{
		"wrong answer": "return Subscription{Version: 9}, nil",
		"crash":        `panic("planted")`,
		"hang":         "for {}",
	}
	if runtime.GOOS == "linux" { // elsewhere memory is not limited
		faults["memory"] = "for all := [][]byte{}; ; { all = append(all, append([]byte{1}, make([]byte, 1<<20)...)) }"
	}

	for fault, code := range faults {
		t.Run(fault, func(t *testing.T) {
			t.Parallel()
			how := final()
			if fault == "hang" {
				how.Limits = impatient().Limits
			}

			atRequest := fmt.Sprintf("if string(metadata) == %q { %s }", planted, code)
			dir := gradertest.Solution(t, gradertest.After(gradertest.DecodeBegins, atRequest))
			checkOnlyRulesWith(t, planted, c, gradeWith(t, dir, c, how))
		})
	}
}

// checkOnlyRulesWith checks that exactly those rules fail in which some bytes are sent.
func checkOnlyRulesWith(t *testing.T, planted []byte, c *course.Course, r *report.Report) {
	want := 0
	for i, level := range c.Levels {
		for j, rule := range level.Rules {
			if !rule.Counts {
				continue
			}

			mustFail := sends(rule, planted)
			if !mustFail {
				want += rule.Points
			}
			if got := r.Levels[i].Rules[j]; got.IsFull() == mustFail {
				t.Errorf("%s: %d of %d tests pass", rule.File, got.Passed, got.Total)
			}
		}
	}
	if r.Points != want || want == c.Points() {
		t.Errorf("got %d points, want %d", r.Points, want)
	}
}

func sends(rule *course.Rule, metadata []byte) bool {
	for _, test := range rule.Tests {
		for _, request := range test.Requests() {
			all := [][]byte{request.Request.Metadata}
			for _, m := range request.Request.Members {
				all = append(all, m.Metadata)
			}
			if slices.ContainsFunc(all, func(b []byte) bool { return bytes.Equal(b, metadata) }) {
				return true
			}
		}
	}
	return false
}
