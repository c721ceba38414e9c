package report

import (
	"strings"
	"testing"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// withRules returns a report with the rules A, B and so on. A sign says that a rule passes (#),
// fails (.), or was not run after a timeout (?).
func withRules(signs string) *Report {
	r := New("starter")
	r.Verdict, r.Levels = Fail, []Level{{Number: 1}}
	for i, sign := range signs {
		rule := Rule{Name: string(rune('A' + i)), Score: Score{Total: 1, Of: 1}, Skipped: sign == '?'}
		rule.Number = i + 1
		if sign == '#' {
			rule.Passed = 1
		}
		r.Levels[0].Rules = append(r.Levels[0].Rules, rule)
		r.Tests = append(r.Tests, TestResult{Rule: rule.Name})
	}
	return r
}

func TestRulesWonAndLost(t *testing.T) {
	for _, test := range []struct{ before, after, want string }{
		{"#..", "#..", "No rule was won or lost with this save.\n"},
		{"#.?", "###", "Just won: 1.2 B, 1.3 C.\n"},
		{".##", "#.?", "Just won: 1.1 A.\nJust lost: 1.2 B.\n"},
	} {
		var got strings.Builder
		err := WriteChanges(&got, withRules(test.before), withRules(test.after), Style{})
		if err != nil || got.String() != test.want {
			t.Errorf("from %s to %s: %q, %v", test.before, test.after, &got, err)
		}
	}
}

func TestCommentLocatesACrash(t *testing.T) {
	r := withRules(".")
	crashing := &explain.Drawing{Outcome: explain.Crash, Place: text.Place{File: "assign.py", Line: 7}}
	r.Problems = []explain.Problem{{Rule: "A", Title: "It crashes", Symptom: true, Case: crashing}}

	for level, want := range map[Disclosure]string{
		Full:     "Start here: It crashes. See assign.py:7.",
		Mistakes: `Start here: It crashes. See the rule "A".`,
	} {
		if got := r.Disclosed(level).Comment(); got != want {
			t.Errorf("%s: got %q, want %q", level, got, want)
		}
	}
}
