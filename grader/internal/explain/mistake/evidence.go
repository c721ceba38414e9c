package mistake

import (
	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
)

// hasWrongResult reports whether the answer is wrong and has content. An error, a
// crash or an empty answer can have many reasons.
func hasWrongResult(e *evidence.Case) bool { return hasContent(e.Got) && e.Wrong() }

func hasContent(a group.Answer) bool {
	if s := a.Subscription; s != nil {
		return s.Version != 0 || len(s.Topics) > 0 || len(s.UserData) > 0
	}
	for _, owned := range a.Assignment {
		for _, partitions := range owned {
			if len(partitions) > 0 {
				return true
			}
		}
	}
	return false
}

// newEvidence returns the evidence of an answer. If the question has many right answers
// and this is one of them, it is also the expected one.
func newEvidence(q group.Question, got group.Answer, check bool) *evidence.Case {
	e := evidence.New(q, got)
	e.Check = check
	return e
}

// NewEvidence returns the evidence of questions and the program's answers to
// them. It leaves out questions that the program was not asked.
func NewEvidence(questions []group.Question, got []group.Answer, check bool) evidence.Cases {
	var out evidence.Cases
	for i, q := range questions {
		if !got[i].HasFault(group.NotAsked) {
			out = append(out, newEvidence(q, got[i], check))
		}
	}
	return out
}

// split returns the evidence for which condition is true, and the rest.
func split(cases evidence.Cases, condition func(*evidence.Case) bool) (yes, no evidence.Cases) {
	for _, e := range cases {
		if condition(e) {
			yes = append(yes, e)
		} else {
			no = append(no, e)
		}
	}
	return yes, no
}

// about returns the evidence on one op.
func about(op group.Op, cases evidence.Cases) evidence.Cases {
	yes, _ := split(cases, func(e *evidence.Case) bool { return e.Question.Op == op })
	return yes
}

// wrongIn returns the evidence with wrong answers.
func wrongIn(cases evidence.Cases) evidence.Cases {
	wrong, _ := split(cases, (*evidence.Case).Wrong)
	return wrong
}

// checksIn returns the evidence that comes from the checks.
func checksIn(cases evidence.Cases) evidence.Cases {
	checks, _ := split(cases, func(e *evidence.Case) bool { return e.Check })
	return checks
}

// stops returns how often the program crashed, hung or printed too much. Then it
// had to be started again.
func stops(cases evidence.Cases) int {
	yes, _ := split(cases, func(e *evidence.Case) bool { return e.Got.Fault != nil && e.Got.Fault.Kind != group.Malformed })
	return len(yes)
}

// withFault returns how many questions have no answer because of a fault of the
// given kind.
func withFault(cases evidence.Cases, kind group.FaultKind) int {
	yes, _ := split(cases, func(e *evidence.Case) bool { return e.Got.HasFault(kind) })
	return len(yes)
}
