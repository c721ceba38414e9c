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
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

var shipped = sync.OnceValue(func() *course.Course {
	c, err := LoadCourse(course.Sources{Features: gradertest.Features()})
	if err != nil {
		panic(err)
	}
	return c
})

// changedCourse returns the shipped course after a change to a copy of its folder.
func changedCourse(t *testing.T, change func(dir string) error) *course.Course {
	t.Helper()
	dir := t.TempDir()
	if err := errors.Join(os.CopyFS(dir, os.DirFS(gradertest.Features())), change(dir)); err != nil {
		t.Fatal(err)
	}

	c, err := LoadCourse(course.Sources{Features: dir, Golden: shipped().Golden})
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
	correct = reference.Leader{}.Answer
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
	together := grade(t, shipped(), reference.Leader{Knobs: three}.Answer).Points

	for id, rule := range map[string]string{
		"numeric-member-order":   "Order of the members",
		"arrival-order":          "Order of the members",
		"global-assignment":      "Each topic on its own",
		"position-carried-over":  "Each topic on its own",
		"unknown-topic-assigned": "Topics without metadata",
		"empty-members-dropped":  "Members with nothing",
	} {
		r := grade(t, shipped(), making(id))
		if r.Points < 70 || r.Points > 90 || r.Points <= together {
			t.Errorf("%s scores %v, and three mistakes score %v", id, r.Points, together)
		}
		if len(r.Problems) != 1 || r.Problems[0].ID != id || r.Problems[0].Rule != rule {
			t.Errorf("%s: the problems are %+v", id, r.Problems)
		}
	}
}

// failedRules returns the names of the rules that a program fails in one level, from 0.
func failedRules(t *testing.T, program gradertest.LeaderFunc, level int) string {
	scorecard, err := Score(t.Context(), program, shipped())
	if err != nil {
		t.Fatal(err)
	}

	var names []string
	for _, rule := range scorecard.Levels[level].Rules {
		if !rule.IsFull() {
			names = append(names, rule.Name)
		}
	}
	return strings.Join(names, ", ")
}

// The two rules after that of the subscribers build on it. If a program passed them by luck, the
// correct step that adds the subscribers could lose them.
func TestRulesThatNeedSubscribers(t *testing.T) {
	t.Parallel()
	const want = "Only subscribers share a topic, Topics without metadata, Members with nothing, Random tests"
	if got := failedRules(t, making("unsubscribed-topic"), 1); got != want {
		t.Errorf("it fails %s", got)
	}
}

func TestDecoderBugsCostTheirOwnRules(t *testing.T) {
	t.Parallel()
	misreadsHighBytes := func(req group.Request) group.Answer {
		for _, number := range (reference.Knobs{}).Numbers(req.Metadata) {
			if number.Value > 0 && byte(number.Value) > 127 {
				return refusal
			}
		}
		return correct(req)
	}
	takesTheRest := func(req group.Request) group.Answer {
		answer := correct(req)
		if s := answer.Subscription; s != nil && s.UserData != nil {
			s.UserData = req.Metadata[len(wire.AppendHead(nil, *s))-len(s.UserData):]
		}
		return answer
	}

	if got := failedRules(t, misreadsHighBytes, 0); got != "Bytes of real clients, Random tests" {
		t.Errorf("a misread byte above 127 fails %s", got)
	}
	if got := failedRules(t, takesTheRest, 0); got != "User data, Bytes of real clients, Random tests" {
		t.Errorf("user data that takes the rest fails %s", got)
	}
}

func TestNonsenseAndMemoryEarnNothing(t *testing.T) {
	t.Parallel()
	published := map[string]bool{}
	for _, test := range shipped().Tests() {
		if test.Published != nil {
			published[string(student.EncodeRequest(0, test.Published.Request))] = true
		}
	}
	table := func(otherwise gradertest.LeaderFunc) gradertest.LeaderFunc {
		return func(req group.Request) group.Answer {
			if published[string(student.EncodeRequest(0, req))] {
				return correct(req)
			}
			return otherwise(req)
		}
	}
	refusing := func(group.Request) group.Answer { return refusal }
	zero := func(req group.Request) group.Answer {
		if req.Op == group.Decode {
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
		r := grade(t, shipped(), test.program)
		if r.Points > 0 || (r.Problems[0].ID == mistake.HardCoded) != test.isHardCoded {
			t.Errorf("%s scores %v. %s", name, r.Points, r.Next)
		}
	}
}

func crashingAt14(req group.Request) group.Answer {
	if slices.ContainsFunc(req.Topics, func(t group.Topic) bool { return t.Partitions == 14 }) {
		return crash
	}
	return correct(req)
}

func TestMiddleSizesAreAsked(t *testing.T) {
	r := grade(t, shipped(), crashingAt14)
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
		"refused": {state: report.Untouched, strategy: func(group.Request) group.Answer { return refusal }},
		"crashes": {state: report.Begun, strategy: func(group.Request) group.Answer { return crash }},
		"ignored": {state: report.Untouched, strategy: func(req group.Request) group.Answer {
			req.Op = group.Assign
			return correct(req)
		}},
	} {
		r := grade(t, shipped(), func(req group.Request) group.Answer {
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
	c := changedCourse(t, func(dir string) error {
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
	want := regexp.MustCompile(`^ann: fail, .* of 130 points, invalid-assignment\n$`)
	if err := report.WriteQuiet(&line, r); err != nil || !want.MatchString(line.String()) {
		t.Errorf("%s (%v)", &line, err)
	}
}

// Deleting a rule takes away its points and nothing else. The instructor is told where its mistake
// still costs some.
func TestDeletedRuleIsListed(t *testing.T) {
	t.Parallel()
	const id, file = "empty-members-dropped", "2-range/6-empty-members.feature"

	c := changedCourse(t, func(dir string) error { return os.Remove(filepath.Join(dir, file)) })
	var failed []string
	for _, level := range grade(t, c, making(id)).Levels {
		for _, rule := range level.Rules {
			if rule.Points < rule.Of {
				failed = append(failed, rule.File)
			}
		}
	}

	coverage, err := Cover(t.Context(), c)
	if listed := coverage.Leftover[id]; err != nil || len(failed) != 3 || !slices.Equal(listed, failed) {
		t.Errorf("%q are listed, but %q fail (%v)", listed, failed, err)
	}
	if c.Points() != 94 {
		t.Errorf("the course is worth %d points", c.Points())
	}
}

func isSecret(req group.Request) bool { return len(req.Topics) > 0 && req.Topics[0].Partitions == 1234 }

func withHiddenRule(t *testing.T) *course.Course {
	const hidden = `@hidden @points:10
Feature: secret rule
  @secret
  Scenario: secret scenario
    Given topic "secret" has 1234 partitions
    And member "secret" subscribes to "secret"
    When the leader assigns the partitions
    Then member "secret" owns partitions 0-1233 of "secret"
`
	return changedCourse(t, func(dir string) error {
		return os.WriteFile(filepath.Join(dir, "2-range", "secret.feature"), []byte(hidden), 0o644)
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

	var out strings.Builder
	if err := report.WriteJSON(&out, r); err != nil || strings.Contains(out.String(), "secret") {
		t.Errorf("the report shows the scenario (%v)", err)
	}
	if r.Of-r.Points != 10 || !strings.Contains(r.Next, "Only your instructor") {
		t.Errorf("%s. %s", r.PointsInWords(), r.Next)
	}
}

func TestFailedExplanationKeepsTheScore(t *testing.T) {
	t.Parallel()
	want := grade(t, shipped(), crashingAt14).Score

	// The grader panics when its explanation begins.
	a := newInProcess("ann", gradertest.LeaderFunc(crashingAt14), shipped())
	a.Progress = func(doing string) {
		if strings.HasPrefix(doing, "looking") {
			a.target.Start = func(student.Limits) explain.Session { return failingOnce(a) }
		}
	}

	r, err := a.grade(t.Context())
	if err == nil || !strings.Contains(err.Error(), "grading_test.go") {
		t.Errorf("the error has no stack trace: %v", err)
	}
	if r.Score != want || !strings.Contains(r.Problems[0].Case.Request, `"partitions":14`) {
		t.Errorf("%+v, %+v", r.Score, r.Problems)
	}
}

func failingOnce(a *attempt) explain.Session {
	a.target.Start = inProcess{gradertest.LeaderFunc(crashingAt14)}.start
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

	r, err := GradeLeader(t.Context(), "right", leader, shipped())
	if r == nil || !r.IsFull() || err == nil || !strings.Contains(err.Error(), "grading_test.go") {
		t.Errorf("want full points and a stack trace, got the error %v", err)
	}
}

func TestScenariosCatchEveryMistake(t *testing.T) {
	t.Parallel()
	c, err := Cover(t.Context(), shipped())
	if err != nil {
		t.Fatal(err)
	}
	if len(c.Uncaught)+len(c.Untrue)+len(c.Idle) > 0 {
		t.Errorf("uncaught: %q\nuntrue tags: %q\ncatch nothing: %q", c.Uncaught, c.Untrue, c.Idle)
	}
	if len(c.Leftover) > 0 {
		t.Errorf("mistakes without a rule: %v", c.Leftover)
	}
}
