package mistake

import (
	"slices"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Evidence is a question with Kafka's answer and the program's.
type Evidence struct {
	Question group.Question
	Expected group.Answer  // Kafka's answer
	Got      group.Answer  // the program's answer
	Check    bool          // whether the question is one of the checks
	Again    *group.Answer // the program's second answer to the same question, if it was different
}

// Wrong reports whether the program's answer differs from Kafka's.
func (e *Evidence) Wrong() bool { return !group.Same(e.Expected, e.Got) }

// HasStranger reports whether the program assigns something to a member that is not in
// the group.
func (e *Evidence) HasStranger() bool {
	for id := range e.Got.Assignment {
		if !slices.ContainsFunc(e.Question.Members, func(m group.Member) bool { return m.ID == id }) {
			return true
		}
	}
	return false
}

// hasWrongResult reports whether the answer is wrong and has content. An error, a
// crash or an empty answer can have many reasons.
func (e *Evidence) hasWrongResult() bool { return hasContent(e.Got) && e.Wrong() }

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
func newEvidence(q group.Question, got group.Answer, check bool) *Evidence {
	if got.Asked != nil {
		q, got.Asked = *got.Asked, nil
	}
	e := &Evidence{Question: q, Expected: reference.Leader{}.Answer(q), Got: got, Check: check}
	if q.Op.HasManyAnswers() && e.brokenRule() == reference.NoRule {
		e.Expected = got
	}
	return e
}

// brokenRule returns the rule that the answer breaks to a question with many right
// answers.
func (e *Evidence) brokenRule() reference.Rule {
	rule, _ := reference.BrokenRule(e.Question, e.Got)
	return rule
}

// NewEvidence returns the evidence of questions and the program's answers to
// them. It leaves out questions that the program was not asked.
func NewEvidence(questions []group.Question, got []group.Answer, check bool) []*Evidence {
	var out []*Evidence
	for i, q := range questions {
		if !got[i].HasFault(group.NotAsked) {
			out = append(out, newEvidence(q, got[i], check))
		}
	}
	return out
}

// split returns the evidence for which condition is true, and the rest.
func split(evidence []*Evidence, condition func(*Evidence) bool) (yes, no []*Evidence) {
	for _, e := range evidence {
		if condition(e) {
			yes = append(yes, e)
		} else {
			no = append(no, e)
		}
	}
	return yes, no
}

// about returns the evidence on one op.
func about(op group.Op, evidence []*Evidence) []*Evidence {
	yes, _ := split(evidence, func(e *Evidence) bool { return e.Question.Op == op })
	return yes
}

// wrongIn returns the evidence with wrong answers.
func wrongIn(evidence []*Evidence) []*Evidence {
	wrong, _ := split(evidence, (*Evidence).Wrong)
	return wrong
}

// checksIn returns the evidence that comes from the checks.
func checksIn(evidence []*Evidence) []*Evidence {
	checks, _ := split(evidence, func(e *Evidence) bool { return e.Check })
	return checks
}

// stops returns how often the program crashed, hung or printed too much. Then it
// had to be started again.
func stops(evidence []*Evidence) int {
	yes, _ := split(evidence, func(e *Evidence) bool { return e.Got.Fault != nil && e.Got.Fault.Kind != group.Malformed })
	return len(yes)
}

// withFault returns how many questions have no answer because of a fault of the
// given kind.
func withFault(evidence []*Evidence, kind group.FaultKind) int {
	yes, _ := split(evidence, func(e *Evidence) bool { return e.Got.HasFault(kind) })
	return len(yes)
}
