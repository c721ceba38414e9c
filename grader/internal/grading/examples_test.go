package grading

import (
	"fmt"
	"strings"
	"testing"

	"muster/grader/internal/gradertest"
	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

func TestRunExamples(t *testing.T) {
	const examples = `Feature: Mine
  Scenario: Right
    Given topic "a" has 2 partitions
    And member "c1" subscribes to "a"
    And member "c2" subscribes to "a"
    When the leader assigns the partitions
    Then member "c1" owns partition 0 of "a"
  Scenario: Wrong
    Given the bytes "00 00 00 00 00 00 ff ff ff ff"
    When the subscription is decoded
    Then the user data is empty
`
	for _, test := range []struct {
		program gradertest.LeaderFunc
		text    string
		want    string // the line and the status of each example
	}{
		{program: correct, text: examples, want: "2 passed; 8 not run; "},
		{program: making("descending-order"), text: examples, want: "2 failed; 8 not run; "},
		{program: correct, text: examples + "    And so on\n", want: "12 not run; "},
		{program: correct, text: "\xff\x00", want: "1 not run; "},
		{program: correct, text: examples + strings.Repeat("# and so on\n", 2000), want: "1 not run; "},
	} {
		got := ""
		program := newInProcess("ann", test.program, nil).target
		program.Built = &student.Program{Submission: submission.Submission{Examples: []byte(test.text)}}
		tests, err := runExamples(t.Context(), program)
		if err != nil {
			t.Fatal(err)
		}
		for _, e := range tests {
			got += fmt.Sprint(e.Place.Line, " ", e.Status, "; ")
		}
		if got != test.want {
			t.Errorf("got %q, want %q", got, test.want)
		}
	}
}
