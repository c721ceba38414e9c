package mistake

import "muster/grader/internal/kafka/reference"

const turnHeading = "beyond.md#Round-robin" // of the exercise

var roundRobinMistakes = []Mistake{
	{
		ID:     "turn-starts-over",
		Ops:    inRoundRobin,
		Lesson: turnHeading,
		Title:  "You start each topic with the first member again",
		What: "Round-robin hands out the partitions of all topics like one pack of cards. If the " +
			"first topic ends with one member, the next topic goes on with the member after it. " +
			"Your program starts again. Then the first members get more than the others, as " +
			"with the range rule, and that is what round-robin is there to avoid.",
		Hint: "Whose turn it is must be known from one topic to the next. Where does your program " +
			"set it back to the start?",
		Variants: []reference.Knobs{{Turn: reference.FirstAgain}},
	},
	{
		ID:     "partitions-as-text",
		Ops:    inRoundRobin,
		Plain:  true,
		Lesson: turnHeading,
		Title:  "You sort the partitions as text",
		What: "A partition is a number. So the partitions of a topic come in the order 0, 1, 2 " +
			"and so on, and 10 comes after 9. If you compare them as text, 10 comes before 2, " +
			"because 1 comes before 2. With up to ten partitions you see no difference. With " +
			"more of them, nearly everyone gets the wrong ones.",
		Hint: "Your program puts the partitions into a list and sorts it. Does it compare numbers " +
			"there, or text?",
		Variants: []reference.Knobs{{PartitionsAsText: true}},
	},
	{
		ID:     "topic-arrival-order",
		Ops:    inRoundRobin,
		Lesson: turnHeading,
		Title:  "You do not sort the topics",
		What: "In round-robin, one topic goes on where the topic before it has stopped. So the " +
			"order of the topics decides who gets what. Kafka sorts them by name, and then the " +
			"same group always gets the same result. Your program takes them as they come in " +
			"the request, and that can be another order each time.",
		Hint: "Look at your list of topics just before you hand out the first partition. In which " +
			"order are they?",
		Variants: []reference.Knobs{{TopicsAsListed: true}},
	},
	{
		ID:     "turn-by-subscriber-count",
		Ops:    inRoundRobin,
		Lesson: turnHeading,
		Title:  "You count the turns among the subscribers of each topic",
		What: "There is one circle, and all members of the group sit in it. The next partition " +
			"goes to the next member. If that member does not want the topic, Kafka asks the " +
			"one after it. Your program makes a new, smaller circle for each topic. The same " +
			"count then leads to another member, and some get a turn too early.",
		Hint: "Your program uses a remainder to find the next member. By the length of which list " +
			"does it divide?",
		Variants: []reference.Knobs{{Turn: reference.ByIndex}},
	},
	{
		ID:     "skipped-partition-lost",
		Ops:    inRoundRobin,
		Lesson: turnHeading,
		Title:  "You lose a partition if the next member does not want it",
		What: "Sometimes it is the turn of a member that does not want the topic. Kafka then goes " +
			"on in the circle until it finds a member that does, and this one gets the " +
			"partition. Your program goes on to the next member and to the next partition at " +
			"once. So nobody owns the partition, and its messages have to wait.",
		Hint: "When your program skips a member, what happens to the partition that it has in its " +
			"hand?",
		Variants: []reference.Knobs{{Turn: reference.LostIfSkipped}},
	},
}
