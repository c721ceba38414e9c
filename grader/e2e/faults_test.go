package e2e

import (
	"bytes"
	"fmt"
	"runtime"
	"slices"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/report"
)

// The second rule of the design: a rule passes or fails, whatever happens in other rules. One
// request has a fault, and it makes no difference which fault, or how heavy the program is.
func TestFaultCostsOnlyItsRules(t *testing.T) {
	t.Parallel()
	c := must(shipped())
	planted := c.Levels[0].Rules[0].Tests[0].Published.Request.Metadata // the first request of all

	faults := map[string]string{
		"wrong answer": "return Subscription{Version: 9}, nil",
		"crash":        `panic("planted")`,
		"hang":         "for {}",
	}
	if runtime.GOOS == "linux" { // elsewhere memory is not limited
		faults["memory"] = "for { ballast = append(ballast, filled(1<<20)) }"
	}
	weights := map[string]string{
		"light": "",
		"heavy": "ballast = append(ballast, filled(100<<20)); for i := range uint64(300_000_000) { sum = sum*31 + i }",
	}

	for fault, code := range faults {
		for weight, start := range weights {
			t.Run(fault+", "+weight, func(t *testing.T) {
				t.Parallel()
				atRequest := fmt.Sprintf("if string(metadata) == %q { %s }", planted, code)
				dir := gradertest.Solution(t,
					gradertest.After(gradertest.DecodeBegins, atRequest),
					gradertest.After("\treturn s, in.err\n}\n", fmt.Sprintf(heavyParts, start)))
				checkOnlyRulesWith(t, planted, c, gradeWith(t, dir, c, final()))
			})
		}
	}
}

const heavyParts = `
var ballast [][]byte
var sum uint64

func filled(n int) []byte {
	b := make([]byte, n)
	for i := range b {
		b[i] = 1
	}
	return b
}

func init() { %s }
`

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

// Shrinking uses a short timeout, which a slow first answer must not turn into a false case.
func TestHangIsShownOnARequestThatHangs(t *testing.T) {
	t.Parallel()
	dir := gradertest.Solution(t,
		gradertest.After(gradertest.AssignBegins, "warmUp(); for len(members) == 3 {}"),
		gradertest.After("// Topic is a topic and the number of its partitions.\n",
			"var warmUp = sync.OnceFunc(func() { time.Sleep(300 * time.Millisecond) })"),
		gradertest.ImportInAssign("sync"), gradertest.ImportInAssign("time"))

	if r := grade(t, dir); len(r.Problems[0].Case.Members) != 3 {
		t.Errorf("%s %s", r.Next, r.Problems[0].Case.Request)
	}
}

func TestDebugOutputCostsNothing(t *testing.T) {
	t.Parallel()
	prints := `fmt.Printf("members: %v", members); for range members[:min(len(members), 100)] { fmt.Print(members) }`
	dir := gradertest.Solution(t, gradertest.After(gradertest.AssignBegins, prints), gradertest.ImportInAssign("fmt"))

	if r := grade(t, dir); r.Points != 100 {
		t.Errorf("%d points. %s", r.Points, r.Next)
	}
}
