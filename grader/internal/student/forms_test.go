//go:build unix

package student

import (
	"context"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
)

// Some lines are no answers, so the question stays open.
func TestLinesThatAreNoAnswers(t *testing.T) {
	t.Parallel()
	var faults []fault
	for i, name := range []string{
		"string id", "fraction id", "null id", "no id", "capital ID", "negative id", "in a list", "NaN", "deep",
	} {
		faults = append(faults, fault{name, []int{i}, group.TimedOut, leftOut})
	}
	runFaulty(t, short, []faulty{
		{"some", "", faults},
		{"unknown ids", "", []fault{{"unknown ids", nil, group.Malformed, "your program prints lines, but none of them is an answer. An answer is a JSON object on a line of its own, " +
			`with the id of the request as a number. The first line is: {"id":(id),"assignment":{"m0":{"a":[0]}}}`}}},
	})
}

func TestForms(t *testing.T) {
	const form = "your answer has the wrong form: "
	const neither = form + `it has neither "assignment" nor an "error" message`
	const assignment = form + `"assignment" must be an object like {"consumer-1":{"orders":[0,1]}}`
	runFaulty(t, patient, []faulty{{"forms", "", []fault{
		{"fields twice", []int{0}, "", ""},
		{"broken UTF-8", []int{1}, "", ""},
		{"more fields", []int{2}, "", ""},
		{"null answer", []int{3}, group.Malformed, neither},
		{"id alone", []int{4}, group.Malformed, neither},
		{"capital field", []int{5}, group.Malformed, neither},
		{"empty error", []int{6}, group.Malformed, form + `the text of the "error" is empty`},
		{"number error", []int{7}, group.Malformed, form + `"error" must be a string`},
		{"list", []int{8}, group.Malformed, assignment},
		{"text partition", []int{9}, group.Malformed, assignment + "; the mistake is at /m/a/0"},
		{"null partition", []int{10}, group.Malformed, assignment + "; the mistake is at /m/a/0"},
		{"huge partition", []int{11}, group.Malformed, assignment + "; the mistake is at /m/a/0"},
	}}})
}

// An answer belongs to the question whose id it has.
func TestShiftedAnswers(t *testing.T) {
	t.Parallel()
	questions, right := twelve()
	answers, run := askAll(t, withFaults(t, "shifted"), testLimits(patient), questions)
	for i, got := range answers {
		if want := right[max(0, i-1)]; !group.Same(got, want) {
			t.Errorf("question %d: %v", i, group.Diff(want, got))
		}
	}
	if len(run.Notes) > 0 {
		t.Errorf("notes: %s", run.Notes)
	}
}

// When a limit of the run is reached, the other questions are not asked, and Ask
// returns soon.
func TestLimitsOfTheRun(t *testing.T) {
	done, cancel := context.WithCancel(context.Background())
	cancel()
	soon, few := testLimits(patient), testLimits(patient)
	soon.Run, few.Starts = 700*time.Millisecond, 4
	const timeUp = "the time for all requests together (700ms) was over before your program answered this"
	for _, c := range []struct {
		name   string
		fault  string
		ctx    context.Context
		limits Limits
		right  int // questions that are answered before
		detail string
	}{
		{"stopped before", "sleep@m4", done, testLimits(patient), 0, "the grader was stopped before your program answered this"},
		{"out of time", "sleep@m4", context.Background(), soon, 4, timeUp},
		{"out of time, closed", "closes stdout", context.Background(), soon, 0, timeUp},
		{"out of starts", "one answer", context.Background(), few, 4, "your program had to be started 4 times, so the grader stopped asking it"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			questions, right := twelve()
			l := withFaults(t, c.fault).Leader(c.limits)
			defer l.Close()
			answers, _ := l.Ask(c.ctx, questions)
			for i, got := range answers {
				if i < c.right && !group.Same(got, right[i]) {
					t.Errorf("question %d: %v", i, group.Diff(right[i], got))
				}
				if i >= c.right && (!got.HasFault(group.NotAsked) || got.Fault.Detail != c.detail) {
					t.Errorf("question %d: got %+v, want: %s", i, got.Fault, c.detail)
				}
			}
		})
	}
}
