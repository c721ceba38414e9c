package mistake

import (
	"context"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/questions"
)

// If the answers leave a doubt, match asks so many more questions, so many times.
const (
	questionsPerRound = 12
	maxRounds         = 8
)

// match returns the one or two mistakes with which the reference gives all the program's
// answers, or nil if there are none.
func match(ctx context.Context, program group.Leader, op group.Op, cases evidence.Cases) []Finding {
	variants := variantsIn(op)
	found := simplest(variants, cases)
	for range maxRounds {
		more := evidence.Ask(ctx, program, deciding(op, found, cases))
		if len(more) == 0 {
			break
		}
		cases = slices.Concat(cases, more)
		found = simplest(variants, cases)

		if !slices.ContainsFunc(more, isAnswered) { // the same crashes would follow
			break
		}
	}
	found = slices.DeleteFunc(found, func(h hypothesis) bool { return h.unproven(cases) != nil })

	// A program that fails is not asked everything, and a second crash can look like the first.
	findings := agreed(found)
	if slices.ContainsFunc(cases, crashes) {
		for i := range findings {
			findings[i].Exact = false
		}
	}
	return findings
}

// simplest returns the hypotheses that explain all answers with the fewest mistakes. A
// mistake can make a program crash, but crashes may also have a reason of their own.
func simplest(variants []variant, cases evidence.Cases) []hypothesis {
	answers := cases.Filter(isAnswered)
	attempts := []evidence.Cases{answers}
	if crashes := cases.WithFault(group.Exited); len(crashes) > 0 {
		attempts = []evidence.Cases{slices.Concat(answers, crashes), answers}
	}

	for _, cases := range attempts {
		if len(cases.Wrong()) == 0 {
			break
		}
		if found := explaining(singles(variants), cases); found != nil {
			return found
		}
		if found := explaining(pairs(variants), cases); found != nil {
			return found
		}
	}
	return nil
}

// explaining returns the hypotheses that explain all cases. If some predict every wrong
// answer, it leaves out those that only accept it.
func explaining(hypotheses []hypothesis, cases evidence.Cases) []hypothesis {
	// Small wrong answers refute most hypotheses, and take the least time.
	wrong := cases.WithoutLarge().Wrong()
	cases = slices.Concat(wrong, cases.Without(wrong))
	lacksEvidence := func(v variant) bool { return v.Needs != nil && !slices.ContainsFunc(cases, v.Needs) }

	var exact, loose []hypothesis
	for _, h := range hypotheses {
		refuting := slices.IndexFunc(cases, not(h.explains))
		switch {
		case refuting >= 0: // it is likely to refute the next hypothesis, too
			cases[0], cases[refuting] = cases[refuting], cases[0]
		case slices.ContainsFunc(h.variants, lacksEvidence):
		case slices.ContainsFunc(wrong, not(h.predicts)):
			loose = append(loose, h)
		default:
			exact = append(exact, h)
		}
	}
	if exact != nil {
		return exact
	}
	return loose
}

// unproven returns a mistake that rests on errors and crashes alone, or nil. A program
// may return an error for many reasons, but hardly the same wrong result.
func (h hypothesis) unproven(cases evidence.Cases) *variant {
	results := cases.Filter(hasWrongResult)
	for _, v := range h.variants {
		if !v.OnlyFails && !slices.ContainsFunc(results, not(h.without(v.ID).explains)) {
			return &v
		}
	}
	return nil
}

// deciding returns questions that tell the hypotheses apart, or that can prove the only one.
func deciding(op group.Op, found []hypothesis, cases evidence.Cases) []group.Question {
	if len(found) == 0 {
		return nil
	}

	first := found[0]
	if i := slices.IndexFunc(found, func(h hypothesis) bool { return h.String() != first.String() }); i >= 0 {
		return firstSmall(op, func(q group.Question) bool { return !group.Same(first.predict(q), found[i].predict(q)) })
	}
	if v := first.unproven(cases); v != nil {
		h := v.alone()
		return firstSmall(op, func(q group.Question) bool { return hasWrongResult(evidence.New(q, h.predict(q))) })
	}
	return nil
}

// firstSmall returns the smallest questions that are wanted, enough for one round.
func firstSmall(op group.Op, isWanted func(group.Question) bool) []group.Question {
	var wanted []group.Question
	for _, q := range questions.Small(op) {
		if isWanted(q) {
			wanted = append(wanted, q)
		}
		if len(wanted) == questionsPerRound {
			break
		}
	}
	return wanted
}

// agreed returns a finding for each mistake that all hypotheses have in common. If they
// have none, it returns one finding that lists them.
func agreed(found []hypothesis) []Finding {
	if len(found) == 0 {
		return nil
	}

	var oneOf []string
	for _, h := range found {
		if !slices.Contains(oneOf, h.String()) {
			oneOf = append(oneOf, h.String())
		}
	}

	h := found[0]
	var findings []Finding
	for _, v := range h.variants {
		if slices.ContainsFunc(found, func(other hypothesis) bool { return !other.has(v.ID) }) {
			continue
		}
		// It is a reason if the other mistake alone leads to another answer, or if it is enough.
		isReason := func(c *evidence.Case) bool {
			return h.explains(c) && (!h.without(v.ID).explains(c) || v.alone().explains(c))
		}
		findings = append(findings, Finding{Mistake: *v.Mistake, Shows: isReason, Exact: true})
	}

	switch {
	case findings == nil:
		return []Finding{{Mistake: Named(OneOf), Shows: h.explains, OneOf: oneOf}}
	case len(found) == 1 && len(findings) == 1:
		findings[0].Knobs = &h.knobs
	}
	return findings
}

// plainMatch finds how a program cuts a topic, whatever else is wrong with it. It asks
// only about one topic that all members want, with ids that every order agrees on.
func plainMatch(ctx context.Context, program group.Leader, op group.Op) []Finding {
	const maxPartitions = 11
	ids := []string{"c1", "c2", "c3", "c4"}
	variants := slices.DeleteFunc(variantsIn(op), func(v variant) bool { return !v.Plain })
	if len(variants) == 0 {
		return nil
	}

	var plain []group.Question
	for i := range ids {
		for n := range int32(maxPartitions) {
			plain = append(plain, as(op, sharing(n+1, ids[:i+1]...)))
		}
	}
	cases := evidence.Ask(ctx, program, plain)
	if len(cases.Filter(isAnswered)) < len(plain) {
		return nil
	}

	var complete evidence.Cases
	for _, c := range cases {
		complete = append(complete, withAllMembers(c))
	}
	found := simplest(variants, complete)
	if len(found) == 0 || found[0].unproven(complete) != nil {
		return nil
	}

	findings := agreed(found)
	for i, f := range findings {
		findings[i].Exact = false
		findings[i].Case = cases.Filter(func(c *evidence.Case) bool {
			c = withAllMembers(c)
			return c.Wrong() && f.Shows(c)
		}).Clearest()
		findings[i].Shows = func(c *evidence.Case) bool {
			return c.Got.Assignment != nil && !group.Same(found[0].predict(c.Question), c.Expected)
		}
	}
	return findings
}
