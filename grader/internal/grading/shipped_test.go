//go:build slow

package grading

import (
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"muster/grader/internal/course/scenario"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

// These tests are about the course as it is shipped.

var shipped = loadOnce(gradertest.Shipped())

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

// The first section of sticky does not mention what the members had before. So its rule must accept
// every balanced answer, whichever members get the larger shares.
func TestBalanceNeedsNoHistory(t *testing.T) {
	t.Parallel()
	for _, descending := range []bool{false, true} {
		knobs := reference.Knobs{ForgetsOwned: true, DescendingOrder: descending}
		for rule, test := range shipped().Tests() {
			if rule.Name == "The balance comes first" && test.Catches(knobs) {
				t.Errorf("%q needs the next section", test.Name)
			}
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
		for _, field := range wire.Fields(req.Metadata) {
			number, _ := strconv.Atoi(field.Value)
			if field.Path != "userData" && number > 0 && byte(number) > 127 {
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

func TestMiddleSizesAreAsked(t *testing.T) {
	r := grade(t, shipped(), func(req group.Request) group.Answer {
		if slices.ContainsFunc(req.Topics, func(t group.Topic) bool { return t.Partitions == 14 }) {
			return crash
		}
		return correct(req)
	})
	const want = `{"id":1,"op":"assign","topics":[{"name":"a","partitions":14}],` +
		`"members":[{"memberId":"c1","topics":["a"]}]}`
	if r.Verdict != report.Fail || r.Problems[0].Case.Request != want {
		t.Errorf("%s: %s", r.Verdict, r.Problems[0].Case.Request)
	}
}

// Deleting a rule takes away its points and nothing else. The instructor is told where its mistake
// still costs some.
func TestDeletedRuleIsListed(t *testing.T) {
	t.Parallel()
	const id, file = "empty-members-dropped", "2-range/6-empty-members.feature"

	c := changedCourse(t, gradertest.Shipped(), func(dir string) error { return os.Remove(filepath.Join(dir, file)) })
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

// Each request leads to an example that catches the mistake it is about. The file has what
// students answer, in any order.
func TestRequestsLeadToExamples(t *testing.T) {
	answers, faults := scenario.ParseExamples("mine", []byte(gradertest.ReadFile(t, "testdata/examples.feature")))
	if faults != nil {
		t.Fatal(faults)
	}

	if first := ReviewExamples(shipped(), scenario.Feature{}); first.Question == "" || first.Caught > 0 {
		t.Errorf("without examples: %+v", first)
	}
	if last := ReviewExamples(shipped(), answers); last.Question != "" || last.Wrong != nil {
		t.Errorf("with all examples: %+v", last)
	}
}
