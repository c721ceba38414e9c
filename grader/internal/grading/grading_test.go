package grading

import (
	"errors"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// small is the course of make test.
var small = loadOnce(gradertest.Course())

func loadOnce(dir string) func() *course.Course {
	return sync.OnceValue(func() *course.Course {
		c, err := LoadCourse(course.Sources{Features: gradertest.Features(dir)})
		if err != nil {
			panic(err)
		}
		return c
	})
}

// changedCourse returns a course after a change to a copy of its features folder.
func changedCourse(t *testing.T, original string, change func(dir string) error) *course.Course {
	t.Helper()
	dir := t.TempDir()
	if err := errors.Join(os.CopyFS(dir, os.DirFS(gradertest.Features(original))), change(dir)); err != nil {
		t.Fatal(err)
	}

	c, err := LoadCourse(course.Sources{Features: dir, Golden: filepath.Join(original, "golden")})
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func grade(t *testing.T, c *course.Course, program gradertest.LeaderFunc) *report.Report {
	t.Helper()
	r, err := GradeLeader(t.Context(), "ann", program, c)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func asJSON(t *testing.T, r *report.Report) string {
	t.Helper()
	var out strings.Builder
	if err := report.WriteJSON(&out, r); err != nil {
		t.Fatal(err)
	}
	return out.String()
}

var (
	correct = reference.Leader{}.Answer
	refusal = group.Answer{Refusal: "no"}
	crash   = group.Answer{Fault: &group.Fault{Kind: group.Exited, Detail: "your program ended"}}
)

func making(id string) gradertest.LeaderFunc {
	return reference.Leader{Knobs: mistake.Named(id).Variants[0]}.Answer
}

func crashingAt4(req group.Request) group.Answer {
	if slices.ContainsFunc(req.Topics, func(t group.Topic) bool { return t.Partitions == 4 }) {
		return crash
	}
	return correct(req)
}

func TestStrategiesCostNothing(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		strategy gradertest.LeaderFunc
		state    string
	}{
		"refused": {state: report.Untouched, strategy: func(group.Request) group.Answer { return refusal }},
		"crashes": {state: report.Begun, strategy: func(group.Request) group.Answer { return crash }},
		"ignored": {state: report.Untouched, strategy: func(req group.Request) group.Answer {
			req.Op = group.Assign
			return correct(req)
		}},
	} {
		r := grade(t, small(), func(req group.Request) group.Answer {
			if req.Op.IsStrategy() {
				return test.strategy(req)
			}
			return correct(req)
		})
		if last := r.Levels[len(r.Levels)-1]; r.Verdict != report.Pass || last.State != test.state {
			t.Errorf("%s: %s, and %s is %s", name, r.Verdict, last.ID, last.State)
		}
	}
}

// Sticky counts under a name of its own. A mistake in round-robin does not hide one there.
func TestStrategyWithPoints(t *testing.T) {
	t.Parallel()
	c := changedCourse(t, gradertest.Course(), func(dir string) error {
		balance := filepath.Join(dir, "6-sticky", "1-balance.feature")
		text := strings.Replace(gradertest.ReadFile(t, balance), "@points:0", "@points:30", 1)
		gradertest.WriteFile(t, balance, text)
		return os.Rename(filepath.Dir(balance), filepath.Join(dir, "6-few-moves"))
	})

	r := grade(t, c, func(req group.Request) group.Answer {
		if req.Op.HasManyAnswers() && len(req.Members) == 2 {
			return group.Answer{Assignment: group.Assignment{}}
		}
		return making("turn-starts-over")(req)
	})

	var line strings.Builder
	want := regexp.MustCompile(`^ann: fail, .* of 80 points, invalid-assignment\n$`)
	if err := report.WriteQuiet(&line, r); err != nil || !want.MatchString(line.String()) {
		t.Errorf("%s (%v)", &line, err)
	}
}

func isSecret(req group.Request) bool { return len(req.Topics) > 0 && req.Topics[0].Partitions == 1234 }

// withHiddenRule returns the small course with a hidden rule that is worth 10 points, and with a copy of
// that rule in a level without points.
func withHiddenRule(t *testing.T) *course.Course {
	const hidden = `
Feature: secret rule
  This is its secret description.

  @secret
  Scenario: secret scenario
    Given topic "secret" has 1234 partitions
    And member "secret" subscribes to "secret"
    When the leader assigns the partitions
    Then member "secret" owns partitions 0-1233 of "secret"
`
	return changedCourse(t, gradertest.Course(), func(dir string) error {
		gradertest.Tree{
			"2-range/secret.feature":  "@hidden @points:10" + hidden,
			"4-static/secret.feature": "@hidden @points:0" + hidden,
		}.Write(t, dir)
		return nil
	})
}

func TestHiddenScenarioCountsAndIsNotShown(t *testing.T) {
	t.Parallel()
	r := grade(t, withHiddenRule(t), func(req group.Request) group.Answer {
		if isSecret(req) {
			return group.Answer{Refusal: string(student.EncodeRequest(0, req))}
		}
		return correct(req)
	})

	if strings.Contains(asJSON(t, r), "secret") {
		t.Error("the report shows the scenario")
	}
	if r.Of-r.Points != 10 || !strings.Contains(r.Next, "Only your instructor") {
		t.Errorf("%s. %s", r.PointsInWords(), r.Next)
	}
}

func TestFailedExplanationKeepsTheScore(t *testing.T) {
	t.Parallel()
	want := grade(t, small(), crashingAt4).Score

	// The grader panics when its explanation begins.
	a := newInProcess("ann", gradertest.LeaderFunc(crashingAt4), small())
	a.Progress = func(doing string) {
		if strings.HasPrefix(doing, "looking") {
			a.target.Start = func(student.Limits) explain.Session { return failingOnce(a) }
		}
	}

	r, err := a.grade(t.Context())
	if err == nil || !strings.Contains(err.Error(), "grading_test.go") {
		t.Errorf("the error has no stack trace: %v", err)
	}
	if r.Score != want || !strings.Contains(r.Problems[0].Case.Request, `"partitions":4`) {
		t.Errorf("%+v, %+v", r.Score, r.Problems)
	}
}

func failingOnce(a *attempt) explain.Session {
	a.target.Start = inProcess{gradertest.LeaderFunc(crashingAt4)}.start
	panic("a bug")
}

func TestTroubleInALevelWithoutPointsKeepsTheScore(t *testing.T) {
	t.Parallel()
	leader := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		if req.Op == group.Sticky {
			panic("a bug in the grader")
		}
		return reference.Leader{}.Answer(req)
	})

	r, err := GradeLeader(t.Context(), "right", leader, small())
	if r == nil || !r.IsFull() || err == nil || !strings.Contains(err.Error(), "grading_test.go") {
		t.Errorf("want full points and a stack trace, got the error %v", err)
	}
}
