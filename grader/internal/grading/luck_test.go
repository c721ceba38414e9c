package grading

import (
	"context"
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/explain"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student"
)

// dice is a program whose answers depend on how many requests it has got, in all and in its process. The
// first count stands for chance, and the second for state.
type dice struct {
	isWrong         func(d *dice) bool // isWrong decides the answer to the letter l.
	varies          func(d *dice) int  // varies chooses among the wrong answers to the letter v.
	sent, inProcess int
}

func (d *dice) Close() { d.inProcess = 0 }

func (d *dice) Send(_ context.Context, req group.Request) (group.Answer, error) {
	d.sent++
	d.inProcess++

	version := 0
	if req.Metadata[0] == 'v' {
		version = 1 + d.varies(d)
	} else if d.isWrong(d) {
		version = 1
	}
	return group.Answer{Subscription: &group.Subscription{Version: int16(version)}}, nil
}

// ruleOfLetter returns a rule of 5 points with one request, whose correct answer has version 0.
func ruleOfLetter(letter byte, isHidden bool) *course.Rule {
	request := course.Request{
		Request: group.Request{Op: group.Decode, Metadata: []byte{letter}},
		Judge: func(a group.Answer) []string {
			if a.Subscription.Version != 0 {
				return []string{"wrong"}
			}
			return nil
		},
	}
	test := &course.Test{Op: group.Decode, Requests: func() []course.Request { return []course.Request{request} }}
	return &course.Rule{Points: 5, Counts: true, Hidden: isHidden, Tests: []*course.Test{test}}
}

func TestLuckEarnsNoRule(t *testing.T) {
	var (
		never    = func(*dice) bool { return false }
		rarely   = func(d *dice) bool { return d.sent > 2 && d.sent%8 == 0 && d.inProcess > 1 }
		later    = func(d *dice) bool { return d.inProcess > 1 }
		constant = func(*dice) int { return 0 }
		byChance = func(d *dice) int { return d.sent }
		byState  = func(d *dice) int { return d.inProcess }
	)

	for name, c := range map[string]struct {
		program dice
		mode    Mode
		want    int
	}{
		"flaky":                   {dice{isWrong: rarely, varies: byChance}, Final, 0},
		"flaky, but not here":     {dice{isWrong: never, varies: byChance}, Final, 5},
		"flaky, in practice":      {dice{isWrong: rarely, varies: byChance}, Practice, 5},
		"always wrong alike":      {dice{isWrong: later, varies: constant}, Final, 5},
		"wrong because of a list": {dice{isWrong: later, varies: byState}, Final, 5},
	} {
		for _, isHidden := range []bool{false, true} {
			program := c.program
			rules := []*course.Rule{ruleOfLetter('l', isHidden), ruleOfLetter('v', false)}
			if got := pointsFor(t, &program, c.mode, rules); got != c.want {
				t.Errorf("%s, hidden: %v: got %d points, want %d", name, isHidden, got, c.want)
			}
		}
	}
}

func TestCorrectProgramIsAskedOnce(t *testing.T) {
	program := &dice{isWrong: func(*dice) bool { return false }}
	rules := []*course.Rule{ruleOfLetter('l', false), ruleOfLetter('l', true)}
	if points := pointsFor(t, program, Final, rules); points != 10 || program.sent != 2 {
		t.Errorf("%d points for %d requests", points, program.sent)
	}
}

func pointsFor(t *testing.T, program *dice, mode Mode, rules []*course.Rule) int {
	c := &course.Course{Levels: []*course.Level{{Rules: rules}}}
	a := &attempt{Settings: Settings{Mode: mode, Limits: student.DefaultLimits()}, course: c}
	a.target.Start = func(student.Limits) explain.Session { return program }

	results := newResults(c)
	for _, set := range []ruleSet{visibleRules, hiddenRules} {
		if err := a.runCounted(t.Context(), results, set); err != nil {
			t.Fatal(err)
		}
	}
	return score(results).Points
}
