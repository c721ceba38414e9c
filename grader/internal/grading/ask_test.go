package grading

import (
	"context"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
)

// checkOf returns a check whose questions have one byte: 0 in the first few, and then name.
// An answer passes unless it is a refusal or a fault.
func checkOf(name byte, zeros, total int) *course.Check {
	judge := func(a group.Answer) []string {
		if a.Refusal != "" || a.Fault != nil {
			return []string{"wrong"}
		}
		return nil
	}

	probes := make([]course.Probe, total)
	for i := range probes {
		probes[i] = course.Probe{Question: group.Question{Op: group.Decode, Metadata: []byte{0}}, Judge: judge}
		if i >= zeros {
			probes[i].Question.Metadata[0] = name
		}
	}
	return &course.Check{Kind: course.Generated, Unseen: func() []course.Probe { return probes }}
}

func TestCheckIsAskedUntilItsVerdictIsKnown(t *testing.T) {
	refusingW := gradertest.LeaderFunc(func(q group.Question) group.Answer {
		if q.Metadata[0] == 'w' {
			return refusal
		}
		return group.Answer{}
	})

	checks := []*course.Check{checkOf('w', 0, 1000), checkOf('r', 0, 1000), checkOf('w', 999, 1000)}
	rule := newRuleVerdict(&course.Rule{Checks: checks})
	rule.ask(t.Context(), refusingW)

	alwaysWrong, right, wrongAtLast := rule.checks[0], rule.checks[1], rule.checks[2]
	if alwaysWrong.passed() || len(alwaysWrong.answers) != firstPortion {
		t.Errorf("a check is %s after %d wrong answers", alwaysWrong.status, len(alwaysWrong.answers))
	}
	if !right.passed() || len(right.answers) != 1000 || wrongAtLast.status != report.Failed {
		t.Errorf("the other checks are %s and %s", right.status, wrongAtLast.status)
	}

	askForEvidence(t.Context(), refusingW, rule.checks)
	if wrong := len(alwaysWrong.answers); wrong < enoughWrongAnswers || wrong > 2*enoughWrongAnswers {
		t.Errorf("the explanation gets %d wrong answers", wrong)
	}
}

// hangingAtH hangs at an h, and is not asked the rest of that call.
type hangingAtH struct{}

func (hangingAtH) Ask(_ context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	answers := make([]group.Answer, len(questions))
	hasHung := false
	for i, q := range questions {
		switch {
		case hasHung:
			answers[i].Fault = &group.Fault{Kind: group.NotAsked}
		case q.Metadata[0] == 'h':
			answers[i].Fault = &group.Fault{Kind: group.TimedOut}
			hasHung = true
		}
	}
	return answers, group.Run{}
}

func TestHangCostsNoOtherGeneratedCheck(t *testing.T) {
	for _, before := range []int{0, 20, 99} {
		checks := []*course.Check{checkOf('h', before, 100), checkOf('r', 0, 100)}
		rule := newRuleVerdict(&course.Rule{Checks: checks})
		rule.ask(t.Context(), hangingAtH{})

		if hanging, right := rule.checks[0], rule.checks[1]; hanging.status != report.Unanswered || !right.passed() {
			t.Errorf("a hang after %d answers: the checks are %s and %s", before, hanging.status, right.status)
		}
	}
}
