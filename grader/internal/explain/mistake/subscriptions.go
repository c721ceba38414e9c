package mistake

import (
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// subscribedTopics returns the topics that some member subscribes to.
func subscribedTopics(q group.Question) map[string]bool {
	topics := map[string]bool{}
	for _, m := range q.Members {
		subscribed := m.Topics
		if q.Op == group.Lead {
			a := reference.Leader{}.Answer(group.Question{Op: group.Decode, Metadata: m.Metadata})
			if a.Subscription == nil {
				continue
			}
			subscribed = a.Subscription.Topics
		}
		for _, t := range subscribed {
			topics[t] = true
		}
	}
	return topics
}

// lacksSubscribers reports whether a group has no members, or a topic without
// subscribers.
func lacksSubscribers(q group.Question) bool {
	subscribed := subscribedTopics(q)
	return len(q.Members) == 0 || slices.ContainsFunc(q.Topics, func(t group.Topic) bool { return !subscribed[t.Name] })
}

// withoutUnknownTopics returns evidence without what the program assigned of
// topics that have no metadata.
func withoutUnknownTopics(e *evidence.Case) *evidence.Case {
	unknown := subscribedTopics(e.Question)
	for _, t := range e.Question.Topics {
		delete(unknown, t.Name)
	}
	known := group.Assignment{}
	for id, owned := range e.Got.Assignment {
		known[id] = map[string][]int32{}
		for topic, partitions := range owned {
			if !unknown[topic] {
				known[id][topic] = partitions
			}
		}
	}
	return &evidence.Case{Question: e.Question, Expected: e.Expected, Got: group.Answer{Assignment: known}}
}
