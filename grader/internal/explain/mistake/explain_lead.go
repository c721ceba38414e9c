package mistake

import (
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
)

// explainLead returns the explanation of the answers to lead. They follow from
// what is wrong in the two halves of the job, decode and assign. If all of that is
// known and does not explain them, the program may make one more mistake that
// shows only here. If a half has a mistake that is not known, there is nothing to
// say.
func explainLead(cases evidence.Cases, decode, assign explanation) explanation {
	cases = about(group.Lead, cases)
	if len(cases) == 0 || !decode.isComplete() || !assign.isComplete() {
		return explanation{op: group.Lead, hypotheses: []Hypothesis{{}}}
	}
	if isNotWritten(cases) {
		return explanation{op: group.Lead, notWritten: true, hypotheses: []Hypothesis{{}}, answers: cases}
	}
	halves := combine(decode.hypotheses, assign.hypotheses)
	x := explain(group.Lead, cases, func(answers evidence.Cases) []Hypothesis { return explaining(halves, answers) })
	x.faults, _ = split(x.faults, func(e *evidence.Case) bool { // others are reported for the half
		return withFault(decode.faults, e.Got.Fault.Kind)+withFault(assign.faults, e.Got.Fault.Kind) == 0
	})
	if len(x.hypotheses) == 0 && slices.ContainsFunc(x.answers, hasWrongResult) {
		x.hypotheses = possible(explaining(withOneMore(halves[0]), x.answers), x.answers)
	}
	return x
}

// isComplete reports whether all answers are explained.
func (x explanation) isComplete() bool { return !x.notWritten && len(x.hypotheses) > 0 && !x.isPartial }

// combine returns what the hypotheses about the two halves say together.
func combine(decode, assign []Hypothesis) []Hypothesis {
	const most = 8 // of each
	var out []Hypothesis
	for _, d := range decode[:min(most, len(decode))] {
		for _, a := range assign[:min(most, len(assign))] {
			both, _ := d.and(a) // they use different knobs
			out = append(out, both)
		}
	}
	return out
}

// withOneMore returns hypotheses that one more mistake is made.
func withOneMore(h Hypothesis) []Hypothesis {
	var out []Hypothesis
	for _, more := range singles(Decoder, Assignor) {
		if both, ok := h.and(more); ok && !h.has(more.IDs[0]) {
			out = append(out, both)
		}
	}
	return out
}
