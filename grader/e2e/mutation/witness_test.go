//go:build nightly

package mutation

import (
	"context"
	"maps"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

// witnesses test the titles that describe a behaviour, which a program can have in more ways
// than the reference knows. They use the judge's own requests, and none of the experiments.
var witnesses = map[string]func(context.Context, group.Leader, counterexample.Cases) bool{
	"topics-not-independent": dividesOtherwiseAlone,
	"unsubscribed-topic":     servesStrangers,
	"user-data-ignored":      neverReturnsUserData,
}

// dividesOtherwiseAlone reports whether a topic has other owners if it is the only one.
func dividesOtherwiseAlone(ctx context.Context, program group.Leader, answers counterexample.Cases) bool {
	for _, c := range answers.Wrong() {
		for _, topic := range c.Request.Topics {
			req := c.Request
			req.Topics = []group.Topic{topic}
			again, _ := program.Send(ctx, req)

			together, alone := c.Got.Assignment.Owners(topic.Name), again.Assignment.Owners(topic.Name)
			if len(together) > 0 && len(alone) > 0 && !maps.EqualFunc(together, alone, slices.Equal) {
				return true
			}
		}
	}
	return false
}

func servesStrangers(_ context.Context, _ group.Leader, answers counterexample.Cases) bool {
	for _, c := range answers {
		for _, m := range c.Request.Members {
			for topic, partitions := range c.Got.Assignment[m.ID] {
				if len(partitions) > 0 && !slices.Contains(counterexample.Subscribed(m), topic) {
					return true
				}
			}
		}
	}
	return false
}

func neverReturnsUserData(_ context.Context, _ group.Leader, answers counterexample.Cases) bool {
	return !slices.ContainsFunc(answers, func(c *counterexample.Case) bool {
		return c.Got.Subscription != nil && len(c.Got.Subscription.UserData) > 0
	})
}
