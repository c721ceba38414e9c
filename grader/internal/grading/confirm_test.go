package grading

import (
	"context"
	"errors"
	"strings"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
)

// machine is a program and its control, which do what a script says. Each request takes one letter
// of it: the program passes (p), is wrong (w), answers with an error (e), crashes (c), crashes with a
// bug (b) or hangs (h). The control works (+) or not (-).
type machine struct {
	inProcess
	t      *testing.T
	script string
}

var errMachine = errors.New("the machine is broken")

func (m *machine) next(allowed string) byte {
	if m.script == "" || !strings.Contains(allowed, m.script[:1]) {
		m.t.Errorf("the grader wants one of %q, but the script goes on with %q", allowed, m.script)
		return allowed[0]
	}
	letter := m.script[0]
	m.script = m.script[1:]
	return letter
}

func (m *machine) Send(context.Context, group.Request) (group.Answer, error) {
	wrong := group.Answer{Fault: &group.Fault{Kind: group.Malformed}}
	answers := map[byte]group.Answer{'w': wrong, 'e': {Refusal: "no space left"}, 'c': crash, 'h': hang}
	answers['b'] = group.Answer{Fault: &group.Fault{Kind: group.Exited, IsBug: true}}
	return answers[m.next("pwecbh")], nil
}

func (m *machine) Run(context.Context, group.Request) error {
	if m.next("+-") == '-' {
		return errMachine
	}
	return nil
}

func TestOnlyConfirmedFaultsCostPoints(t *testing.T) {
	const notGraded = -1

	for script, want := range map[string]int{
		"p": 5, "w": 0, "b": 0, // no answer is in doubt
		"c+c+c+c+": 0, "h+h+": 0,
		"c+p": 5, "h+p": 5, "c+c+c+p": 5,
		"c+w": 0, "c+b": 0, "e+e+e+e+": 0, "e+p": 5, "e-": notGraded,
		"c-": notGraded, "h+h-": notGraded, "c+c+c+c-": notGraded,
	} {
		for _, rules := range []ruleSet{visibleRules, hiddenRules} {
			rule := &course.Rule{Points: 5, Counts: true, Hidden: rules == hiddenRules}
			rule.Tests = []*course.Test{testOf("a")}
			c := &course.Course{Levels: []*course.Level{{Rules: []*course.Rule{rule}}}}
			m := &machine{t: t, script: script}
			a := &attempt{Settings: Settings{Mode: Final, Limits: student.DefaultLimits()}, course: c}
			a.target.Start = func(student.Limits) explain.Session { return m }
			a.newControl = func() (control, error) { return m, nil }

			results := newResults(c)
			got := notGraded
			if err := a.runCounted(t.Context(), results, rules); !errors.Is(err, errMachine) {
				got = score(results).Points
			}
			if got != want || m.script != "" {
				t.Errorf("%s: got %d points, want %d; not used: %q", script, got, want, m.script)
			}
		}
	}
}
