package mistake

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// subject is a leader in this process that can be diagnosed.
type subject struct{ group.Leader }

func (subject) Close() {}

// diagnose diagnoses a leader that was asked no checks.
func diagnose(l group.Leader) Diagnosis { return diagnoseWithin(time.Hour, l) }

// diagnoseStrategy does the same for a strategy beyond the lesson.
func diagnoseStrategy(strategy group.Op, l group.Leader) Diagnosis {
	return Diagnose(context.Background(), subject{l}, nil, Options{Strategy: strategy, Seed: 1, Random: 300})
}

func diagnoseWithin(budget time.Duration, l group.Leader) Diagnosis {
	// One mistake shows only where a name can have 32,768 bytes or more. Such
	// questions are among the checks alone.
	longName := slices.Concat([]byte{0, 0, 0, 0, 0, 1, 0x80, 0}, make([]byte, 1<<15), []byte{0xff, 0xff, 0xff, 0xff})
	questions := []group.Question{{Op: group.Decode, Metadata: longName}}
	answers, _ := l.Ask(context.Background(), questions)
	return Diagnose(context.Background(), subject{l}, NewEvidence(questions, answers, true), Options{Seed: 1, Random: 300, Budget: budget})
}

// named returns the ids of the mistakes that a diagnosis names.
func named(d Diagnosis) string {
	var ids []string
	for _, f := range d.Findings {
		ids = append(ids, f.ID)
		if f.OneOf != nil {
			ids = append(ids, fmt.Sprintf("one of %q", f.OneOf))
		}
	}
	return strings.Join(ids, " + ")
}

// strategies are the parts beyond the lesson.
var strategies = []Part{RoundRobin, Sticky, Cooperative}

func TestEveryVariantIsNamedAlone(t *testing.T) {
	for _, m := range Catalogue() {
		for i, k := range m.Variants {
			t.Run(fmt.Sprintf("%s/%d", m.ID, i+1), func(t *testing.T) {
				t.Parallel()
				want := m.ID
				if k == (reference.Knobs{Unsigned: reference.UnsignedError}) { // alone, it only leads to errors
					want = "null-user-data-refused"
				}
				l := reference.Leader{Knobs: k}
				if !m.Op().IsStrategy() {
					if got := named(diagnoseWithin(0, l)); got != want {
						t.Errorf("%+v was named %q", k, got)
					}
				}
				for _, part := range strategies {
					if !m.isMadeIn(part) {
						continue
					}
					if got := named(diagnoseStrategy(Levels[part].Op, l)); got != want && (got != "" || m.Part == part) {
						t.Errorf("%+v was named %q in %s", k, got, Levels[part].Op)
					}
				}
			})
		}
	}
}

func TestRightLeaderHasNoFindings(t *testing.T) {
	for _, part := range strategies {
		if d := diagnoseStrategy(Levels[part].Op, reference.Leader{}); d.Wrong || d.Unfinished {
			t.Errorf("%s: a right leader was named %q", Levels[part].Op, named(d))
		}
	}
	d := diagnose(reference.Leader{})
	if len(d.Findings) > 0 || d.Wrong || len(d.Unexplained) > 0 {
		t.Errorf("a right leader was named %q, unexplained: %v", named(d), d.Unexplained)
	}
	if !d.Complete || d.Groups != mostSmall {
		t.Errorf("it was asked only about %d groups", d.Groups)
	}
}

// answering is a leader that is a function from question to answer.
type answering func(group.Question) group.Answer

func (l answering) Ask(_ context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	answers := make([]group.Answer, len(questions))
	for i, q := range questions {
		answers[i] = l(q)
	}
	return answers, group.Run{}
}

func TestFindings(t *testing.T) {
	right := reference.Leader{}
	calls := 0
	for name, c := range map[string]struct {
		answer answering
		want   string
		detail string
	}{
		"a mistake that shows only in lead": {func(q group.Question) group.Answer {
			return reference.Leader{Knobs: reference.Knobs{ArrivalOrder: q.Op == group.Lead}}.Answer(q)
		}, "arrival-order", "only when your program does both steps"},
		"assign is not written": {func(q group.Question) group.Answer {
			if q.Op == group.Decode {
				return right.Answer(q)
			}
			return group.Answer{Refusal: "AssignRange is not implemented yet"}
		}, NotImplemented, "Not written yet: AssignRange."},
		"decode returns nothing": {func(q group.Question) group.Answer {
			if q.Op == group.Decode {
				return group.Answer{Subscription: &group.Subscription{}}
			}
			return right.Answer(group.Question{Op: group.Assign, Topics: q.Topics, Members: q.Members})
		}, "", ""},
		"lead is not written": {func(q group.Question) group.Answer {
			if q.Op == group.Lead {
				return group.Answer{Refusal: "unknown op"}
			}
			return right.Answer(q)
		}, "", ""},
		"an answer that changes": {func(q group.Question) group.Answer {
			calls++
			return reference.Leader{Knobs: reference.Knobs{ArrivalOrder: calls%2 == 0}}.Answer(q)
		}, Nondeterministic, ""},
	} {
		t.Run(name, func(t *testing.T) {
			d := diagnose(c.answer)
			if named(d) != c.want || c.detail != "" && !strings.Contains(d.Findings[0].Detail, c.detail) {
				t.Errorf("named %q: %+v", named(d), d.Findings)
			}
			if d.Findings == nil && d.Unexplained == nil {
				t.Error("there is nothing to say")
			}
		})
	}
}

// remembering is a program that keeps a value from the question before.
type remembering struct{ kept reference.Knobs }

func (l *remembering) Close() { l.kept = reference.Knobs{} }

func (l *remembering) Ask(_ context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	answers := make([]group.Answer, len(questions))
	for i, q := range questions {
		answers[i] = reference.Leader{Knobs: l.kept}.Answer(q)
		l.kept = reference.Knobs{ArrivalOrder: len(q.Members) > 2}
	}
	return answers, group.Run{}
}

func TestOldValues(t *testing.T) {
	if d := Diagnose(context.Background(), &remembering{}, nil, Options{Seed: 1, Random: 300}); named(d) != OldValues {
		t.Errorf("named %q", named(d))
	}
}

// A program has to be started again after each crash, so one that crashes
// again and again must not be asked for long, even if the first crash comes
// late.
func TestCrashesAreFew(t *testing.T) {
	const most = 30
	crashes := 0
	l := answering(func(q group.Question) group.Answer {
		subscriptions := 0
		for _, m := range q.Members {
			subscriptions = 10*subscriptions + len(m.Topics)
		}
		if q.Op == group.Assign && len(q.Members) == 3 && len(q.Topics) == 2 && subscriptions == 2 {
			crashes++
			return group.Answer{Fault: &group.Fault{Kind: group.Exited}}
		}
		return reference.Leader{}.Answer(q)
	})
	if d := diagnose(l); named(d) != Crash || crashes > most {
		t.Errorf("named %q after %d crashes", named(d), crashes)
	}
}

// How many questions fit into the budget depends on how busy the machine is.
// What is said about a wrong program must not.
func TestFindingsDoNotDependOnTheBudget(t *testing.T) {
	usuallyArrival := answering(func(q group.Question) group.Answer {
		k := reference.Knobs{ArrivalOrder: true}
		if len(q.Members) > 0 && q.Members[0].ID > "t" {
			k = reference.Knobs{RangeLength: reference.RoundedUp}
		}
		return reference.Leader{Knobs: k}.Answer(q)
	})
	short, long := diagnoseWithin(time.Nanosecond, usuallyArrival), diagnose(usuallyArrival)
	if len(short.Unexplained) == 0 || !reflect.DeepEqual(short.Findings, long.Findings) || !reflect.DeepEqual(short.Unexplained, long.Unexplained) {
		t.Errorf("%+v\n%+v", short, long)
	}
}
