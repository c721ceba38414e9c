package grading

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/student"
)

var hang = group.Answer{Fault: &group.Fault{Kind: group.TimedOut, Detail: "your program did not answer"}}

// testOf returns a test with a request for each letter. Any answer passes but an error or a fault.
func testOf(letters string) *course.Test {
	judge := func(a group.Answer) []string {
		if a.Refusal != "" || a.Fault != nil {
			return []string{"wrong"}
		}
		return nil
	}

	var requests []course.Request
	for _, letter := range []byte(letters) {
		req := group.Request{Op: group.Decode, Metadata: []byte{letter}}
		requests = append(requests, course.Request{Request: req, Judge: judge})
	}
	return &course.Test{Kind: course.Random, Op: group.Decode, Requests: func() []course.Request { return requests }}
}

func TestRunRule(t *testing.T) {
	answers := map[byte]group.Answer{'w': refusal, 'c': crash, 'h': hang, 's': {Took: time.Second}}

	for _, test := range []struct{ tests, sent, statuses string }{
		{tests: "ab de", sent: "abde", statuses: "passed, passed"},
		{tests: "awb de", sent: "awde", statuses: "failed, passed"},
		{tests: "a bcd e", sent: "abc", statuses: "passed, unanswered, not run"},
		{tests: "w h a", sent: "wh", statuses: "failed, unanswered, not run"},
		{tests: "ss ss a", sent: "sss", statuses: "passed, unanswered, not run"}, // too slow together
	} {
		rule := &course.Rule{}
		for letters := range strings.FieldsSeq(test.tests) {
			rule.Tests = append(rule.Tests, testOf(letters))
		}

		sent := ""
		program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
			sent += string(req.Metadata)
			return answers[req.Metadata[0]]
		})
		result, err := runRule(t.Context(), rule, program, 2*time.Second, Final)
		if err != nil {
			t.Fatal(err)
		}

		var statuses []string
		for _, test := range result.tests {
			statuses = append(statuses, test.status)
		}
		if got := strings.Join(statuses, ", "); sent != test.sent || got != test.statuses {
			t.Errorf("%s: sent %s, %s; want %s, %s", test.tests, sent, got, test.sent, test.statuses)
		}
	}
}

// wearing is a correct program, except that each process answers wrongly after some requests.
type wearing struct{ lifetime, answered int }

func (p *wearing) Close() { p.answered = 0 }

func (p *wearing) Send(_ context.Context, req group.Request) (group.Answer, error) {
	if p.answered++; p.answered > p.lifetime {
		return group.Answer{Subscription: &group.Subscription{Version: -1}}, nil
	}
	return correct(req), nil
}

// recording is a leader that notes which kinds of requests its process gets.
type recording struct {
	gradertest.LeaderFunc
	ops map[group.Op]bool
}

func (recording) Close() {}

func (r recording) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	r.ops[req.Op] = true
	return r.LeaderFunc.Send(ctx, req)
}

// Strategies that a program lacks cost one process together, and no two levels that run share one.
func TestProcessesForStrategies(t *testing.T) {
	t.Parallel()
	for _, test := range []struct {
		written   []group.Op
		processes int
	}{
		{written: nil, processes: 1},
		{written: []group.Op{group.Sticky}, processes: 1},
		{written: []group.Op{group.RoundRobin}, processes: 2},
		{written: []group.Op{group.RoundRobin, group.Sticky}, processes: 2},
	} {
		program := func(req group.Request) group.Answer {
			if req.Op.IsStrategy() && !slices.Contains(test.written, req.Op) {
				return group.Answer{Refusal: "not written yet"}
			}
			return correct(req)
		}

		var sessions []recording
		a := newInProcess("ann", nil, small())
		a.target.Start = func(student.Limits) explain.Session {
			sessions = append(sessions, recording{LeaderFunc: program, ops: map[group.Op]bool{}})
			return sessions[len(sessions)-1]
		}
		levels := slices.DeleteFunc(newResults(small()), func(l *levelResult) bool { return !l.Op().IsStrategy() })
		if err := a.runLevels(t.Context(), levels, visibleRules); err != nil {
			t.Fatal(err)
		}

		used := slices.DeleteFunc(sessions, func(s recording) bool { return len(s.ops) == 0 })
		if len(used) != test.processes {
			t.Errorf("with %v: %d processes, want %d", test.written, len(used), test.processes)
		}
		for _, level := range levels {
			if want := slices.Contains(test.written, level.Op()); level.rules[0].passed() != want {
				t.Errorf("with %v: %s passes: %v", test.written, level.ID, !want)
			}
		}
	}
}

// A level has one process, and no rule gets a second try in another.
func TestWrongAnswerStands(t *testing.T) {
	t.Parallel()
	level := newResults(small())[0]
	inFirstRule := 0
	for _, test := range level.Rules[0].Tests {
		inFirstRule += len(test.Requests())
	}

	a := newInProcess("ann", nil, small())
	a.target.Start = func(student.Limits) explain.Session { return &wearing{lifetime: inFirstRule} }
	if err := a.runLevels(t.Context(), []*levelResult{level}, visibleRules); err != nil {
		t.Fatal(err)
	}
	for i, rule := range level.rules {
		if rule.passed() != (i == 0) {
			t.Errorf("%s: passed is %v", rule.File, rule.passed())
		}
	}
}

func hangingWithThreeMembers(req group.Request) group.Answer {
	if len(req.Members) == 3 {
		return hang
	}
	return making("last-topic-only")(req)
}

func mistakeIDs(r *report.Report) string {
	var ids []string
	for _, p := range r.Problems {
		ids = append(ids, p.ID)
	}
	return strings.Join(ids, " ")
}

// In practice a timeout ends only its own level, and is explained in the order of the rules.
func TestTimeoutWaitsItsTurn(t *testing.T) {
	t.Parallel()
	r := grade(t, small(), hangingWithThreeMembers)
	if ids := mistakeIDs(r); ids != "last-topic-only no-answer" || len(r.Problems[1].Case.Members) != 3 {
		t.Errorf("the problems are %+v", r.Problems)
	}

	whole, err := Score(t.Context(), gradertest.LeaderFunc(hangingWithThreeMembers), small())
	if err != nil {
		t.Fatal(err)
	}
	if r.Points == 0 || r.Points != whole.Levels[0].Points || whole.Levels[1].Points == 0 {
		t.Errorf("practice has %+v, and a whole run %+v", r.Score, whole.Score)
	}

	// These are the other rules of level 2.
	const want = `Not run after a timeout (first in "Ranges"): 3 rules.`
	if got := r.SkippedInWords(); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

// In practice every limit ends a level as a timeout does, but a final grading runs all rules.
func TestLimitEndsItsLevel(t *testing.T) {
	t.Parallel()
	const (
		memory  = `Not run after a memory limit (first in "Ranges"): 3 rules.`
		threads = `Not run after a limit on files or threads (first in "Ranges"): 3 rules.`
	)

	for name, test := range map[string]struct {
		fault group.Fault
		want  string
	}{
		"memory":             {fault: group.Fault{OverLimit: true, Cause: group.OutOfMemory}, want: memory},
		"full heap":          {fault: group.Fault{FullHeap: true, Cause: group.OutOfMemory}, want: memory},
		"threads":            {fault: group.Fault{OverLimit: true, Cause: group.Exhausted}, want: threads},
		"refused allocation": {fault: group.Fault{Cause: group.OutOfMemory}},
		"panic":              {},
	} {
		test.fault.Kind = group.Exited
		program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
			if req.Op == group.Assign && len(req.Members) == 3 {
				return group.Answer{Fault: &test.fault}
			}
			return correct(req)
		})
		if got := grade(t, small(), program).SkippedInWords(); got != test.want {
			t.Errorf("%s: got %q, want %q", name, got, test.want)
		}

		whole, err := Score(t.Context(), program, small())
		if err != nil || whole.Levels[1].Points == 0 {
			t.Errorf("%s: a final grading gives %+v, %v", name, whole.Levels[1].Score, err)
		}
	}
}

func TestEachLimitThatSkipsRulesIsNamed(t *testing.T) {
	t.Parallel()
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		if req.Op == group.Decode {
			return hang
		}
		return group.Answer{Fault: &group.Fault{Kind: group.Exited, FullHeap: true, Cause: group.OutOfMemory}}
	})

	const want = "Not run after a timeout and a memory limit ("
	if got := grade(t, small(), program).SkippedInWords(); !strings.HasPrefix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A decoder that believes a false length is still correct for valid bytes.
func TestMemoryForInvalidBytesEndsNoLevel(t *testing.T) {
	t.Parallel()
	full := group.Answer{Fault: &group.Fault{Kind: group.Exited, OverLimit: true, Cause: group.OutOfMemory}}
	heap := group.Answer{Fault: &group.Fault{Kind: group.Exited, FullHeap: true, Cause: group.OutOfMemory}}
	invalid := course.Request{Judge: func(a group.Answer) []string {
		if a.Refusal == "" {
			return []string{"the bytes are invalid"}
		}
		return nil
	}}

	for answer, wantsRest := range map[*group.Answer]bool{&full: true, &heap: true, &hang: false} {
		first := &course.Test{Requests: func() []course.Request { return []course.Request{invalid} }}
		rules := []*course.Rule{{Name: "Invalid", Tests: []*course.Test{first}}, {Tests: []*course.Test{testOf("a")}}}
		c := &course.Course{Levels: []*course.Level{{Rules: rules}}}
		levels := newResults(c)

		a := newInProcess("ann", gradertest.LeaderFunc(func(group.Request) group.Answer { return *answer }), c)
		err := a.runLevels(t.Context(), levels, visibleRules)
		if err != nil || levels[0].rules[1].hasRun() != wantsRest {
			t.Errorf("after %+v, the next rule has run: %v (%v)", answer.Fault, !wantsRest, err)
		}
	}
}

func TestTimeoutKeepsLaterLevels(t *testing.T) {
	t.Parallel()
	r := grade(t, small(), func(req group.Request) group.Answer {
		if req.Op == group.Decode {
			return hang
		}
		return correct(req)
	})
	if r.Points != 20+10 {
		t.Errorf("got %+v", r.Scorecard)
	}
}

// A timeout in a level without points costs nothing.
func TestTimeoutBeyondTheScore(t *testing.T) {
	t.Parallel()
	a := newInProcess("ann", gradertest.LeaderFunc(func(req group.Request) group.Answer {
		if req.Op == group.RoundRobin && len(req.Members) == 3 {
			return hang
		}
		return correct(req)
	}), small())

	r, err := a.grade(t.Context())
	if err != nil || r.Points != 50 || r.Problems[0].ID != mistake.NoAnswer {
		t.Errorf("%v: %+v, %s", err, r.Score, r.Next)
	}
}

func TestTimeoutInAnOptionalRuleKeepsTheScore(t *testing.T) {
	t.Parallel()
	c := changedCourse(t, gradertest.Course(), func(dir string) error {
		return os.Rename(filepath.Join(dir, "4-static", "1-static-members.feature"),
			filepath.Join(dir, "2-range", "0-optional.feature"))
	})
	a := newInProcess("ann", gradertest.LeaderFunc(func(req group.Request) group.Answer {
		if len(req.Members) > 0 && req.Members[0].InstanceID != nil {
			return hang
		}
		return correct(req)
	}), c)

	if r, err := a.grade(t.Context()); err != nil || r.Points != 50 {
		t.Errorf("%v: %+v", err, r.Scorecard)
	}
}

// Explaining sends failed requests again and shrinks them, so it must not get those of a hidden rule.
func TestHiddenRulesAreNotExplained(t *testing.T) {
	t.Parallel()
	c := withHiddenRule(t)
	a := newInProcess("ann", gradertest.LeaderFunc(func(req group.Request) group.Answer {
		if isSecret(req) {
			return refusal
		}
		return making("arrival-order")(req)
	}), c)

	results := newResults(c)
	counted, _ := splitLevels(results)
	for _, rules := range []ruleSet{visibleRules, hiddenRules} {
		if err := a.runCounted(t.Context(), counted, rules); err != nil {
			t.Fatal(err)
		}
	}

	parts := a.failingParts(results)
	if len(parts) == 0 {
		t.Fatal("there is nothing to explain")
	}
	for _, part := range parts {
		for _, answered := range part.Cases {
			if isSecret(answered.Request) {
				t.Errorf("the part %s has the hidden request", part.Op)
			}
		}
	}
}

// A program could repeat a hidden request in any later answer, so there is none. The levels without
// points are tested before that, and mistakes are explained.
func TestHiddenRulesRunLast(t *testing.T) {
	t.Parallel()
	const costsPoints, costsNothing = "arrival-order", "turn-starts-over"

	for _, id := range []string{costsPoints, costsNothing} {
		var mu sync.Mutex
		var isHidden []bool
		grade(t, withHiddenRule(t), func(req group.Request) group.Answer {
			mu.Lock()
			defer mu.Unlock()
			isHidden = append(isHidden, isSecret(req))
			return making(id)(req)
		})

		if first := slices.Index(isHidden, true); first < 0 || slices.Contains(isHidden[first:], false) {
			t.Errorf("%s: the first hidden request is number %d of %d", id, first, len(isHidden))
		}
	}
}

// A program could spell out a hidden request by the way in which it fails. So an error, a crash and a
// timeout give the same report, and none keeps the next hidden rule from running.
func TestHiddenRuleRevealsOnlyThatItFails(t *testing.T) {
	t.Parallel()
	const scenario = `
  Scenario: %[1]d partitions
    Given topic "a" has %[1]d partitions
    And member "m" subscribes to "a"
    When the leader assigns the partitions
    Then every member is in the answer
`
	const random = `
  Scenario: Random groups
    Given 5 random requests
    When the leader assigns the partitions
    Then every answer is correct
`
	c := changedCourse(t, gradertest.Course(), func(dir string) error {
		gradertest.Tree{
			"2-range/5-exam.feature": "@hidden @points:10\nFeature: Exam\n" +
				fmt.Sprintf(scenario, 1001) + fmt.Sprintf(scenario, 1002) + random,
			"2-range/6-exam.feature": "@hidden @points:1\nFeature: Next exam\n" + fmt.Sprintf(scenario, 1003),
		}.Write(t, dir)
		return nil
	})

	failAt := func(partitions int32, answer group.Answer) *report.Report {
		return grade(t, c, func(req group.Request) group.Answer {
			if len(req.Topics) > 0 && req.Topics[0].Partitions == partitions {
				return answer
			}
			return correct(req)
		})
	}
	want := failAt(1001, refusal)
	if want.Of-want.Points != 10 {
		t.Fatalf("only the first exam must fail, but the program has %s", want.PointsInWords())
	}

	for name, got := range map[string]*report.Report{
		"an error in the second test": failAt(1002, refusal),
		"a crash":                     failAt(1001, crash),
		"a timeout":                   failAt(1001, hang),
	} {
		if diff := cmp.Diff(asJSON(t, want), asJSON(t, got)); diff != "" {
			t.Errorf("%s changes the report:\n%s", name, diff)
		}
	}
}
