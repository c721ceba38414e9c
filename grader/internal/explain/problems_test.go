package explain

import (
	"context"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
	"muster/grader/internal/kafka/reference"
)

// printing is a program that prints the same for every question.
type printing struct {
	gradertest.LeaderFunc
	output string
}

func (p printing) Printed(context.Context, group.Question) (string, error) { return p.output, nil }

// firstProblem returns what is said first about a program whose step has some of the cases.
func firstProblem(t *testing.T, program printing, op group.Op, isInStep func(*evidence.Case) bool) Problem {
	cases := evidence.Ask(t.Context(), program, questions.Draw(op, 1, 200))
	part := Part{Op: op, Program: program, Cases: cases, Steps: []Step{{Failed: cases.Filter(isInStep)}}}
	return part.drafts(t.Context())[0].problem(t.Context())
}

func failingWith(fault group.Fault) gradertest.LeaderFunc {
	return func(group.Question) group.Answer { return group.Answer{Fault: &fault} }
}

func TestExampleAndHintAreAboutTheCaseShown(t *testing.T) {
	program := printing{LeaderFunc: func(q group.Question) group.Answer {
		answer := reference.Leader{}.Answer(q)
		if s := answer.Subscription; s != nil && len(q.Metadata)%2 == 1 {
			s.Version ^= 1
			return answer
		}
		return group.Answer{Refusal: "even"}
	}}

	for rest := range 2 {
		p := firstProblem(t, program, group.Decode, func(c *evidence.Case) bool {
			return len(c.Question.Metadata)%2 == rest
		})

		example, hint := "For example, you return the wrong version.", "The version is"
		if p.Case.Evidence.Got.Refusal != "" {
			example, hint = "For example, you refuse valid bytes.", "this error"
		}
		if !strings.HasSuffix(p.Title, example) || !strings.Contains(p.Hint, hint) {
			t.Errorf("%q and %q are said about %s", p.Title, p.Hint, p.Case.Got)
		}
	}
}

func TestCrashIsExplainedByItsCause(t *testing.T) {
	for _, test := range []struct {
		op    group.Op
		cause group.Cause
		want  string
	}{
		{op: group.Decode, cause: group.OutOfRange, want: "which byte"},
		{op: group.Assign, cause: group.OutOfRange, want: "the list"},
		{op: group.Assign, cause: group.MissingValue, want: "missing"},
		{op: group.Assign, cause: group.DivisionByZero, want: "divide"},
		{op: group.Assign, cause: group.Deadlock, want: "wait"},
		{op: group.Assign, cause: group.StackOverflow, want: "calls itself"},
		{op: group.Decode, cause: group.OutOfMemory, want: "large"},
		{op: group.Decode, cause: group.Finished, want: "a call of exit"},
		{op: group.Assign, want: "error message"},
	} {
		program := printing{LeaderFunc: failingWith(group.Fault{Kind: group.Exited, Cause: test.cause})}
		if p := firstProblem(t, program, test.op, (*evidence.Case).Wrong); !strings.Contains(p.Hint, test.want) {
			t.Errorf("%s, %q: the hint is %q", test.op, test.cause, p.Hint)
		}
	}
}

func TestQuotedOutputIsNotShownAgain(t *testing.T) {
	exits := failingWith(group.Fault{Kind: group.Exited, Detail: "it ended: no topic 1", Quote: "no topic 1"})
	for output, want := range map[string]string{"no topic 1": "", "1": "1"} {
		p := firstProblem(t, printing{LeaderFunc: exits, output: output}, group.Decode, (*evidence.Case).Wrong)
		if p.Case.Printed != want {
			t.Errorf("of %q, %q is shown", output, p.Case.Printed)
		}
	}
}

func TestTooManyPartitionsAreNoFaultOfForm(t *testing.T) {
	tripled := func(q group.Question) group.Answer {
		q.Topics = slices.Clone(q.Topics)
		for i := range q.Topics {
			q.Topics[i].Partitions *= 3
		}
		return reference.Leader{}.Answer(q)
	}
	oneEntry := reference.Leader{Knobs: reference.Knobs{OneEntry: true}}.Answer

	for want, answer := range map[string]gradertest.LeaderFunc{"": tripled, "same-entry-for-all": oneEntry} {
		program := printing{LeaderFunc: func(q group.Question) group.Answer {
			if len(q.Members) > 3 {
				return group.Answer{Fault: &group.Fault{Kind: group.Malformed, Cause: group.Oversized}}
			}
			return answer(q)
		}}

		cases := evidence.Ask(t.Context(), program, questions.Draw(group.Assign, 1, 200))
		part := Part{Op: group.Assign, Program: program, Cases: cases, Steps: []Step{{Failed: cases}}}
		for _, d := range part.drafts(t.Context()) {
			if d.ID != want || strings.Contains(d.Title, "form") {
				t.Errorf("got %q (%s), want the name %q", d.Title, d.ID, want)
			}
		}
	}
}

func TestConditionCanBeAboutWhatMembersHad(t *testing.T) {
	program := printing{LeaderFunc: func(q group.Question) group.Answer {
		for _, topic := range q.Topics {
			if len(q.Before()[0].Owners(topic.Name)) > 0 {
				return group.Answer{Refusal: "owned"}
			}
		}
		return reference.Leader{}.Answer(q)
	}}

	p := firstProblem(t, program, group.Sticky, (*evidence.Case).Wrong)
	if !strings.Contains(p.Title, "a member had a partition before") {
		t.Errorf("the title is %q", p.Title)
	}
}

// Version 0 would make a simpler case, but that is wrong for a reason of a later step.
func TestShrinkingKeepsTheFirstWrongField(t *testing.T) {
	program := printing{LeaderFunc: func(q group.Question) group.Answer {
		answer := reference.Leader{}.Answer(q)
		if s := answer.Subscription; s != nil {
			*s = group.Subscription{Version: 2 * s.Version, Topics: []string{"a"}}
		}
		return answer
	}}

	hasWrongVersion := func(c *evidence.Case) bool {
		return c.Got.Subscription != nil && c.Got.Subscription.Version != c.Expected.Subscription.Version
	}
	if p := firstProblem(t, program, group.Decode, hasWrongVersion); !hasWrongVersion(p.Case.Evidence) {
		t.Errorf("%q is said about %s", p.Title, p.Case.Got)
	}
}
