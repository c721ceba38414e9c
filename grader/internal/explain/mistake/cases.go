package mistake

import (
	"maps"
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

func not(p predicate) predicate { return func(c *counterexample.Case) bool { return !p(c) } }

// canBeNamed reports whether a known mistake could predict the answer. None predicts a timeout.
func canBeNamed(c *counterexample.Case) bool { return c.IsAnswered() || crashes(c) }

func hasAssignment(c *counterexample.Case) bool { return c.Got.Assignment != nil }

func isInvalid(c *counterexample.Case) bool { return c.Expected.Refusal != "" }

func crashes(c *counterexample.Case) bool { return c.Got.HasFault(group.Exited) }

func hasSubscription(c *counterexample.Case) bool { return c.Got.Subscription != nil }

// readsNames reports whether the program decodes a subscription with topics to the correct names.
func readsNames(c *counterexample.Case) bool {
	want, got := c.Expected.Subscription, c.Got.Subscription
	return want != nil && got != nil && len(got.Topics) > 0 && slices.Equal(got.Topics, want.Topics)
}

func isCorrect(c *counterexample.Case) bool { return !c.Wrong() }

func refusesValid(c *counterexample.Case) bool { return !isInvalid(c) && c.Got.Refusal != "" }

func failsOnValid(c *counterexample.Case) bool { return refusesValid(c) || !isInvalid(c) && crashes(c) }

func isLost(c *counterexample.Case) bool { return crashes(c) || c.IsHang() }

// hasWrongResult reports whether the answer is a wrong, non-empty subscription or assignment. Such an
// answer is better evidence than an error, a crash or an empty answer, which have many causes.
func hasWrongResult(c *counterexample.Case) bool { return hasContent(c.Got) && c.Wrong() }

func hasContent(a group.Answer) bool {
	if s := a.Subscription; s != nil {
		return s.Version != 0 || len(s.Topics) > 0 || len(s.UserData) > 0
	}

	for _, owned := range a.Assignment {
		for _, partitions := range owned {
			if len(partitions) > 0 {
				return true
			}
		}
	}
	return false
}

// unknownTopics returns the topics that have subscribers, but no metadata.
func unknownTopics(req group.Request) map[string]bool {
	unknown := counterexample.SubscribedTopics(req)
	for _, t := range req.Topics {
		delete(unknown, t.Name)
	}
	return unknown
}

// lacksSubscribers reports whether a group has no members, or has a topic without subscribers.
func lacksSubscribers(req group.Request) bool {
	subscribed := counterexample.SubscribedTopics(req)
	isUnwanted := func(t group.Topic) bool { return !subscribed[t.Name] }
	return len(req.Members) == 0 || slices.ContainsFunc(req.Topics, isUnwanted)
}

// withoutUnknownTopics returns a copy of c in which the program's answer omits the topics that have
// no metadata.
func withoutUnknownTopics(c *counterexample.Case) *counterexample.Case {
	unknown := unknownTopics(c.Request)

	known := *c
	known.Got.Assignment = group.Assignment{}
	for id, owned := range c.Got.Assignment {
		known.Got.Assignment[id] = map[string][]int32{}
		for topic, partitions := range owned {
			if !unknown[topic] {
				known.Got.Assignment[id][topic] = partitions
			}
		}
	}
	return &known
}

// withAllMembers returns the case with an empty entry for each member that the answer lacks.
func withAllMembers(c *counterexample.Case) *counterexample.Case {
	if c.Got.Assignment == nil {
		return c
	}

	complete := *c
	complete.Got.Assignment = maps.Clone(c.Got.Assignment)
	for _, id := range c.MissingMembers() {
		complete.Got.Assignment[id] = nil
	}
	return &complete
}
