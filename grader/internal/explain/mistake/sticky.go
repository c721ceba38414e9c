package mistake

import (
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// The headings of the exercise that explain the sticky strategies.
const (
	stickyHeading      = "beyond.md#Sticky"
	cooperativeHeading = "beyond.md#Cooperative-sticky"
)

// stickyMistakes has a row for each rule. A question has many right answers, so it is
// not known which ones a wrong program gives.
var stickyMistakes = []Mistake{
	{
		ID:     "invalid-assignment",
		Ops:    inSticky,
		Lesson: stickyHeading,
		Title:  "Your assignment is not valid",
		What: "In the end, each partition has exactly one owner that subscribes to its topic, and " +
			"every member is in the answer. What a member had before does not change that. A " +
			"member that gets nothing is still in the answer, with an empty entry. Your program " +
			"breaks one of these rules.",
		Hint: "Print your assignment after each step: what is kept, what is handed out, and each " +
			"move. After which step is the rule broken?",
		Variants: []reference.Knobs{{KeepsUnsubscribed: true}},
		Breaks:   reference.Valid,
	},
	{
		ID:     "unbalanced-members",
		Ops:    inSticky,
		Lesson: stickyHeading,
		Title:  "One member has too much, and another could help",
		What: "If one member has two partitions more than another, and could give it one of them, " +
			"it has to. Then both have the same. This counts the partitions of all topics " +
			"together. It comes before everything else: members keep what they had only as far " +
			"as this rule allows it. So if a member joins, the others have to give something " +
			"up.",
		Hint: "Look at the two members that are named here. Which part of your code should " +
			"notice that one has two more than the other?",
		CloserHint: hintIfNothingMoves,
		Variants:   []reference.Knobs{{NeverTakesAway: true}},
		Breaks:     reference.Balanced,
	},
	{
		ID:     "unneeded-move",
		Ops:    inSticky,
		Lesson: stickyHeading,
		Title:  "You move partitions that could stay",
		What: "When a partition moves, its new owner has to start again where the old one " +
			"stopped, and that costs time. So a member keeps what it had before, as long as the " +
			"balance is as good as it can be. Your program takes a partition from its owner, " +
			"although nothing is better after that.",
		Hint: "Count what each member had, and what it may keep. How does your program choose the " +
			"member that has to give something up?",
		CloserHint: hintAboutMoves,
		Variants:   []reference.Knobs{{ForgetsOwned: true}},
		Breaks:     reference.Unmoved,
	},
	{
		ID:     "moved-at-once",
		Ops:    inCooperative,
		Lesson: cooperativeHeading,
		Title:  "You give a partition away while its owner still reads it",
		What: "In this strategy, the members go on reading while the leader decides. So a " +
			"partition that has to move still has a reader. If the new owner gets it at once, " +
			"two members read the same messages. Instead, the partition first belongs to " +
			"nobody. Its old owner then stops, the group asks again, and the new owner gets it.",
		Hint: "Just before you answer, print who had each partition and who gets it. Is the " +
			"first still as in this case, and what does your code do where the two differ?",
		Variants: []reference.Knobs{{MovesAtOnce: true}},
		Breaks:   reference.Free,
	},
	{
		ID:     "free-partition-held-back",
		Ops:    inCooperative,
		Lesson: cooperativeHeading,
		Title:  "You hold back a partition that nobody had",
		What: "A partition has to wait for one round only if another member still reads it. If " +
			"nobody had it, there is nobody to wait for. So it gets its owner in the first " +
			"answer. Your program leaves such a partition without an owner, and its messages " +
			"have to wait for no reason.",
		Hint: "Find the place where you hold a partition back. What happens there if no member " +
			"had it before?",
		Breaks: reference.Unclaimed,
	},
	{
		ID:     "never-handed-over",
		Ops:    inCooperative,
		Lesson: cooperativeHeading,
		Title:  "Some partitions never get an owner",
		What: "A partition that has to move belongs to nobody for one round. In the next round, " +
			"no member says any more that it has the partition, and so the new owner can get " +
			"it. Everything else stays as it is. Your program takes other partitions away " +
			"instead, or the same ones again. So the group asks and asks, and some messages are " +
			"never read.",
		Hint: "Nothing should change for a member that keeps its partition. Does your program see " +
			"who had it?",
		Variants: []reference.Knobs{{NeverHandsOver: true}},
		Breaks:   reference.Completed,
	},
}

// hintIfNothingMoves fits a program that is right about new groups, but never takes a
// partition from the only member that had any.
func hintIfNothingMoves(all evidence.Cases) string {
	for _, c := range all {
		switch owners := formerOwners(c.Question); {
		case len(owners) == 0 && c.Wrong():
			return ""
		case len(owners) == 1 && !keepsAll(c, owners[0]):
			return ""
		}
	}
	return "A new member joins a group in which every partition has an owner. What does it get from your program?"
}

// hintAboutMoves fits a program that holds partitions back, or that moves even the only
// partition of a group.
func hintAboutMoves(all evidence.Cases) string {
	for _, c := range all.Wrong() {
		q := c.Question
		isOnlyOne := len(q.Topics) == 1 && q.Topics[0].Partitions == 1 && len(formerOwners(q)) == 1
		switch {
		case c.BrokenRule() != reference.Unmoved:
		case q.Op == group.Cooperative:
			return "Nothing should change for a member that can keep its partition, not even for one round. " +
				"Why does your program take this one away?"
		case isOnlyOne:
			return "Any member may have the larger share, not only the first. Does your program " +
				"start from what each member had, and who may then keep one more?"
		}
	}
	return ""
}

// hintIfClaimsCompete fits a program that is only wrong if two members claim a partition.
func hintIfClaimsCompete(wrong evidence.Cases) string {
	if slices.ContainsFunc(wrong, not(hasCompetingClaims)) {
		return ""
	}
	return "If two members say that they had a partition, the one with the higher generation is right. " +
		"Which of them does your program believe?"
}

func hasCompetingClaims(c *evidence.Case) bool {
	before := c.First.Before()[0]
	for _, t := range c.First.Topics {
		for _, claimants := range before.Owners(t.Name) {
			if len(claimants) > 1 {
				return true
			}
		}
	}
	return false
}

// formerOwners returns the members that had something before.
func formerOwners(q group.Question) []group.Member {
	var owners []group.Member
	for _, m := range q.Members {
		if hasContent(group.Answer{Assignment: group.Assignment{m.ID: m.Owned}}) {
			owners = append(owners, m)
		}
	}
	return owners
}

// keepsAll reports whether a member keeps all that it had and can still have.
func keepsAll(c *evidence.Case, m group.Member) bool {
	for _, t := range c.Question.Topics {
		for _, p := range m.Owned[t.Name] {
			canKeep := p < t.Partitions && slices.Contains(m.Topics, t.Name)
			if canKeep && !slices.Contains(c.Got.Assignment[m.ID][t.Name], p) {
				return false
			}
		}
	}
	return true
}
