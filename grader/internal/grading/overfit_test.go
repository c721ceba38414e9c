package grading

import (
	"testing"

	"muster/grader/internal/course"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/gradertest"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
	"muster/grader/internal/student"
)

// A table that knows the scenarios in spite of their other names is listed. Honest mistakes are not.
func TestOverfitted(t *testing.T) {
	c, err := LoadCourse(course.Sources{Features: gradertest.Features()})
	if err != nil {
		t.Fatal(err)
	}

	known := map[string]bool{}
	for _, test := range c.Tests() {
		for _, request := range test.Requests() {
			if test.Kind == course.Scenario {
				known[string(student.EncodeRequest(0, request.Request))] = true
			}
		}
	}
	table := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		if req.Op == group.Assign && !known[string(student.EncodeRequest(0, req))] {
			return refusal
		}
		return reference.Leader{}.Answer(req)
	})

	// It fails the scenarios of one level and the random tests of another, as a bad decoder may.
	badDecoder := gradertest.LeaderFunc(func(req group.Request) group.Answer {
		if req.Op == group.Decode {
			return refusal
		}
		return table(req)
	})

	for name, test := range map[string]struct {
		program  group.Leader
		isListed bool
	}{
		"table":         {program: table, isListed: true},
		"bad decoder":   {program: badDecoder},
		"correct":       {program: reference.Leader{}},
		"arrival order": {program: reference.Leader{Knobs: reference.Knobs{ArrivalOrder: true}}},
		"empty members": {program: reference.Leader{Knobs: mistake.Named("empty-members-dropped").Variants[0]}},
		"null refused":  {program: reference.Leader{Knobs: mistake.Named("null-user-data-refused").Variants[0]}},
		"numeric order": {program: reference.Leader{Knobs: reference.Knobs{SortKey: reference.AllDigits}}},
	} {
		a, results := newInProcess(name, test.program, c), newResults(c)
		counted, _ := splitLevels(results)
		if err := a.runLevels(t.Context(), counted, visibleRules); err != nil {
			t.Fatal(err)
		}
		h, _ := a.explain(t.Context(), results)
		if found := a.overfitted(t.Context(), results, h.problems); (found != nil) != test.isListed {
			t.Errorf("%s: got %+v", name, found)
		}
	}
}
