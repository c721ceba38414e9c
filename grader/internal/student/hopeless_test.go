//go:build unix

package student

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"muster/grader/internal/kafka/group"
)

// A function that hangs or crashes at every request costs its own answers, and
// little time.
func TestHopelessOp(t *testing.T) {
	t.Parallel()
	const endless = "while :; do :; done"
	for _, failure := range []string{endless, "sleep 1000", "exit 1", "exec >&-"} {
		for _, ops := range []string{"decode", "assign", "lead", "decode lead", "assign lead", "decode assign", "decode assign lead"} {
			if failure == endless && ops != "assign" && ops != "decode assign lead" {
				continue // it takes a processor for seconds, and sleep leads to the same questions
			}
			t.Run(failure+", "+ops, func(t *testing.T) {
				t.Parallel()
				script := "#!/bin/sh\nset hello\nwhile read -r line; do\ncase $line in\n"
				for op := range strings.FieldsSeq(ops) {
					script += fmt.Sprintf("*'\"op\":\"%s\"'*) %s;;\n", op, failure)
				}
				script += "esac\nid=${line#*:}; id=${id%%,*}; echo \"{\\\"id\\\":$id,\\\"error\\\":\\\"$1\\\"}\"; done\n"
				checkHopeless(t, script, strings.Fields(ops))
			})
		}
	}
}

func checkHopeless(t *testing.T, script string, ops []string) {
	p, err := Build(t.Context(), scripts(t, map[string]string{"run": script}), DefaultLimits())
	if err != nil {
		t.Fatal(err)
	}
	defer p.Close()
	var questions []group.Question
	for i := range 60 {
		questions = append(questions, group.Question{Op: []group.Op{group.Assign, group.Decode, group.Lead}[i%3]})
	}
	l := p.Leader(testLimits(short))
	defer l.Close()
	answers, _ := l.Ask(t.Context(), questions)
	asked := 0
	for i, got := range answers {
		op := string(questions[i].Op)
		leadsNowhere := op == "lead" && (slices.Contains(ops, "decode") || slices.Contains(ops, "assign"))
		switch {
		case !slices.Contains(ops, op) && !leadsNowhere:
			if got.Refusal == "" {
				t.Errorf("question %d (%s): got %+v", i, op, got.Fault)
			}
		case got.Fault == nil && !leadsNowhere:
			t.Errorf("question %d (%s) has an answer", i, op)
		case got.Fault != nil && !got.HasFault(group.NotAsked):
			asked++
		}
	}
	if asked == 0 || asked > 2*maxFailures {
		t.Errorf("asked %d questions in vain", asked)
	}
	// Crashes take no time of the program, but many starts.
	if took, most := l.history.ownTime, 10*short; took > most && !strings.Contains(script, "exit") && !strings.Contains(script, "exec") {
		t.Errorf("took %v of the program's time, more than %v", took, most)
	}
}
