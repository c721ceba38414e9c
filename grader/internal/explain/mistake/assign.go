package mistake

import (
	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// The headings of the exercise that explain the range rule.
const (
	orderHeading       = "Order of the members"
	cuttingHeading     = "Cutting a topic into ranges"
	apartHeading       = "Topics do not know of each other"
	subscribersHeading = "Only subscribers share a topic"
	metadataHeading    = "Topics without metadata"
	idleHeading        = "Members with nothing"
)

// topicsNotIndependent is the family of the mistakes across topics.
const topicsNotIndependent = "topics-not-independent"

var assignorMistakes = []Mistake{
	{
		ID:     "numeric-member-order",
		Ops:    inAssignors,
		Lesson: orderHeading,
		Title:  "You sort member ids as numbers",
		What: "A member id is text, even if there is a number in it. Kafka compares two ids from " +
			"left to right, one character at a time. So consumer-10 comes before consumer-2, " +
			"because 1 comes before 2. The order decides who gets which partitions, so yours " +
			"has to be the same as Kafka's. Some ids have no number at all.",
		Hint: "Compare the ids just as they are. Where does your code look at their numbers or at " +
			"their length?",
		Example: "Which member comes first, consumer-2 or consumer-10?",
		Variants: []reference.Knobs{
			{SortKey: reference.AllDigits},
			{SortKey: reference.Length},
			{SortKey: reference.LastDigits},
		},
	},
	{
		ID:     "arrival-order",
		Ops:    inAssignors,
		Lesson: orderHeading,
		Title:  "Your members are in the order in which they joined",
		What: "The members join in any order, and the order can be different each time. So Kafka " +
			"sorts them by id before it shares out a topic. Then the same group always gets the " +
			"same result. In your program, they stay in the order in which they joined. Perhaps " +
			"you do not sort them, or the sort does not compare their ids and changes nothing.",
		Hint: "Look at your list of members just before you share out the first topic. In which " +
			"order are they?",
		Example:  "What changes if the members join in another order?",
		Variants: []reference.Knobs{{ArrivalOrder: true}},
	},
	{
		ID:     "case-insensitive-order",
		Ops:    inAssignors,
		Lesson: orderHeading,
		Title:  "You ignore capital letters when you sort ids",
		What: "Kafka compares ids just as they are written. All capital letters come before all " +
			"small letters, so Zoe comes before adam. In a phone book it is the other way " +
			"round. If you change the letters before you compare them, or sort like a phone " +
			"book, you get another order, and some members get the wrong partitions.",
		Hint: "Look at the line that compares two ids. Does it change them, or does it use the " +
			"rules of a language?",
		Variants: []reference.Knobs{
			{SortKey: reference.LowerCase, TiesByArrival: true},
			{SortKey: reference.UpperCase, TiesByArrival: true},
			{SortKey: reference.Dictionary},
		},
	},
	{
		ID:     "descending-order",
		Ops:    inAssignors,
		Plain:  true,
		Lesson: orderHeading,
		Title:  "You sort the member ids in the wrong direction",
		What: "Kafka starts with the smallest id, so a comes before b. The first member gets " +
			"partition 0. If some partitions are left over, the first members get one more. " +
			"Your program starts with the largest id. So the sizes are right, but they belong " +
			"to the wrong members.",
		Hint: "Take two members with the ids a and b. Which one is first after you sort them, and " +
			"is your < the wrong way round?",
		Variants: []reference.Knobs{{DescendingOrder: true}},
	},
	{
		ID:      topicsNotIndependent,
		Ops:     inRange,
		Symptom: true,
		Lesson:  apartHeading,
		Title:   "You let one topic change how another is divided",
		What: "The range rule looks at each topic alone. It starts again every time, with the " +
			"first member and with partition 0. So a topic is divided in the same way, whatever " +
			"other topics there are. The first members then often get more than the others. " +
			"That looks unfair, but it is right.",
		Hint: "Print each topic and the subscribers that you find for it. Which of your " +
			"variables or lists is used for more than one topic?",
	},
	{
		ID:     "global-assignment",
		Ops:    inRange,
		Family: topicsNotIndependent,
		Lesson: apartHeading,
		Title:  "You divide all topics together instead of one by one",
		What: "The range rule looks at each topic alone. Take 3 topics with 3 partitions each, " +
			"and 2 members. The first member gets 2 partitions of every topic, and the second " +
			"gets 1. That makes 6 and 3. It looks unfair, but it is right. This way the same " +
			"partition number of every topic goes to the same member, and programs that join " +
			"two topics need that.",
		Hint: "Your program should start again for each topic. With 3 topics, how often does it " +
			"divide partitions by members?",
		Example:  "Two members share two topics, and each topic has three partitions. Who gets what?",
		Variants: inBothOrders(reference.Pooled, reference.PooledWanted, reference.PooledAlike),
	},
	{
		ID:     "position-carried-over",
		Ops:    inRange,
		Family: topicsNotIndependent,
		Lesson: apartHeading,
		Title:  "You continue in the next topic where the last one stopped",
		What: "Kafka starts again with each topic. The first member always gets the first " +
			"partitions, and if some are left over, it also gets one more. Your program " +
			"remembers something from the topic before, so the next topic starts with another " +
			"member. That would be fairer, but it is not the range rule.",
		Hint: "Nothing may be left over from the topic before. Which of your variables keeps its " +
			"value when the next topic starts?",
		Variants: inBothOrders(reference.Rotated, reference.Shifted),
	},
	{
		ID:     "unsubscribed-topic",
		Ops:    inAssignors,
		Lesson: subscribersHeading,
		Title:  "You count members that did not ask for the topic",
		What: "A topic is shared only by the members that subscribe to it. If 2 of 5 members want " +
			"it, Kafka shares its partitions among these 2. Your program counts the others as " +
			"well. Then some partitions go to a member that does not read them, or to nobody, " +
			"and their messages have to wait.",
		Hint: "For each topic, first make a list of the members that want it. Which list does " +
			"your program use instead?",
		Variants: []reference.Knobs{
			{SharedWith: reference.WantedTopics},
			{SharedWith: reference.EveryTopic},
		},
	},
	{
		ID:     "divides-by-all-members",
		Ops:    inRange,
		Lesson: subscribersHeading,
		Title:  "You divide by all members, not by the subscribers",
		What: "A topic is shared only by the members that subscribe to it. If 2 of 5 members want " +
			"it, Kafka divides its partitions by 2. Your program gives partitions only to " +
			"members that want them, and that is right. But it divides by the size of the whole " +
			"group. So the shares are too small, and some partitions have no owner.",
		Hint: "Find the line that divides the partitions. By which number should it divide if 2 " +
			"of 5 members want the topic?",
		Example: "What happens if one of three members does not want the topic?",
		Variants: []reference.Knobs{
			{SharedWith: reference.CountedAll},
			{SharedWith: reference.IndexedAll},
		},
	},
	{
		ID:     "leader-topics-only",
		Ops:    inAssignors,
		Lesson: subscribersHeading,
		Title:  "You assign only the topics of one member",
		What: "The leader does this job for the whole group. Each member can ask for other " +
			"topics, and the leader must share out all of them, even those that it does not " +
			"read itself. Your program looks at the topics of one member only. All other topics " +
			"get no owner, so nobody reads their messages.",
		Hint: "Find the place where your program decides which topics to share out. Do they come " +
			"from one member, or from all of them?",
		Variants: []reference.Knobs{
			{TopicsOf: reference.FirstArrived},
			{TopicsOf: reference.FirstSorted},
			{TopicsOf: reference.LastArrived},
		},
	},
	{
		ID:     "empty-members-dropped",
		Ops:    inAssignors,
		Lesson: idleHeading,
		Title:  "Some members are missing from your answer",
		What: "A member without partitions is still in the group, and it waits for an answer. So " +
			"Kafka puts every member into the assignment. If there is nothing for a member, its " +
			"entry is empty, but it is there. A member that is missing in your answer gets no " +
			"assignment at all, and some programs then fail.",
		Hint: "When does your code add a member to the answer: at the start, or only when it gets " +
			"a partition?",
		Example: "What does the answer say about a member that gets nothing?",
		Variants: []reference.Knobs{
			{OmittedMembers: reference.OmitIdle},
			{OmittedMembers: reference.OmitWithoutAssignedTopic},
			{OmittedMembers: reference.OmitWithoutSubscription},
		},
	},
	{
		ID:     "unknown-topic-assigned",
		Ops:    inAssignors,
		Lesson: metadataHeading,
		Title:  "You assign a topic that is not in the list of topics",
		What: "A member can ask for a topic that is not there, for example because nobody has " +
			"created it yet. Then nobody can know how many partitions it has. Kafka leaves such " +
			"a topic out and shares the others as usual. Your program makes up partitions for " +
			"it, and a member would wait for messages that never come.",
		Hint: "Your program looks for the topic and does not find it. What does it use as the " +
			"number of partitions then?",
		Example:  "What happens if a member wants a topic that is not in the list of topics?",
		Variants: []reference.Knobs{{UnknownTopics: true}},
		// Programs make up different partitions for such a topic.
		Accepts: func(c *evidence.Case, _ group.Answer, othersExplain predicate) bool {
			return c.Got.Assignment != nil && othersExplain(withoutUnknownTopics(c))
		},
	},
	{
		ID:     "remainder-to-last",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "You give the extra partitions to the last members",
		What: "Often the partitions cannot be shared evenly. With 7 partitions and 3 members, " +
			"everyone gets 2, and 1 is left over. Kafka gives what is left over to the first " +
			"members, one each. So the sizes are 3, 2 and 2. In your answer the last members " +
			"get more: 2, 2 and 3.",
		Hint: "Somewhere your code decides who gets one more. For 7 partitions and 3 members, for " +
			"which of them is that true?",
		Example:  "Who gets more if two members share three partitions?",
		Variants: []reference.Knobs{{RangeLength: reference.LastGetMore}},
	},
	{
		ID:     "remainder-to-one",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "You give all extra partitions to one member",
		What: "Often the partitions cannot be shared evenly. With 11 partitions and 4 members, " +
			"everyone gets 2, and 3 are left over. Kafka gives one of them to each of the first " +
			"3 members. So the sizes are 3, 3, 3 and 2. In your answer one member gets all that " +
			"is left over, and has 5.",
		Hint: "No member may have two partitions more than another. When 3 partitions are left " +
			"over, how many members should get one more?",
		Variants: []reference.Knobs{
			{RangeLength: reference.LastGetsAll},
			{RangeLength: reference.FirstGetsAll},
		},
	},
	{
		ID:     "remainder-dropped",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "Some partitions get no owner",
		What: "Often the partitions cannot be shared evenly. With 7 partitions and 3 members, " +
			"everyone gets 2, and 1 is left over. Kafka gives what is left over to the first " +
			"members, one each. In your answer nobody owns it, so nobody reads its messages. " +
			"Each partition of a topic must have exactly one owner.",
		Hint: "Count the partitions that your program hands out when there are 7 partitions and 3 " +
			"members. Are there 7, or fewer?",
		Variants: []reference.Knobs{{RangeLength: reference.NobodyGets}},
	},
	{
		ID:     "ceil-chunks",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "You round the size of each share up",
		What: "With 5 partitions and 4 members, a fair share is a little more than 1. If you " +
			"round it up to 2, the partitions are gone too soon. The sizes are then 2, 2, 1 and " +
			"0. Kafka rounds down, so a share is 1. One partition is left over, and it goes to " +
			"the first member: 2, 1, 1 and 1.",
		Hint: "The first members get one more, and the others do not. With 5 partitions and 4 " +
			"members, how many members get one more?",
		Variants: []reference.Knobs{{RangeLength: reference.RoundedUp}},
	},
	{
		ID:     "fractional-ranges",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "You use fractions to find where a share starts",
		What: "If you work out the start of each share as a fraction and round it, the larger " +
			"shares can be anywhere: at the start, in the middle or at the end. Kafka uses " +
			"whole numbers only. Everyone gets the same number of partitions. What is left over " +
			"goes to the first members, one each, so the larger shares always come first.",
		Hint: "With 5 partitions and 3 members, Kafka's sizes are 2, 2 and 1. Which sizes does " +
			"your program find?",
		Variants: []reference.Knobs{
			{RangeLength: reference.RoundSteps},
			{RangeLength: reference.FloorSteps},
		},
	},
	{
		ID:     "start-ignores-remainder",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "Some of your ranges start too early",
		What: "With 7 partitions and 3 members, the first member gets one more than the others: " +
			"0, 1 and 2. So the range of the next member starts at 3. Yours starts at 2, as if " +
			"everyone had the same number. Then partition 2 has two owners, and the last " +
			"partition has none.",
		Hint: "Each range starts where the one before it ends. If the first member has one more " +
			"partition, where does the second range start?",
		Variants: []reference.Knobs{
			{RangeStart: reference.IndexTimesQuotient},
			{RangeStart: reference.IndexTimesLength},
		},
	},
	{
		ID:     "overlapping-ranges",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "You give members one partition too many",
		What: "If a member starts at partition 0 and gets 2 partitions, it owns 0 and 1. " +
			"Partition 2 is the first one of the next member. Your program hands out partition " +
			"2 as well. Then it has two owners, or it does not even exist. Each partition must " +
			"have exactly one owner, never two.",
		Hint: "Look at the loop that hands out the partitions of one member. How often does it " +
			"run for 2 partitions?",
		Variants: []reference.Knobs{
			{RangeEnd: reference.Closed},
			{RangeEnd: reference.ClosedInside},
			{RangeEnd: reference.ClosedFull},
		},
	},
	{
		ID:     "one-based-partitions",
		Ops:    inAssignors,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "You count partitions from 1",
		What: "Kafka counts partitions from 0. If a topic has 3 partitions, their numbers are 0, " +
			"1 and 2. Your program hands out 1, 2 and 3. So nobody reads partition 0, and its " +
			"messages have to wait. And one member waits for messages from partition 3, which " +
			"does not exist. Everyone can still have the right number of partitions, so this is " +
			"easy to miss.",
		Hint: "Take a topic with one partition and a group with one member. Which number does " +
			"your program hand out?",
		Variants: []reference.Knobs{{OneBased: true}},
	},
	{
		ID:     "round-robin-within-topic",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "You hand out partitions one by one, like cards",
		What: "A range is a row of partitions without gaps. With 4 partitions and 2 members, the " +
			"first member gets 0 and 1, and the second gets 2 and 3. Your program hands them " +
			"out in turn, so the first member gets 0 and 2. Everyone has the right number of " +
			"partitions, but not the right ones.",
		Hint: "For each member, first work out where its range starts and how long it is. What " +
			"are these two numbers for the second of 2 members?",
		Variants: []reference.Knobs{{RangeLength: reference.DealtWithinTopic}},
	},
	{
		ID:     "round-robin-across-topics",
		Ops:    inRange,
		Family: topicsNotIndependent,
		Lesson: apartHeading,
		Title:  "You hand out the partitions of all topics in turn",
		What: "Your program takes the partitions of all topics and hands them out one by one, " +
			"like cards. Kafka can do that, too, and calls it round robin. But this exercise " +
			"asks for the range rule. It takes one topic at a time, and each member gets a row " +
			"of partitions without gaps. Then it starts again with the next topic.",
		Hint: "Finish one topic before you start with the next. If a topic has 4 partitions, " +
			"which ones does the first of 2 members get?",
		Variants: []reference.Knobs{
			{AcrossTopics: reference.Dealt},
			{AcrossTopics: reference.Dealt, TopicsAsListed: true},
			{AcrossTopics: reference.Dealt, Turn: reference.ByIndex},
			{AcrossTopics: reference.Dealt, Turn: reference.ByIndex, TopicsAsListed: true},
		},
	},
	{
		ID:     "least-loaded-first",
		Ops:    inRange,
		Family: topicsNotIndependent,
		Lesson: apartHeading,
		Title:  "You start with the member that has the fewest partitions",
		What: "With the range rule, the first members often get more than the others. That looks " +
			"unfair, and your program tries to repair it: in the next topic, those that have " +
			"less come first. Kafka does not do that. It looks at each topic alone, and it " +
			"always starts with the smallest id. So the same partition number of every topic " +
			"goes to the same member.",
		Hint: "Nothing may be left over from the topic before. Where does your code count what a " +
			"member has already?",
		Variants: inBothOrders(reference.LeastLoaded),
	},
	{
		ID:     "everybody-gets-everything",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "You give every subscriber all partitions",
		What: "In a group, each partition has exactly one owner. Only the owner reads its " +
			"messages. Your program gives all partitions of a topic to every member that wants " +
			"it. Then each message is read many times, and the members do not share the work. " +
			"Kafka cuts the topic into one range for each of them.",
		Hint: "With 4 partitions and 2 members, each should get 2. Where does your code decide at " +
			"which partition a member stops?",
		Variants: []reference.Knobs{{RangeLength: reference.EachTakesAll}},
	},
	{
		ID:      "same-entry-for-all",
		Ops:     inAssignors,
		Symptom: true,
		Title:   "All members have the same entry in your answer",
		What: "Each member needs a map of its own, from topics to partitions. If you make one map " +
			"and store it for every member, it is not copied. What you then write for one " +
			"member shows up for all of them. So some partitions have many owners, and others " +
			"may have none at all.",
		Hint: "Find the code that makes the entry of a member. Does it run once, or once for " +
			"each member?",
		Variants: []reference.Knobs{{OneEntry: true}},
	},
	{
		ID:     "one-takes-all",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "You give a whole topic to one member",
		What: "All members that subscribe to a topic share it. With 4 partitions and 2 members, " +
			"each gets 2. In your answer one member has all of them, and the others have " +
			"nothing to do. Often the reason is that a list of members has only one member in " +
			"it, because each new one takes the place of the last.",
		Hint: "Look at your list of members for a topic just before you divide it. How many are " +
			"in it?",
		Variants: []reference.Knobs{
			{RangeLength: reference.LastTakesAll},
			{RangeLength: reference.FirstTakesAll},
			{RangeLength: reference.LastTakesAll, ArrivalOrder: true},
			{RangeLength: reference.FirstTakesAll, ArrivalOrder: true},
		},
	},
	{
		ID:     "one-partition-each",
		Ops:    inRange,
		Plain:  true,
		Lesson: cuttingHeading,
		Title:  "You keep only one partition of each share",
		What: "With 6 partitions and 2 members, each member gets 3 in a row. Your program finds " +
			"the right shares, but each member keeps only one partition of its share. The " +
			"others have no owner, so nobody reads their messages. Often the reason is that " +
			"each new partition takes the place of the one before it.",
		Hint: "Look at the line that stores a partition. What happens there to the partitions " +
			"that the member had before?",
		Variants: []reference.Knobs{{KeepsLastPartition: true}},
	},
	{
		ID:     "duplicate-subscription-counted",
		Ops:    inRange,
		Lesson: subscribersHeading,
		Title:  "If a member lists a topic twice, you count that member twice",
		What: "A subscription can have the same topic in it twice. Real programs do that " +
			"sometimes. It still means the same: this member wants the topic. Your program " +
			"counts one member too many, and so it divides the partitions by the wrong number. " +
			"Then the other members get the wrong partitions as well.",
		Hint: "Before you add a member to the list for a topic, look at who is in it. What does " +
			"your code do if the member is there already?",
		Example: "What happens if a member lists a topic twice?",
		Variants: []reference.Knobs{
			{DuplicateTopic: reference.BothRanges},
			{DuplicateTopic: reference.LastRange},
		},
	},
	{
		ID:     "one-topic-per-member",
		Ops:    inAssignors,
		Lesson: apartHeading,
		Title:  "You keep only one topic for each member",
		What: "A member can ask for many topics, and it gets a share of each of them. In your " +
			"answer, each member has partitions of one topic only. Often the reason is that the " +
			"share of a new topic takes the place of the old one. Then the old partitions have " +
			"no owner, and nobody reads their messages.",
		Hint: "Look at the line that stores the partitions of a member. What happens to those " +
			"that it had before?",
		Variants: []reference.Knobs{
			{KeptTopics: reference.KeepLast, TopicsAsListed: true},
			{KeptTopics: reference.KeepLast},
			{KeptTopics: reference.KeepFirst, TopicsAsListed: true},
			{KeptTopics: reference.KeepFirst},
		},
	},
	{
		ID:    "built-in-name",
		Ops:   inAssignors,
		Title: "You fail if a topic has a name that your language uses itself",
		What: "A topic can have any name. In JavaScript, every {} already has properties such as " +
			"constructor and toString, so it looks as if these topics were in it. A Map has no " +
			"such entries, and neither has an object from Object.create(null). With other " +
			"names, your program gets this case right.",
		Hint: "Find the line where you test whether a topic is there already. What does that test " +
			"say for this name, before you have added it?",
	},
	{
		ID:        "no-subscriber-crash",
		Ops:       inAssignors,
		OnlyFails: true,
		Lesson:    subscribersHeading,
		Title:     "Your program crashes when there are no subscribers",
		What: "Sometimes nobody asks for a topic. A group can even have no members at all. Both " +
			"are normal: Kafka hands out nothing and goes on. Your program crashes. Often the " +
			"reason is a division by zero, because the partitions are divided by the number of " +
			"members, and that is 0. Or the program takes the first member of an empty list.",
		Hint: "Follow your code with a topic that nobody wants. Which line cannot work with an " +
			"empty list?",
		Variants: []reference.Knobs{
			{CrashesOn: reference.CrashesOnUnsubscribedTopic},
			{CrashesOn: reference.CrashesOnEmptyGroup},
		},
		// Programs crash in some of these cases, and not all in the same ones.
		Accepts: func(c *evidence.Case, _ group.Answer, othersExplain predicate) bool {
			return lacksSubscribers(c.Question) && (crashes(c) || othersExplain(c))
		},
		Needs: func(c *evidence.Case) bool { return lacksSubscribers(c.Question) && crashes(c) },
	},
}

// inBothOrders returns variants for the topics sorted by name, and as they are listed.
func inBothOrders(across ...reference.AcrossTopics) []reference.Knobs {
	var variants []reference.Knobs
	for _, listed := range []bool{false, true} {
		for _, a := range across {
			variants = append(variants, reference.Knobs{AcrossTopics: a, TopicsAsListed: listed})
		}
	}
	return variants
}
