package explain

import (
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/student"
)

// inProcess is a session without a process.
type inProcess struct{ gradertest.LeaderFunc }

func (inProcess) Close() {}

// problemsOf200 returns what is said about a program whose step has some of its answers to 200 requests.
func problemsOf200(
	t *testing.T,
	f gradertest.LeaderFunc,
	op group.Op,
	isInStep func(*counterexample.Case) bool,
) []Problem {
	return problemsOn(t, f, generate.Draw(op, 1, 200), isInStep)
}

func problemsOn(
	t *testing.T,
	f gradertest.LeaderFunc,
	requests []group.Request,
	isInStep func(*counterexample.Case) bool,
) []Problem {
	op := requests[0].Op
	cases := counterexample.Send(t.Context(), f, requests)
	part := Part{Course: &course.Course{}, Op: op, Cases: cases, Rules: []FailedRule{{Failed: cases.Filter(isInStep)}}}
	program := Target{Start: func(student.Limits) Session { return inProcess{f} }, Limits: student.DefaultLimits()}

	problems, err := Problems(t.Context(), program, []Part{part}, TraceNothing)
	if err != nil {
		t.Fatal(err)
	}
	return problems
}

func firstProblem(
	t *testing.T,
	f gradertest.LeaderFunc,
	op group.Op,
	isInStep func(*counterexample.Case) bool,
) Problem {
	return problemsOf200(t, f, op, isInStep)[0]
}

func TestTitleIsAboutTheCaseShown(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		answer := reference.Leader{}.Answer(req)
		if s := answer.Subscription; s != nil && len(req.Metadata)%2 == 1 {
			s.Version ^= 1
			return answer
		}
		return group.Answer{Refusal: "even"}
	})

	for rest := range 2 {
		p := firstProblem(t, program, group.Decode, func(c *counterexample.Case) bool {
			return len(c.Request.Metadata)%2 == rest
		})

		want := []string{"you refuse valid bytes", "you return the wrong version"}[rest]
		if !strings.Contains(p.Title, want) {
			t.Errorf("%q is said about %s", p.Title, p.Case.Got)
		}
	}
}

func TestTooManyPartitionsAreNoFaultOfForm(t *testing.T) {
	tripled := func(req group.Request) group.Answer {
		req.Topics = slices.Clone(req.Topics)
		for i := range req.Topics {
			req.Topics[i].Partitions *= 3
		}
		return reference.Leader{}.Answer(req)
	}
	oneEntry := reference.Leader{OneEntry: true}.Answer

	for want, answer := range map[string]gradertest.LeaderFunc{"": tripled, "same-entry-for-all": oneEntry} {
		program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
			if len(req.Members) > 3 {
				return group.Answer{Fault: &group.Fault{Kind: group.Malformed, Cause: group.Oversized}}
			}
			return answer(req)
		})

		all := problemsOf200(t, program, group.Assign, (*counterexample.Case).Wrong)
		if len(all) != 1 || all[0].ID != want || strings.Contains(all[0].Title, "form") {
			t.Errorf("got %d problems, first %q, want one with the name %q", len(all), all[0].Title, want)
		}
	}
}

// Version 0 would make a simpler case, but that is wrong for a reason of a later step.
func TestShrinkingKeepsTheFirstWrongField(t *testing.T) {
	program := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		answer := reference.Leader{}.Answer(req)
		if s := answer.Subscription; s != nil {
			*s = group.Subscription{Version: 2 * s.Version, Topics: []string{"a"}}
		}
		return answer
	})

	hasWrongVersion := func(c *counterexample.Case) bool {
		return c.Got.Subscription != nil && c.Got.Subscription.Version != c.Expected.Subscription.Version
	}
	if p := firstProblem(t, program, group.Decode, hasWrongVersion); !hasWrongVersion(p.Case.Origin) {
		t.Errorf("%q is said about %s", p.Title, p.Case.Got)
	}
}

// A program that crawls on some requests is explained on the others, and soon.
func TestSlowProgramKeepsItsName(t *testing.T) {
	var took time.Duration
	wrong := reference.Leader{OneEntry: true}
	crawling := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		answer := wrong.Answer(req)
		if len(req.Members) > 2 {
			answer.Took = 200 * time.Millisecond
		}
		took += answer.Took
		return answer
	})

	requests := generate.Draw(group.Assign, 1, 1000)
	tested := counterexample.Send(t.Context(), wrong, requests[:50])
	rule := FailedRule{Failed: tested.Wrong(), Unsent: slices.Values(requests[50:])}
	parts := []Part{{Course: &course.Course{}, Op: group.Assign, Cases: tested, Rules: []FailedRule{rule}}}
	program := Target{Start: func(student.Limits) Session { return inProcess{crawling} }}

	problems, err := Problems(t.Context(), program, parts, TraceNothing)
	if err != nil {
		t.Fatal(err)
	}
	if p := problems[0]; p.ID != "same-entry-for-all" || len(p.Case.Members) != 2 || took > explainingTime {
		t.Errorf("after %v: %s, on %s", took, p.Title, p.Case.Request)
	}
}
