package mistake

import (
	"context"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
)

// explanation is what is known about the answers to one op.
type explanation struct {
	op         group.Op
	notWritten bool           // every answer is the error of the starter
	hypotheses []Hypothesis   // that explain the answers, with the fewest mistakes; none if the mistake is unknown
	isPartial  bool           // the first hypothesis explains only some of them, and there is no other
	answers    evidence.Cases // what hypotheses are about
	faults     evidence.Cases // questions without an answer, which no hypothesis explains
	cases      evidence.Cases // all, also that of questions which were asked to find out more
}

// explain returns the explanation of the evidence on one op. It calls search
// for the hypotheses that explain some answers.
func explain(op group.Op, cases evidence.Cases, search func(answers evidence.Cases) []Hypothesis) explanation {
	// A mistake can make a program crash. At invalid bytes anything can happen, but
	// elsewhere a mistake has no other fault as its effect.
	answers, faults := split(cases, func(e *evidence.Case) bool {
		return e.Got.Fault == nil || e.Got.HasFault(group.Exited) || e.Expected.Refusal != ""
	})
	// A fault that valid bytes have too says nothing about invalid ones.
	same, answers := split(answers, func(e *evidence.Case) bool {
		return e.Got.Fault != nil && slices.ContainsFunc(faults, func(other *evidence.Case) bool { return other.Got.HasFault(e.Got.Fault.Kind) })
	})
	faults = append(faults, same...)
	hypotheses := search(answers)
	if len(hypotheses) == 0 && withFault(answers, group.Exited) > 0 {
		// Maybe the crashes have a reason of their own.
		var crashes evidence.Cases
		answers, crashes = split(answers, func(e *evidence.Case) bool { return e.Got.Fault == nil })
		hypotheses, faults = search(answers), append(crashes, faults...)
	}
	return explanation{op: op, hypotheses: hypotheses, answers: answers, faults: faults}
}

// explainPart returns the explanation of the answers to the op of one part.
// small is the evidence of the small questions, in order of size. If several
// mistakes are possible, or the only one is not proven, it asks more questions.
func explainPart(ctx context.Context, program group.Leader, part Part, cases, small evidence.Cases) explanation {
	const rounds = 8
	op, questions := Levels[part].Op, Levels[part].small()
	all := slices.Concat(about(op, cases), small)
	if isNotWritten(all) {
		return explanation{op: op, notWritten: true, hypotheses: []Hypothesis{{}}, cases: all}
	}
	search := func(answers evidence.Cases) []Hypothesis { return simplest(part, answers) }
	x := explain(op, all, search)
	for range rounds {
		candidates := x.hypotheses
		if len(candidates) > 0 && len(wrongIn(small)) == 0 {
			candidates = append(slices.Clip(candidates), Hypothesis{}) // to find the smallest question that shows the mistake
		}
		next := distinguishing(candidates, questions)
		if len(next) == 0 {
			next = proving(x, questions)
		}
		if len(next) == 0 {
			break
		}
		news := ask(ctx, program, next)
		all, small = append(all, news...), append(small, news...)
		x = explain(op, all, search)
	}
	x.hypotheses = slices.DeleteFunc(x.hypotheses, func(h Hypothesis) bool { return !h.isProven(x.answers) })
	if len(x.hypotheses) == 0 {
		x.hypotheses = partly(part, x.answers)
		x.isPartial = len(x.hypotheses) > 0
	}
	x.cases = all
	return x
}

// simplest returns the hypotheses that explain all answers with the fewest
// mistakes in a part: none, one or two.
func simplest(part Part, answers evidence.Cases) []Hypothesis {
	if len(wrongIn(answers)) == 0 {
		return []Hypothesis{{}}
	}
	if found := possible(explaining(singles(part), answers), answers); len(found) > 0 {
		return found
	}
	return possible(explaining(Pairs(part), answers), answers)
}

// possible returns the hypotheses whose mistakes have the evidence they need. If
// some predict every wrong answer, it leaves out those that only accept it.
func possible(hypotheses []Hypothesis, cases evidence.Cases) []Hypothesis {
	isMissing := func(v variant) bool { return v.Needs != nil && !slices.ContainsFunc(cases, v.Needs) }
	hypotheses = slices.DeleteFunc(hypotheses, func(h Hypothesis) bool { return slices.ContainsFunc(h.variants, isMissing) })
	wrong := wrongIn(cases)
	isVague := func(h Hypothesis) bool {
		return slices.ContainsFunc(wrong, func(e *evidence.Case) bool { return !group.Same(h.predict(e.Question), e.Got) })
	}
	if exact := slices.DeleteFunc(slices.Clone(hypotheses), isVague); len(exact) > 0 {
		return exact
	}
	return hypotheses
}

// explaining returns the hypotheses that explain all of the evidence.
func explaining(hypotheses []Hypothesis, cases evidence.Cases) []Hypothesis {
	cases = quickestFirst(cases)
	return slices.DeleteFunc(slices.Clone(hypotheses), func(h Hypothesis) bool {
		return slices.ContainsFunc(cases, func(e *evidence.Case) bool { return !h.Explains(e) })
	})
}

// quickestFirst returns the evidence in the order that refutes hypotheses
// quickest: wrong answers first, but large questions last, since each of them
// takes as much time as thousands of others.
func quickestFirst(cases evidence.Cases) evidence.Cases {
	var ordered [4]evidence.Cases
	for _, e := range cases {
		i := 0
		if !e.Wrong() {
			i++
		}
		if e.IsLarge() {
			i += 2
		}
		ordered[i] = append(ordered[i], e)
	}
	return slices.Concat(ordered[:]...)
}

// isProven reports whether each of the mistakes leads to a wrong result that the
// program returned, if it needs one.
func (h Hypothesis) isProven(answers evidence.Cases) bool {
	return len(h.unproven(answers)) == 0
}

// unproven returns the mistakes that need such a result, but have none.
func (h Hypothesis) unproven(answers evidence.Cases) []variant {
	return slices.DeleteFunc(slices.Clone(h.variants), func(v variant) bool {
		others := h.without(v.ID)
		return v.OnlyFails || slices.ContainsFunc(answers, func(e *evidence.Case) bool { return hasWrongResult(e) && !others.Explains(e) })
	})
}

// proving returns questions that can prove the mistakes of an explanation which
// rests on errors and crashes alone. A program may return an error for many
// reasons, but hardly the same wrong result.
func proving(x explanation, questions []group.Question) []group.Question {
	const enough = 12 // for each mistake
	if len(x.hypotheses) == 0 {
		return nil
	}
	var out []group.Question
	for _, v := range x.hypotheses[0].unproven(x.answers) {
		found := 0
		for _, q := range questions {
			if hasWrongResult(evidence.New(q, single(v).predict(q))) {
				out = append(out, q)
				if found++; found == enough {
					break
				}
			}
		}
	}
	return out
}
