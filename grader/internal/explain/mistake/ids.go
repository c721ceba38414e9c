package mistake

import (
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/generate"
	"muster/grader/internal/kafka/group"
)

// blameIDs extends a finding of numeric order to the crashes and errors that the member ids cause.
//
// A sort key such as int(id.split("-")[-1]) puts consumer-10 in the wrong place, and crashes on c1. The
// student should not repair that crash, but delete the key. So blameIDs repeats each failed request
// with ids that the program can read. If the failure goes away, it belongs to the mistake. Such a key
// also defeats the tests for other mistakes, which use c1 and c2, so blameIDs repeats those too.
func blameIDs(
	ctx context.Context, program group.Leader, op group.Op, cases counterexample.Cases, findings []Finding,
) []Finding {
	i := slices.IndexFunc(findings, func(f Finding) bool { return f.ID == numericOrder })
	failed := cases.Filter(failsOnValid)
	if i < 0 || len(failed) == 0 {
		return findings
	}
	readable, ok := findReadableIDs(ctx, program, op)
	if !ok {
		return findings
	}

	var caused counterexample.Cases
	for j, again := range counterexample.Send(ctx, readable, failed.Requests()) {
		failsElsewhere := again.Got.Place.IsKnown() && again.Got.Place != failed[j].Got.Place
		if hasAssignment(again) || failsElsewhere {
			caused = append(caused, failed[j])
		}
	}
	if caused == nil {
		return findings
	}

	showsOrder := findings[i].Shows
	findings[i].Shows = func(c *counterexample.Case) bool { return showsOrder(c) || caused.Contains(c) }
	findings[i].Detail = describeFailingIDs(caused.Smallest())
	if readable.style == idStyles[0] { // The other tests have used these ids already.
		return findings
	}
	return append(findings, readable.otherMistakes(ctx, op)...)
}

// describeFailingIDs says that the program fails on the ids of a case.
func describeFailingIDs(c *counterexample.Case) string {
	var ids []string
	for _, m := range c.Request.Members {
		ids = append(ids, m.ID)
	}

	failure := "return an error"
	if crashes(c) {
		failure = "crash"
	}
	if c.Got.Place.IsKnown() {
		failure += " at " + c.Got.Place.String()
	}
	return fmt.Sprintf("Ids such as %s also make your program %s.", group.Names(ids), failure)
}

// A renamingLeader passes requests on to a program with new member ids, which have the same order as
// text and as numbers. Its answers have the original ids.
type renamingLeader struct {
	program group.Leader
	style   string // style is one of idStyles.
}

// findReadableIDs returns a renamingLeader for the first style of ids that the program can read.
func findReadableIDs(ctx context.Context, program group.Leader, op group.Op) (l renamingLeader, ok bool) {
	for _, style := range idStyles {
		l = renamingLeader{program: program, style: style}
		if answer, _ := l.Send(ctx, asOp(op, sharing(2, "c1", "c2"))); answer.Assignment != nil {
			return l, true
		}
	}
	return l, false
}

// rename returns req with the new ids.
func (l renamingLeader) rename(req group.Request) group.Request {
	sorted := slices.SortedFunc(slices.Values(req.Members), counterexample.CompareIDs)
	padded := strings.Replace(l.style, "%d", "%0*d", 1)
	digits := len(strconv.Itoa(len(sorted)))

	req.Members = slices.Clone(req.Members)
	for i, m := range req.Members {
		rank, _ := slices.BinarySearchFunc(sorted, m, counterexample.CompareIDs)
		req.Members[i].ID = fmt.Sprintf(padded, digits, rank+1)
	}
	return req
}

// Send implements group.Leader.
func (l renamingLeader) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	renamed := l.rename(req)
	answer, err := l.program.Send(ctx, renamed)
	if answer.Assignment == nil {
		return answer, err
	}

	restored := group.Assignment{}
	for i, m := range renamed.Members {
		if owned, ok := answer.Assignment[m.ID]; ok {
			restored[req.Members[i].ID] = owned
		}
	}
	answer.Assignment = restored
	return answer, err
}

// otherMistakes returns the mistakes that the program makes with the new ids. Their cases have the ids
// that the program has really received.
func (l renamingLeader) otherMistakes(ctx context.Context, op group.Op) []Finding {
	cases := counterexample.Send(ctx, l, generate.Sample(op))
	suspected := withPlainMatches(ctx, l, op, runMetamorphicTests(ctx, l, op, cases))

	var findings []Finding
	for _, f := range withoutRefuted(ctx, l, op, cases, suspected) {
		actual := counterexample.Send(ctx, l.program, []group.Request{l.rename(f.Case.First)}).Wrong()
		if actual != nil {
			f.Case, f.Detail = actual[0], ""
			findings = append(findings, f)
		}
	}
	return findings
}
