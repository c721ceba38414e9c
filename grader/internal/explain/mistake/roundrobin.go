package mistake

import "muster/grader/internal/kafka/reference"

var roundRobinMistakes = []Mistake{
	{
		ID:       "turn-starts-over",
		Ops:      inRoundRobin,
		Always:   true,
		Title:    "You start each topic with the first member again",
		What:     "In round-robin, a topic goes on with the member after the one at which the last topic stopped.",
		Hint:     "Keep whose turn it is from one topic to the next.",
		Variants: []reference.Knobs{{Turn: reference.FirstAgain}},
	},
	{
		ID:       "partitions-as-text",
		Ops:      inRoundRobin,
		Plain:    true,
		Title:    "You sort the partitions as text",
		What:     "Partitions are numbers, so 10 comes after 9.",
		Hint:     "Sort the partitions as numbers.",
		Variants: []reference.Knobs{{PartitionsAsText: true}},
	},
	{
		ID:       "topic-arrival-order",
		Ops:      inRoundRobin,
		Always:   true,
		Title:    "Your topics are in the order of the request",
		What:     "In round-robin, Kafka takes the topics in the order of their names.",
		Hint:     "Your code does not sort them by name, or its sort has no effect here.",
		Variants: []reference.Knobs{{TopicsAsListed: true}},
	},
	{
		ID:       "turn-by-subscriber-count",
		Ops:      inRoundRobin,
		Title:    "You count the turns among the subscribers of each topic",
		What:     "All members sit in one circle. One that does not want the topic is skipped.",
		Hint:     "Go round the list of all members, for every topic.",
		Variants: []reference.Knobs{{Turn: reference.ByIndex}},
	},
	{
		ID:       "skipped-partition-lost",
		Ops:      inRoundRobin,
		Title:    "You lose a partition if the next member does not want it",
		What:     "If a member does not want the topic, the next one that does gets the partition.",
		Hint:     "Skip members, but not the partition.",
		Variants: []reference.Knobs{{Turn: reference.LostIfSkipped}},
	},
}
