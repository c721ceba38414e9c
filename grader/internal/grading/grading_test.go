package grading

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"muster/features"
	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/line"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

var builtIn = sync.OnceValue(func() *course.Course {
	c, err := LoadCourse(course.Sources{})
	if err != nil {
		panic(err)
	}
	return c
})

// changedCourse returns the built-in course after a change to a copy of its folder.
func changedCourse(t *testing.T, change func(dir string) error) *course.Course {
	t.Helper()
	dir := t.TempDir()
	if err := errors.Join(os.CopyFS(dir, features.Files), change(dir)); err != nil {
		t.Fatal(err)
	}

	c, err := LoadCourse(course.Sources{Features: dir})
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

var (
	right   = reference.Leader{}.Answer
	refusal = group.Answer{Refusal: "no"}
	crash   = group.Answer{Fault: &group.Fault{Kind: group.Exited, Detail: "your program ended"}}
)

func making(id string) gradertest.LeaderFunc {
	return reference.Leader{Knobs: mistake.Named(id).Variants[0]}.Answer
}

func TestLessonMistakesCostTenToThirtyPoints(t *testing.T) {
	t.Parallel()
	three := reference.Knobs{
		SortKey:        reference.AllDigits,
		AcrossTopics:   reference.PooledAlike,
		OmittedMembers: reference.OmitIdle,
	}
	together := grade(t, builtIn(), reference.Leader{Knobs: three}.Answer).Points

	for id, rule := range map[string]string{
		"numeric-member-order":   "The order of members",
		"arrival-order":          "The order of members",
		"global-assignment":      "Each topic on its own",
		"position-carried-over":  "Each topic on its own",
		"unsubscribed-topic":     "Only subscribers share a topic",
		"unknown-topic-assigned": "The cluster metadata",
		"empty-members-dropped":  "Members with nothing",
	} {
		r := grade(t, builtIn(), making(id))
		if r.Points < 70*course.Point || r.Points > 90*course.Point || r.Points <= together {
			t.Errorf("%s scores %v, and three mistakes score %v", id, r.Points, together)
		}
		if len(r.Problems) != 1 || r.Problems[0].ID != id || r.Problems[0].Rule != rule {
			t.Errorf("%s: the problems are %+v", id, r.Problems)
		}
	}
}

func TestNonsenseAndMemoryEarnAlmostNothing(t *testing.T) {
	t.Parallel()
	published := map[string]bool{}
	for check := range builtIn().Checks() {
		if check.Probe != nil {
			published[string(student.Request(0, check.Probe.Question))] = true
		}
	}
	table := func(otherwise gradertest.LeaderFunc) gradertest.LeaderFunc {
		return func(q group.Question) group.Answer {
			if published[string(student.Request(0, q))] {
				return right(q)
			}
			return otherwise(q)
		}
	}
	refusing := func(group.Question) group.Answer { return refusal }
	zero := func(q group.Question) group.Answer {
		if q.Op == group.Decode {
			return group.Answer{Subscription: &group.Subscription{}}
		}
		return group.Answer{Assignment: group.Assignment{}}
	}

	for name, test := range map[string]struct {
		program     gradertest.LeaderFunc
		isHardCoded bool
	}{
		"errors":                {program: refusing},
		"zero values":           {program: zero},
		"table, or errors":      {program: table(refusing), isHardCoded: true},
		"table, or zero values": {program: table(zero), isHardCoded: true},
	} {
		r := grade(t, builtIn(), test.program)
		if r.Points >= 10*course.Point || (r.Problems[0].ID == mistake.HardCoded) != test.isHardCoded {
			t.Errorf("%s scores %v. %s", name, r.Points, r.Next)
		}
	}
}

func crashingAt14(q group.Question) group.Answer {
	if slices.ContainsFunc(q.Topics, func(t group.Topic) bool { return t.Partitions == 14 }) {
		return crash
	}
	return right(q)
}

func TestMiddleSizesAreAsked(t *testing.T) {
	r := grade(t, builtIn(), crashingAt14)
	const want = `{"id":1,"op":"assign","topics":[{"name":"a","partitions":14}],` +
		`"members":[{"memberId":"c1","topics":["a"]}]}`
	if r.Verdict != report.Fail || r.Problems[0].Case.Request != want {
		t.Errorf("%s: %s", r.Verdict, r.Problems[0].Case.Request)
	}
}

func TestStrategiesCostNothing(t *testing.T) {
	t.Parallel()
	for name, test := range map[string]struct {
		strategy gradertest.LeaderFunc
		state    string
	}{
		"refused": {state: report.Untouched, strategy: func(group.Question) group.Answer { return refusal }},
		"crashes": {state: report.Begun, strategy: func(group.Question) group.Answer { return crash }},
		"ignored": {state: report.Untouched, strategy: func(q group.Question) group.Answer {
			q.Op = group.Assign
			return right(q)
		}},
	} {
		r := grade(t, builtIn(), func(q group.Question) group.Answer {
			if q.Op.IsStrategy() {
				return test.strategy(q)
			}
			return right(q)
		})
		if last := r.Levels[len(r.Levels)-1]; r.Verdict != report.Pass || last.State != test.state {
			t.Errorf("%s: %s, and %s is %s", name, r.Verdict, last.ID, last.State)
		}
	}
}

// Sticky counts under a name of its own. A mistake in round-robin does not hide one there.
func TestStrategyWithPoints(t *testing.T) {
	t.Parallel()
	c := changedCourse(t, func(dir string) error {
		balance := filepath.Join(dir, "6-sticky", "1-balance.feature")
		text := strings.Replace(gradertest.ReadFile(t, balance), "Feature:", "@level-points:30\nFeature:", 1)
		gradertest.WriteFile(t, balance, text)
		return os.Rename(filepath.Dir(balance), filepath.Join(dir, "6-few-moves"))
	})

	r := grade(t, c, func(q group.Question) group.Answer {
		if q.Op.HasManyAnswers() && len(q.Members) == 7 {
			return group.Answer{Assignment: group.Assignment{}}
		}
		return making("turn-starts-over")(q)
	})

	var line strings.Builder
	want := regexp.MustCompile(`^ann: fail, .* of 130 points, invalid-assignment\n$`)
	if err := report.WriteQuiet(&line, r); err != nil || !want.MatchString(line.String()) {
		t.Errorf("%s (%v)", &line, err)
	}
}

func TestDeletedRuleCostsNothingOrIsListed(t *testing.T) {
	t.Parallel()
	const id, file = "empty-members-dropped", "2-range/6-empty-members.feature"

	c := changedCourse(t, func(dir string) error { return os.Remove(filepath.Join(dir, file)) })
	var failed []string
	for _, check := range grade(t, c, making(id)).Failures() {
		if check.Kind == course.Scenario {
			failed = append(failed, fmt.Sprintf("%s:%d", check.File, check.Line))
		}
	}
	if listed := Cover(c).Leftover[id]; !slices.Equal(listed, failed) {
		t.Errorf("%q are listed, but %q fail", listed, failed)
	}

	c = changedCourse(t, func(dir string) error {
		return errors.Join(os.Remove(filepath.Join(dir, file)), os.RemoveAll(filepath.Join(dir, "3-lead")))
	})
	if r := grade(t, c, making(id)); r.Verdict != report.Pass {
		t.Errorf("no scenario demands it, but: %s", r.Next)
	}
}

func TestHiddenScenarioCountsAndIsNotShown(t *testing.T) {
	const hidden = `@hidden @points:10
Feature: secret rule
  @secret
  Scenario: secret scenario
    Given topic "secret" has 1234 partitions
    And member "secret" subscribes to "secret"
    When the leader assigns the partitions
    Then member "secret" owns partitions 0-1233 of "secret"
`
	c := changedCourse(t, func(dir string) error {
		return os.WriteFile(filepath.Join(dir, "2-range", "secret.feature"), []byte(hidden), 0o644)
	})
	r := grade(t, c, func(q group.Question) group.Answer {
		if len(q.Topics) > 0 && q.Topics[0].Partitions == 1234 {
			return group.Answer{Refusal: string(student.Request(0, q))}
		}
		return right(q)
	})

	var out strings.Builder
	if err := report.WriteJSON(&out, r); err != nil || strings.Contains(out.String(), "secret") {
		t.Errorf("the report shows the scenario (%v)", err)
	}
	if r.Of-r.Points != 10*course.Point || !strings.Contains(r.Next, "Only your instructor") {
		t.Errorf("%s. %s", r.PointsInWords(), r.Next)
	}
}

// These programs let the grader panic early and late in its explanation.
type (
	failingExamples   struct{ inProcess }
	failingLineFinder struct{ inProcess }
	failingLater      struct{ inProcess } // at the first question after the mark
)

func (p failingLater) start(earlier session) session {
	if earlier == nil {
		return p
	}
	return inProcess{gradertest.LeaderFunc(func(group.Question) group.Answer { panic("a bug") })}
}

func (failingExamples) examples() []byte { panic("a bug") }

func (failingLineFinder) findLine(context.Context, explain.Part, explain.Step) *line.Place {
	panic("a bug")
}

func TestFailedExplanationKeepsTheMark(t *testing.T) {
	t.Parallel()
	want := grade(t, builtIn(), crashingAt14).Score
	leader := inProcess{gradertest.LeaderFunc(crashingAt14)}

	for _, p := range []program{failingLater{leader}, failingExamples{leader}, failingLineFinder{leader}} {
		a := &attempt{Settings: Settings{Budget: time.Hour}, course: builtIn(), program: p}
		r, err := a.grade(t.Context())
		if err == nil || !strings.Contains(err.Error(), "grading_test.go") {
			t.Errorf("%T: the error has no stack trace: %v", p, err)
		}
		if r.Score != want || !strings.Contains(r.Problems[0].Case.Request, `"partitions":14`) {
			t.Errorf("%T: %+v, %+v", p, r.Score, r.Problems)
		}
	}
}

func TestTroubleInALevelWithoutPointsKeepsTheMark(t *testing.T) {
	t.Parallel()
	leader := gradertest.LeaderFunc(func(q group.Question) group.Answer {
		if q.Op == group.Sticky {
			panic("a bug in the grader")
		}
		return reference.Leader{}.Answer(q)
	})

	r, err := GradeLeader(t.Context(), "right", leader, builtIn())
	if r == nil || !r.IsFull() || err == nil || !strings.Contains(err.Error(), "grading_test.go") {
		t.Errorf("want full points and a stack trace, got the error %v", err)
	}
}

func TestScenariosCatchEveryMistake(t *testing.T) {
	t.Parallel()
	c := Cover(builtIn())
	if len(c.Uncaught)+len(c.Untrue)+len(c.Idle) > 0 {
		t.Errorf("uncaught: %q\nuntrue tags: %q\ncatch nothing: %q", c.Uncaught, c.Untrue, c.Idle)
	}
	if len(c.Leftover) > 0 {
		t.Errorf("mistakes without a rule: %v", c.Leftover)
	}
}
