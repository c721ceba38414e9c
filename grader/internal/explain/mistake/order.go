package mistake

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

// matchAndChallenge is match for all mistakes of an op. A mistake in the order of the members must also
// reproduce the answers of withOtherOrders.
func matchAndChallenge(ctx context.Context, program group.Leader, op group.Op, cases counterexample.Cases) *Finding {
	f := match(variantsIn(op), cases)
	if f == nil || !f.AboutOrder {
		return f
	}

	cases, inTime := withOtherOrders(ctx, program, op, cases)
	if f = match(variantsIn(op), cases); f == nil || !inTime {
		return nil
	}
	f.isChallenged = true
	return f
}

// withOtherOrders returns cases, followed by the answers to requests that could refute a mistake in the
// order of the members. inTime is false if the program's time ran out first.
//
// The tests alone do not tell such mistakes apart. A sort key may find a number only in ids such as
// consumer-2, and be 0 for all others. If the course's consumers always join in numeric order, that
// program answers every test as one that does not sort. So for each style of ids, the members now join
// in an order that no sort gives.
func withOtherOrders(
	ctx context.Context, program group.Leader, op group.Op, cases counterexample.Cases,
) (all counterexample.Cases, inTime bool) {
	var requests []group.Request
	for _, style := range stylesIn(cases) {
		for _, numbers := range [][]int{{2, 3, 1}, {9, 10, 2}} {
			var ids []string
			for _, n := range numbers {
				ids = append(ids, fmt.Sprintf(style, n))
			}
			requests = append(requests, asOp(op, sharing(int32(len(ids)), ids...)))
		}
	}

	// Many crashes are no reason for doubt, since a sort key that fits only one style of ids causes them.
	sent, inTime := counterexample.SendInTime(ctx, program, requests)
	return slices.Concat(cases, sent.Filter(hasAssignment)), inTime
}

// stylesIn returns idStyles, followed by the other styles of numbered ids in the failed scenarios.
func stylesIn(cases counterexample.Cases) []string {
	styles := slices.Clone(idStyles)
	for _, c := range cases.Wrong() {
		if !c.IsPublished || !hasAssignment(c) || len(c.Request.Members) == 0 {
			continue
		}

		id := strings.ReplaceAll(c.Request.Members[0].ID, "%", "%%")
		if style := strings.Join(digits.Split(id, 2), "%d"); style != id && !slices.Contains(styles, style) {
			styles = append(styles, style)
		}
	}
	return styles
}

// changingOrder returns the finding for an answer that changes by chance. If the order in which the
// members or the topics are taken could explain it, the advice is to sort them.
func changingOrder(shown *counterexample.Case) *Finding {
	f := &Finding{Mistake: Named(Nondeterministic), Shows: isShuffled, Case: shown}
	switch {
	case !hasAssignment(shown):
	case len(shown.Request.Topics) > 1 && shown.Request.Op == group.RoundRobin:
		f.Hint = "If the member ids or the topics come out of a map or a set, sort them afterwards."
	case len(shown.Request.Members) > 1:
		f.Hint = "If the member ids come out of a map or a set, sort them afterwards."
	}
	return f
}
