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

// Ask implements group.Leader. It returns the answer of each question's last round.
func (l InRounds) Ask(ctx context.Context, questions []group.Question) ([]group.Answer, group.Run) {
	answers, run := l.Leader.Ask(ctx, questions)
	for {
		var next []group.Question
		var unfinished []*group.Answer
		for i, a := range answers {
			if q, ok := NextRound(questions[i], a); ok {
				next = append(next, q)
				unfinished = append(unfinished, &answers[i])
			}
		}
		if len(next) == 0 {
			return answers, run
		}

		var later []group.Answer
		later, run = l.Leader.Ask(ctx, next)
		for i, a := range later {
			a.Asked = &next[i]
			*unfinished[i] = a
		}
	}
}
