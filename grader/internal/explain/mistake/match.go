package mistake

import (
	"context"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

// match returns the one mistake whose hypothesis reproduces the program's answers, or nil.
//
// match first tries to explain all answers. But a program may also crash for an unrelated reason, and
// students usually write the checks for invalid bytes last. So match then tries without the crashes,
// without the invalid bytes, and without both.
func match(variants []variant, cases counterexample.Cases) *Finding {
	cases = cases.Filter(canBeNamed)
	valid := cases.Filter(not(isInvalid))

	isAnswered := (*counterexample.Case).IsAnswered
	subsets := []counterexample.Cases{cases, cases.Filter(isAnswered), valid, valid.Filter(isAnswered)}
	for _, considered := range subsets {
		found := consistentVariants(variants, considered)
		if len(found) == 0 {
			continue
		}

		// If the answers fit several mistakes, none of them is verified.
		v := found[0]
		if slices.ContainsFunc(found, func(other variant) bool { return other.ID != v.ID }) {
			return nil
		}

		// A match that involves crashes is never exact, since a second bug could cause the same
		// crash.
		f := &Finding{Mistake: *v.Mistake, Shows: v.explains}
		f.Exact = len(considered) == len(cases) && !slices.ContainsFunc(cases, crashes)
		return f
	}
	return nil
}

// consistentVariants returns the variants that no case refutes, or nil if no case is wrong. If some
// variants predict the wrong answers exactly, it leaves out those that fit only through the looser
// Mistake.Accepts.
func consistentVariants(variants []variant, cases counterexample.Cases) []variant {
	// Check the small wrong answers first: they refute most variants, and take the least time.
	wrong := cases.WithoutLarge().Wrong()
	cases = slices.Concat(wrong, cases.Without(wrong))
	if !slices.ContainsFunc(cases, (*counterexample.Case).Wrong) {
		return nil
	}

	// Different bugs often lead to the same error or crash, but rarely to the same wrong result. So a
	// variant needs a wrong result as evidence, unless its mistake has OnlyFails set.
	anyWrongResult := slices.ContainsFunc(cases, hasWrongResult)
	isUnproven := func(v variant) bool {
		return !v.OnlyFails && !anyWrongResult || v.Needs != nil && !slices.ContainsFunc(cases, v.Needs)
	}

	var exact, loose []variant
	for _, v := range variants {
		switch {
		case isUnproven(v), slices.ContainsFunc(cases, not(v.explains)):
		case v.Accepts != nil && slices.ContainsFunc(wrong, not(v.predicts)):
			loose = append(loose, v)
		default:
			exact = append(exact, v)
		}
	}
	if exact != nil {
		return exact
	}
	return loose
}

// plainMatch identifies a mistake in how a program divides topics, even if the program has other
// bugs. To keep those bugs out of the way, it ignores members missing from the answer, and sends only
// plain groups: all members subscribe to all topics, and their ids are ordered so that sorting
// mistakes have no effect.
//
// If isAcross is set, the groups have two topics, and plainMatch tests the mistakes that span topics.
// Otherwise the groups have one topic, and it tests the mistakes marked Plain.
func plainMatch(ctx context.Context, program group.Leader, op group.Op, isAcross bool) *Finding {
	variants := slices.DeleteFunc(variantsIn(op), func(v variant) bool {
		return isAcross && v.Family != topicsNotIndependent || !isAcross && !v.Plain
	})
	if len(variants) == 0 {
		return nil
	}

	plain := plainGroups(op, isAcross)
	cases := counterexample.Send(ctx, program, plain)
	if len(cases) < len(plain) {
		return nil
	}

	f := matchShares(variants, cases, division.isOrdinary)
	if f == nil && !isAcross {
		// Whoever rounds up finds that the last range can be empty, and may add a special case for that.
		isTested := func(d division) bool { return d.isOrdinary() && !d.runsOutIfRoundedUp() }
		cases = cases.Filter(func(c *counterexample.Case) bool {
			return isTested(divisionOf(c.Request, c.Request.Topics[0]))
		})
		f = matchShares(variants, cases, isTested)
	}
	return f
}

// plainGroups returns the requests of plainMatch. A single topic has several members, and more
// partitions than members, because people write special cases for the other groups, such as
// max(1, n/m).
func plainGroups(op group.Op, isAcross bool) []group.Request {
	// With fewer partitions in a single topic, one long range too many could pass for rounding up.
	const maxInSingle, maxInFirstOfTwo = 15, 11
	ids := []string{"c1", "c2", "c3", "c4"}

	var plain []group.Request
	for m := 1; m <= len(ids); m++ {
		if isAcross {
			for n := range int32(maxInFirstOfTwo) {
				plain = append(plain, asOp(op, twoTopics(n+1, n%3+1, ids[:m]...)))
			}
			continue
		}

		for n := 1; n <= maxInSingle; n++ {
			if d := (division{partitions: n, members: m}); d.isOrdinary() {
				plain = append(plain, asOp(op, sharing(int32(n), ids[:m]...)))
			}
		}
	}
	return plain
}

// isOrdinary reports whether several members share more partitions than there are members.
func (d division) isOrdinary() bool { return 1 < d.members && d.members < d.partitions }

// runsOutIfRoundedUp reports whether shares that are rounded up leave nothing for the last member.
func (d division) runsOutIfRoundedUp() bool {
	share := (d.partitions + d.members - 1) / d.members
	return share*(d.members-1) >= d.partitions
}

// matchShares is like match for the answers to plain groups, but ignores members that are missing from
// an answer. isTested says which kinds of topics the groups stand for. matchShares returns nil if one of
// the groups has no answer.
func matchShares(variants []variant, cases counterexample.Cases, isTested func(division) bool) *Finding {
	var complete counterexample.Cases
	for _, c := range cases {
		if !c.IsAnswered() {
			return nil
		}
		complete = append(complete, withAllMembers(c))
	}
	f := match(variants, complete)
	if f == nil {
		return nil
	}

	v := consistentVariants(variants, complete)[0]
	f.Exact = false
	f.Case = f.Illustration(cases.Filter(func(c *counterexample.Case) bool { return withAllMembers(c).Wrong() }))
	f.Shows = func(c *counterexample.Case) bool {
		predicted := v.predict(c.Request)
		if !hasAssignment(c) || group.Same(predicted, c.Expected) {
			return false
		}

		// For a kind of topic that was not tested, any other wrong answer is a problem of its own.
		isWrongAsPredicted := func(t group.Topic) bool {
			return sameOwners(t, c.Got, predicted) && !sameOwners(t, c.Got, c.Expected)
		}
		return anyWrongDivision(c, isTested) || slices.ContainsFunc(c.Request.Topics, isWrongAsPredicted)
	}
	return f
}

// invalidBytesFindings returns findings for a decoder that accepts invalid bytes or crashes on them.
func invalidBytesFindings(wrong counterexample.Cases) []Finding {
	accepts := func(c *counterexample.Case) bool { return isInvalid(c) && c.Got.Subscription != nil }
	accepted, crash := Named("bad-bytes-accepted"), Named("bad-bytes-crash")
	findings := []Finding{{Mistake: accepted, Shows: accepts}, {Mistake: crash, Shows: crash.Needs}}
	return slices.DeleteFunc(findings, func(f Finding) bool { return !slices.ContainsFunc(wrong, f.Shows) })
}
