package summary

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"muster/grader/internal/explain"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

// sharing returns a request in which c1 and c2 share the topic a.
func sharing(partitions int32) group.Request {
	return group.Request{
		Op:      group.Assign,
		Topics:  []group.Topic{{Name: "a", Partitions: partitions}},
		Members: []group.Member{{ID: "c1", Topics: []string{"a"}}, {ID: "c2", Topics: []string{"a"}}},
	}
}

func TestProblemsWithOneCaseStandTogether(t *testing.T) {
	// In each answer, c1 gets partition 0, and c2 gets the partitions in second.
	unnamed := func(rule string, partitions int32, observed string, second ...int32) explain.Problem {
		got := group.Answer{Assignment: group.Assignment{"c1": {"a": {0}}, "c2": {"a": second}}}
		drawing := explain.NewDrawing(counterexample.New(sharing(partitions), got))
		return explain.Problem{Level: "range", Rule: rule, Observed: observed, Case: drawing}
	}

	c := New()
	c.Guide = "../" + GuideFile
	for i, p := range []explain.Problem{
		0: unnamed("Idle", 1, "two owners", 0),
		1: unnamed("Idle", 1, "invented", 1),
		2: unnamed("Idle", 1, "invented", 1),
		3: unnamed("Idle", 3, "wrong sizes", 1, 2),
		4: unnamed("Idle", 3, "wrong sizes", 2, 1),
		5: unnamed("Idle", 4, "no owner"),
		6: unnamed("Idle", 5, "no owner"),
		7: unnamed("Order", 1, "invented", 1),
		8: numericOrder,
	} {
		c.Add(Entry{Upload: of(fmt.Sprint(i))}, graded(50, p))
	}
	c.Add(Entry{Upload: of("finished")}, graded(100, numericOrder))
	c.Finish(nil)

	var got []string
	for _, card := range c.Mistakes {
		line := fmt.Sprint(card.By, " ", card.Title)
		for _, answer := range card.Answers {
			line += fmt.Sprint(" ", answer.By)
		}
		if card.Case != nil {
			line += ", with a case"
		}
		got = append(got, line)
	}
	want := []string{
		`[0 1 2] Wrong on 1 partition for 2 members, in "Idle" [1 2] [0]`,
		`[3 4] Wrong on 3 partitions for 2 members, in "Idle": wrong sizes [3 4]`,
		`[8] You sort member ids as numbers, with a case`,
		`[5 6] Other mistakes in "Idle" (range)`,
		`[7] Other mistakes in "Order" (range)`,
	}
	if diff := cmp.Diff(want, got); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}

	rest := written(t, WriteHTML, c)
	for _, want := range []string{
		"1 partition for 2 members", "expected", "2 students", "invented", "submissions/1.html",
		"1 student<", "two owners", "submissions/0.html",
		`href="../grader/docs/scenarios.md#your-own-mistakes"`,
	} {
		var found bool
		if _, rest, found = strings.Cut(rest, want); !found {
			t.Fatalf("%q is missing or out of order", want)
		}
	}
}

func TestNamedCardSaysIfItsCaseIsOneStudents(t *testing.T) {
	c := New()
	for i, partitions := range []int32{3, 3, 5} {
		drawing := explain.NewDrawing(counterexample.New(sharing(partitions), group.Answer{Refusal: "no"}))
		c.Add(Entry{Upload: of(fmt.Sprint(i))}, graded(50, explain.Problem{ID: "named", Case: drawing}))

		if says := strings.Contains(written(t, WriteHTML, c), "one student's case"); says != (partitions == 5) {
			t.Errorf("after %d students: %v", i+1, says)
		}
	}
}

func TestEachProgramFailsOneRuleFirst(t *testing.T) {
	c := New()
	for _, passed := range [][3]int{{0, 0, 0}, {0, 1, 0}, {1, 1, 0}, {1, 1, 1}} {
		r := graded(50)
		r.Levels = []report.Level{{ID: "range", State: report.Begun}}
		for i, n := range passed {
			rule := report.Rule{Name: fmt.Sprint(i), Score: report.Score{Passed: n, Total: 1}}
			r.Levels[0].Rules = append(r.Levels[0].Rules, rule)
		}
		c.Add(Entry{Upload: of(fmt.Sprint(passed))}, r)
	}

	want := []RuleCount{
		{Name: "0", Passed: 2, FailedFirst: 2}, {Name: "1", Passed: 3}, {Name: "2", Passed: 1, FailedFirst: 1},
	}
	if diff := cmp.Diff(want, c.Levels[0].Rules); diff != "" {
		t.Errorf("(-want +got):\n%s", diff)
	}
}

// A card is for the projector.
func TestCardNamesNobody(t *testing.T) {
	const name = "Annabel"
	decode := group.Request{Op: group.Decode, Metadata: []byte("\x00\x00\x00\x00\x00\x01\x00\x03pay\xff\xff\xff\xff")}
	fault := func(kind group.FaultKind) group.Answer {
		return group.Answer{Fault: &group.Fault{Kind: kind, Detail: name, Quote: name}}
	}

	for want, failing := range map[string]*counterexample.Case{
		"an error":            counterexample.New(decode, group.Answer{Refusal: name}),
		"the program crashes": counterexample.New(sharing(1), fault(group.Exited)),
		"no answer in time":   counterexample.New(sharing(1), fault(group.TimedOut)),
		"wrong form":          counterexample.New(decode, fault(group.Malformed)),
		`"\x03pay …"`: counterexample.New(decode,
			group.Answer{Subscription: &group.Subscription{Topics: []string{"\x03pay " + name}}}),
		`{"…":{"…":[0]}}`: counterexample.New(sharing(1),
			group.Answer{Assignment: group.Assignment{name: {name: {0}}}}),
	} {
		drawing := explain.NewDrawing(failing)
		drawing.Printed, drawing.Place = name, text.Place{File: name, Line: 1}

		c := New()
		named, unnamed := explain.Problem{ID: "named", Case: drawing}, explain.Problem{Case: drawing}
		c.Add(Entry{Upload: of("1")}, graded(50, named, unnamed))
		cards, _ := json.Marshal(c.Mistakes)
		if strings.Contains(string(cards), name) || !strings.Contains(c.Mistakes[0].Case.Got, want) {
			t.Errorf("want %s and no name: %s", want, cards)
		}
	}
}
