package reference

import (
	"context"

	"muster/grader/internal/kafka/group"
)

// Judge returns a sentence for each thing that is wrong with an answer, or nil if the
// answer is right.
func Judge(q group.Question, a group.Answer) []string {
	if !q.Op.HasManyAnswers() || a.Assignment == nil {
		return group.Diff(Leader{}.Answer(q), a)
	}
	if rule, how := BrokenRule(q, a); rule != NoRule {
		return []string{how}
	}
	return nil
}

// InRounds asks a leader about cooperative-sticky as a group does: again and again,
// until every partition has an owner or a rule is broken. Other questions are asked once.
type InRounds struct{ group.Leader }

// Ask implements group.Leader. It returns the answer of the last round.
func (l InRounds) Ask(ctx context.Context, q group.Question) (group.Answer, error) {
	answer, err := l.Leader.Ask(ctx, q)
	for err == nil {
		next, ok := NextRound(q, answer)
		if !ok {
			break
		}

		earlierRounds := answer.Took
		answer, err = l.Leader.Ask(ctx, next)
		answer.Asked = &next
		answer.Took += earlierRounds
	}
	return answer, err
}
