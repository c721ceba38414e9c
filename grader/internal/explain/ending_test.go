package explain

import (
	"testing"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

func faulty(kind group.FaultKind, cause group.Cause) group.Answer {
	return group.Answer{Fault: &group.Fault{Kind: kind, Cause: cause}}
}

// groupWith returns a request to assign so many partitions to one member.
func groupWith(partitions int32) group.Request {
	return group.Request{
		Op:      group.Assign,
		Topics:  []group.Topic{{Name: "a", Partitions: partitions}},
		Members: []group.Member{{ID: "c1", Topics: []string{"a"}}},
	}
}

func TestDescribeEnd(t *testing.T) {
	const (
		loop = "The usual cause is a loop that never ends. The recording stops at ann/a.go:9."
		last = "The last line that ran is ann/a.go:9."
	)
	var (
		hang     = faulty(group.TimedOut, "")
		noMemory = faulty(group.Exited, group.OutOfMemory)
		refusal  = group.Answer{Refusal: "too short"}

		visits  = []trace.Visit{{File: "a.go", Line: 9}, {File: "a.go", Line: 12}}
		line    = text.Place{File: "a.go", Line: 9}
		stopped = Problem{Trace: &trace.Trace{Visits: visits, LastLine: line, Stopped: true}}
		ended   = Problem{Trace: &trace.Trace{Visits: visits, LastLine: line}}
	)

	for name, test := range map[string]struct {
		request *group.Request // The default is a small group.
		got     group.Answer
		problem Problem
		ownMain bool
		want    string
	}{
		"a hang":             {got: hang, problem: stopped, want: loop},
		"a hang that prints": {got: faulty(group.TimedOut, group.Flood), problem: stopped, want: loop},
		"a hang in own main": {got: hang, problem: stopped, ownMain: true, want: loop},
		"no memory":          {got: noMemory, problem: stopped, want: loop},
		"a fact about the case": {
			got: hang, problem: Problem{Trace: stopped.Trace, Detail: "A fact."}, want: loop + " A fact.",
		},

		"one huge allocation":        {got: noMemory, problem: ended},
		"no memory for a large case": {got: noMemory, problem: stopped, request: new(groupWith(3000))},
		"a hang on invalid bytes":    {got: hang, problem: stopped, request: &group.Request{Op: group.Decode}},
		"a crash after a long loop":  {got: faulty(group.Exited, group.Panicked), problem: stopped},
		"a slow rule":                {got: faulty(group.TimedOut, group.Slow), problem: stopped},
		"an ignored request":         {got: faulty(group.TimedOut, group.Ignored), problem: stopped},
		"an unreadable answer":       {got: faulty(group.TimedOut, group.Unreadable), problem: stopped},
		"a named cause":              {got: hang, problem: Problem{Trace: stopped.Trace, ID: mistake.OldValues}},
		"advice of its own":          {got: hang, problem: Problem{Trace: stopped.Trace, Hint: "Check it."}},
		"no trace":                   {got: hang},
		"a trace that failed":        {got: refusal, problem: Problem{Trace: &trace.Trace{Failure: "No."}}},

		"an error":                   {got: refusal, problem: ended, want: last},
		"an error after a long loop": {got: refusal, problem: stopped},
		"an error in own main":       {got: refusal, problem: ended, ownMain: true},
		"an error with a place": {
			got: group.Answer{Refusal: "too short", Place: text.Place{File: "a.py", Line: 3}}, problem: ended,
		},
	} {
		req := groupWith(1)
		if test.request != nil {
			req = *test.request
		}
		p := test.problem
		p.Case = NewDrawing(counterexample.New(req, test.got))

		if p.DescribeEnd("ann", !test.ownMain); p.Detail != test.want {
			t.Errorf("%s: got %q, want %q", name, p.Detail, test.want)
		}
	}
}

func TestPrintingIsBlamedOnlyOnALargeCase(t *testing.T) {
	floods := func(group.Request) group.Answer { return faulty(group.TimedOut, group.Flood) }

	for partitions, want := range map[int32]string{1: "no-answer", 3000: "too-much-output"} {
		problems := problemsOn(t, floods, []group.Request{groupWith(partitions)}, (*counterexample.Case).Wrong)
		if problems[0].ID != want {
			t.Errorf("%d partitions: got %s, want %s", partitions, problems[0].ID, want)
		}
	}
}
