package mistake

import (
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// These ids have constants because the diagnosis code refers to them.
const (
	topicsNotIndependent = "topics-not-independent" // This family groups the mistakes that span topics.
	numericOrder         = "numeric-member-order"
	sameEntryForAll      = "same-entry-for-all"
)

// These constants are the advice on remainders. It speaks of longer ranges, since a student who is told
// to hand out what is left over appends the last partitions to the first ranges. lengthRule is for
// programs that cut ranges already, and startRule for those that do not.
const (
	remainderRule = "If the remainder is r, the first r ranges are one partition longer."
	divisionRule  = "Kafka divides the partitions by the members. " + remainderRule
	lengthRule    = "Give your ranges these lengths, and keep each right after the one before it."
	startRule     = "Work out each length first, and start each range right after the one before it."
)

var assignorMistakes = []Mistake{
	{
		ID:         numericOrder,
		Ops:        inOrdered,
		AboutOrder: true,
		Title:      "You sort member ids as numbers, or by length",
		What: "A member id is text, even with a number in it. Kafka compares ids from left to right, " +
			"one character at a time.",
		Hint:       "Sort the ids as they are, without looking at numbers or lengths.",
		Example:    "Which member comes first, consumer-2 or consumer-10?",
		ShowsTitle: allIDsHaveNumbers,
		Variants: []reference.Knobs{
			{SortKey: reference.AllDigits},
			{SortKey: reference.Length},
			{SortKey: reference.LastDigits},
		},
	},
	{
		ID:         "arrival-order",
		Ops:        inOrdered,
		AboutOrder: true,
		Always:     true,
		ManyCauses: true,
		Title:      "Your members are in the order in which they joined",
		What:       "Members join in any order, so Kafka sorts them by id before it hands out partitions.",
		Hint:       "Your code does not sort them, or its sort has no effect here.",
		Example:    "What changes if the members join in another order?",
		Variants:   []reference.Knobs{{ArrivalOrder: true}},
		Naive: &NaiveProgram{
			Knobs: reference.Knobs{ArrivalOrder: true},
			Does:  "leaves the members unsorted",
		},
	},
	{
		ID:         "case-insensitive-order",
		Ops:        inOrdered,
		AboutOrder: true,
		Title:      "You do not sort capital letters before small ones",
		What:       "Kafka compares ids by their character codes, not as a dictionary does.",
		Hint:       "Compare the ids as they are, without the rules of a language.",
		ShowsTitle: hasCapitalInID,
		Variants: []reference.Knobs{
			{SortKey: reference.LowerCase, TiesByArrival: true},
			{SortKey: reference.UpperCase, TiesByArrival: true},
			{SortKey: reference.Dictionary},
		},
	},
	{
		ID:         "descending-order",
		Ops:        inOrdered,
		AboutOrder: true,
		Always:     true,
		Plain:      true,
		ManyCauses: true,
		Title:      "You give the first partitions to the largest id",
		What:       "Kafka begins with the smallest id, and gives it partition 0.",
		Hint:       "Check the direction of your comparison, and of each loop or list of ids or ranges.",
		ShowsTitle: atLeast(1, 0),
		Variants:   []reference.Knobs{{DescendingOrder: true}},
	},
	{
		ID:      topicsNotIndependent,
		Ops:     inRange,
		Symptom: true,
		Title:   "You let one topic change how another is divided",
		What:    "Each topic is divided on its own, in the same way whatever other topics there are.",
	},
	{
		ID:       "global-assignment",
		Ops:      inRange,
		Family:   topicsNotIndependent,
		Title:    "You divide all topics together instead of one by one",
		What:     "Range divides each topic on its own, even if the totals are then unequal.",
		Hint:     "Each topic needs its own list of partitions, subscribers, share and remainder.",
		Example:  "Two members share two topics, and each topic has three partitions. Who gets what?",
		Variants: inBothOrders(reference.Pooled, reference.PooledWanted, reference.PooledAlike),
	},
	{
		ID:       "position-carried-over",
		Ops:      inRange,
		Family:   topicsNotIndependent,
		Title:    "You continue in the next topic where the last one stopped",
		What:     "Each topic begins again with the first member, even if the totals are then unequal.",
		Hint:     "Keep no position and no count from one topic to the next.",
		Variants: inBothOrders(reference.Rotated, reference.Shifted),
	},
	{
		ID:         "unsubscribed-topic",
		Ops:        inRange,
		ManyCauses: true,
		Title:      "You give partitions to members that did not ask for the topic",
		What:       "A topic is shared only by the members that list exactly its name. There may be none.",
		Hint:       "Check which members you collect for each topic, and who gets each range.",
		Variants: []reference.Knobs{
			{SharedWith: reference.WantedTopics},
			{SharedWith: reference.EveryTopic},
		},
		Naive: &NaiveProgram{
			Knobs: reference.Knobs{SharedWith: reference.WantedTopics},
			Does:  "shares a topic among all members",
		},
	},
	{
		ID:         "divides-by-all-members",
		Ops:        inRange,
		Always:     true,
		ManyCauses: true,
		Title:      "You divide by all members, not by the subscribers",
		What:       "A topic is shared only by the members that subscribe to it. There may be none.",
		Hint:       "Check which members count for the length of each range, and for its start.",
		Example:    "What happens if one of three members does not want the topic?",
		Variants: []reference.Knobs{
			{SharedWith: reference.CountedAll},
			{SharedWith: reference.IndexedAll},
		},
	},
	{
		ID:         "leader-topics-only",
		Ops:        inOrdered,
		Always:     true,
		ManyCauses: true,
		Title:      "You assign only the topics of one member",
		What:       "The leader assigns every topic that any member wants.",
		Hint:       "Check which topics you go through, and which members you find for each.",
		ShowsTitle: assignsSomething,
		Variants: []reference.Knobs{
			{TopicsOf: reference.FirstArrived},
			{TopicsOf: reference.FirstSorted},
			{TopicsOf: reference.LastArrived},
		},
	},
	{
		ID:      "empty-members-dropped",
		Ops:     inAllAssignors,
		Title:   "Some members are missing from your answer",
		What:    "A member that gets nothing still waits for an answer, so it needs an empty entry.",
		Hint:    "First give every member an entry of its own, and remove none.",
		Example: "What does the answer say about a member that gets nothing?",
		Variants: []reference.Knobs{
			{OmittedMembers: reference.OmitIdle},
			{OmittedMembers: reference.OmitWithoutAssignedTopic},
			{OmittedMembers: reference.OmitWithoutSubscription},
		},
		Naive: &NaiveProgram{
			Knobs: reference.Knobs{OmittedMembers: reference.OmitIdle},
			Does:  "leaves out a member that gets nothing",
		},
	},
	{
		ID:         "unknown-topic-assigned",
		Ops:        inAllAssignors,
		ManyCauses: true,
		Title:      "You assign a topic that is not in the list of topics",
		What:       "Nobody knows the partitions of a topic that is not in the list, so Kafka assigns none.",
		Hint:       "Check how you look up a topic, and what you do if it is not there.",
		Example:    "What happens if a member wants a topic that is not in the list of topics?",
		Variants:   []reference.Knobs{{UnknownTopics: true}},
		Naive: &NaiveProgram{
			Knobs: reference.Knobs{UnknownTopics: true},
			Does:  "does not skip a topic without metadata",
		},
		// Programs invent different partitions for an unknown topic, so accept any answer that is
		// correct apart from such topics.
		Accepts: func(c *counterexample.Case, _ group.Answer) bool {
			return hasAssignment(c) && !withoutUnknownTopics(c).Wrong()
		},
	},
	{
		ID:          "remainder-to-last",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		Title:       "You give the extra partitions to the last members",
		What:        divisionRule,
		Hint:        "Give your ranges these lengths, beginning with the smallest id at partition 0.",
		Example:     "Who gets more if two members share three partitions?",
		ShowsTitle:  atLeast(1, 1),
		Variants:    []reference.Knobs{{RangeLength: reference.LastGetMore}},
	},
	{
		ID:          "remainder-to-one",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		Title:       "You give all extra partitions to one member",
		What:        divisionRule,
		Hint:        lengthRule,
		ShowsTitle:  atLeast(1, 2),
		Variants: []reference.Knobs{
			{RangeLength: reference.LastGetsAll},
			{RangeLength: reference.FirstGetsAll},
		},
	},
	{
		ID:          "remainder-dropped",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		ManyCauses:  true,
		Title:       "Some partitions get no owner",
		What:        divisionRule,
		Hint:        lengthRule,
		ShowsTitle:  atLeast(1, 1),
		Variants:    []reference.Knobs{{RangeLength: reference.NobodyGets}},
	},
	{
		ID:          "leftovers-dealt-out",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		Title:       "You cut equal ranges, and deal out the leftovers afterwards",
		What:        "A member's partitions are in a row. " + remainderRule,
		Hint:        startRule,
		ShowsTitle:  atLeast(2, 1),
		Variants: []reference.Knobs{
			{RangeLength: reference.LeftoversDealt},
			{RangeLength: reference.LeftoversPopped},
		},
	},
	{
		ID:          "ceil-chunks",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		ManyCauses:  true,
		Title:       "Too many of your ranges have an extra partition",
		What:        "Kafka rounds the quotient down. " + remainderRule,
		Hint:        "Check what decides the length of each later range.",
		ShowsTitle:  atLeast(1, 1),
		Variants: []reference.Knobs{
			{RangeLength: reference.RoundedUp},
			{RangeLength: reference.RoundedUpPastEnd},
		},
	},
	{
		ID:          "fractional-ranges",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		Title:       "You cut the topic in proportion, which spreads the remainder",
		What:        "Kafka divides whole numbers. " + remainderRule,
		Hint:        lengthRule,
		ShowsTitle:  canSpreadRemainder,
		Variants: []reference.Knobs{
			{RangeLength: reference.RoundSteps},
			{RangeLength: reference.FloorSteps},
			{RangeLength: reference.CeilSteps},
		},
	},
	{
		ID:          "start-ignores-remainder",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		Title:       "Some of your ranges start too early",
		What:        "The first ranges may have one partition more, which moves all later ones.",
		Hint:        "Start each range right after the one before it, however long that is.",
		ShowsTitle:  atLeast(1, 1),
		Variants: []reference.Knobs{
			{RangeStart: reference.IndexTimesQuotient},
			{RangeStart: reference.IndexTimesLength},
		},
	},
	{
		ID:          "overlapping-ranges",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		ManyCauses:  true,
		Title:       "You give members one partition too many",
		What:        "A range ends before the partition at which the next one starts.",
		Hint:        "Check the length of each range, and the last partition that you put into it.",
		ShowsTitle:  atLeast(1, 0),
		Variants: []reference.Knobs{
			{RangeEnd: reference.Closed},
			{RangeEnd: reference.ClosedInside},
			{RangeEnd: reference.ClosedFull},
		},
	},
	{
		ID:          "one-based-partitions",
		Ops:         inOrdered,
		Plain:       true,
		AboutShares: true,
		ManyCauses:  true,
		Title:       "You count partitions from 1",
		What:        "The first partition of a topic is 0.",
		Hint:        "Check where your count starts, and how it changes before you use it.",
		Variants:    []reference.Knobs{{OneBased: true}},
	},
	{
		ID:          "round-robin-within-topic",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		Title:       "You hand out partitions one by one, like cards",
		What:        "A member's partitions are in a row. " + remainderRule,
		Hint:        startRule,
		ShowsTitle:  atLeast(2, 0),
		Variants:    []reference.Knobs{{RangeLength: reference.DealtWithinTopic}},
	},
	{
		ID:         "round-robin-across-topics",
		Ops:        inRange,
		Family:     topicsNotIndependent,
		Title:      "You hand out the partitions of all topics in turn",
		What:       "That is round-robin. Divide each topic's partitions by its subscribers. " + remainderRule,
		Hint:       "Cut each topic into such ranges without gaps, beginning with the first member.",
		ShowsTitle: dealsSeveralTopics,
		Variants: []reference.Knobs{
			{AcrossTopics: reference.Dealt},
			{AcrossTopics: reference.Dealt, TopicsAsListed: true},
			{AcrossTopics: reference.Dealt, Turn: reference.ByIndex},
			{AcrossTopics: reference.Dealt, Turn: reference.ByIndex, TopicsAsListed: true},
		},
	},
	{
		ID:       "least-loaded-first",
		Ops:      inRange,
		Family:   topicsNotIndependent,
		Title:    "You start with the member that has the fewest partitions",
		What:     "Each topic begins with the smallest id, even if the totals are then unequal.",
		Hint:     "Do not look at what a member has already.",
		Variants: inBothOrders(reference.LeastLoaded),
	},
	{
		ID:          "everybody-gets-everything",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		ManyCauses:  true,
		Title:       "You give every subscriber all partitions",
		What:        "Each partition has one owner, so each subscriber needs a range of its own.",
		Hint:        "Check which subscribers you find, which range each gets, and whether they share one list.",
		ShowsTitle:  atLeast(1, 0),
		Variants:    []reference.Knobs{{RangeLength: reference.EachTakesAll}},
	},
	{
		ID:       sameEntryForAll,
		Ops:      inAllAssignors,
		Symptom:  true,
		Title:    "All members have the same entry in your answer",
		What:     "Each member needs a map of its own. If you store one map for several, they share it.",
		Variants: []reference.Knobs{{OneEntry: true}},
	},
	{
		ID:          "one-takes-all",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		ManyCauses:  true,
		Title:       "You give a whole topic to one member",
		What:        "All subscribers of a topic share its partitions, each with a range of its own.",
		Hint:        "Check which subscribers you find, and which range each of them gets.",
		ShowsTitle:  atLeast(1, 0),
		Variants: []reference.Knobs{
			{RangeLength: reference.LastTakesAll},
			{RangeLength: reference.FirstTakesAll},
			{RangeLength: reference.LastTakesAll, ArrivalOrder: true},
			{RangeLength: reference.FirstTakesAll, ArrivalOrder: true},
		},
	},
	{
		ID:          "one-partition-each",
		Ops:         inRange,
		Plain:       true,
		AboutShares: true,
		ManyCauses:  true,
		Title:       "You keep only one partition of each share",
		What:        "A member gets all partitions of its range.",
		Hint:        "Check where a member's list begins, and how each partition gets into it.",
		Variants:    []reference.Knobs{{KeepsLastPartition: true}},
	},
	{
		ID:         "duplicate-subscription-counted",
		Ops:        inOrdered,
		ManyCauses: true,
		Title:      "If a member lists a topic twice, you count that member twice",
		What:       "A topic that a member lists twice counts once.",
		Hint:       "Check what your code does when it meets the same name again.",
		Example:    "What happens if a member lists a topic twice?",
		ShowsTitle: assignsSomething,
		Variants: []reference.Knobs{
			{DuplicateTopic: reference.BothRanges},
			{DuplicateTopic: reference.LastRange},
		},
		Naive: &NaiveProgram{
			Knobs: reference.Knobs{DuplicateTopic: reference.BothRanges},
			Does:  "counts a member twice if it lists a topic twice",
		},
	},
	{
		ID:         "one-topic-per-member",
		Ops:        inOrdered,
		Always:     true,
		ManyCauses: true,
		Title:      "You keep only one topic for each member",
		What:       "A member can get partitions of every topic that it wants.",
		Hint:       "Check which topics you find for a member, and how each gets into its entry.",
		Variants: []reference.Knobs{
			{KeptTopics: reference.KeepLast, TopicsAsListed: true},
			{KeptTopics: reference.KeepLast},
			{KeptTopics: reference.KeepFirst, TopicsAsListed: true},
			{KeptTopics: reference.KeepFirst},
		},
		Naive: &NaiveProgram{
			Knobs: reference.Knobs{KeptTopics: reference.KeepFirst, TopicsAsListed: true},
			Does:  "assigns only the first topic",
		},
	},
	{
		ID:         "no-subscriber-crash",
		Ops:        inAllAssignors,
		OnlyFails:  true,
		ManyCauses: true,
		Title:      "Your program crashes when there are no subscribers",
		What:       "A topic that nobody wants is normal, and so is a group without members.",
		Hint:       "Test for that before the first line that needs a subscriber, such as a division.",
		Variants: []reference.Knobs{
			{CrashesOn: reference.CrashesOnUnsubscribedTopic},
			{CrashesOn: reference.CrashesOnEmptyGroup},
		},
		Naive: &NaiveProgram{
			Knobs: reference.Knobs{CrashesOn: reference.CrashesOnUnsubscribedTopic},
			Does:  "does not skip a topic without subscribers",
		},
		// Programs differ in which requests without subscribers make them crash, so accept both a
		// crash and a correct answer for those requests.
		Accepts: func(c *counterexample.Case, _ group.Answer) bool {
			return lacksSubscribers(c.Request) && (crashes(c) || !c.Wrong())
		},
		Needs: func(c *counterexample.Case) bool { return lacksSubscribers(c.Request) && crashes(c) },
	},
}

// inBothOrders returns two variants for each value of across: one that takes the topics sorted by
// name, and one that takes them in the order of the request.
func inBothOrders(across ...reference.AcrossTopics) []reference.Knobs {
	var variants []reference.Knobs
	for _, listed := range []bool{false, true} {
		for _, a := range across {
			variants = append(variants, reference.Knobs{AcrossTopics: a, TopicsAsListed: listed})
		}
	}
	return variants
}
