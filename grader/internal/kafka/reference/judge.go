package reference

import (
	"context"

	"muster/grader/internal/kafka/group"
)

// Judge returns a sentence for each thing that is wrong with an answer, or nil if the
// answer is correct.
func Judge(req group.Request, a group.Answer) []string {
	if !req.Op.HasManyAnswers() || a.Assignment == nil {
		return group.Diff(Leader{}.Answer(req), a)
	}
	if invariant, how := BrokenInvariant(req, a); invariant != NoInvariant {
		return []string{how}
	}
	return nil
}

// InRounds wraps a leader so that it plays all rounds of a cooperative-sticky rebalance. As a real
// group does, it sends one request after another, until every partition has an owner or an
// invariant is broken. Requests of other ops are sent once.
type InRounds struct{ group.Leader }

// Send implements group.Leader. It returns the answer of the last round.
func (l InRounds) Send(ctx context.Context, req group.Request) (group.Answer, error) {
	answer, err := l.Leader.Send(ctx, req)
	for err == nil {
		next, ok := NextRound(req, answer)
		if !ok {
			break
		}

		earlierRounds := answer.Took
		answer, err = l.Leader.Send(ctx, next)
		answer.LastRound = &next
		answer.Took += earlierRounds
	}
	return answer, err
}
