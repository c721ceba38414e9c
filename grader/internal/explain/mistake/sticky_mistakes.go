package mistake

import (
	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// The headings of the exercise that explain the sticky strategies.
const (
	stickyHeading      = "Sticky"
	cooperativeHeading = "Cooperative-sticky"
)

// stickyMistakes has a row for each rule. A question has many right answers, so it is
// not known which ones a wrong program gives.
var stickyMistakes = []Mistake{
	{
		ID: "invalid-assignment", Part: Sticky, Lesson: stickyHeading,
		Title: "Your assignment is not valid",
		What: "In every strategy, each partition has exactly one owner that subscribes to its topic, and every member is " +
			"in the answer. What a member had before does not change that. It may have left a topic since then, or the " +
			"topic may be gone. A member that gets nothing is still in the answer, with an empty entry. Your program " +
			"breaks one of these rules.",
		Hint:     "Follow your program step by step with this case. Which step should make sure that the rule holds?",
		Variants: []reference.Knobs{{KeepsUnsubscribed: true}}, Accepts: acceptsBroken(reference.Valid),
	},
	{
		ID: "unbalanced-members", Part: Sticky, Lesson: stickyHeading,
		Title: "One member has too much, and another could help",
		What: "If one member has two partitions more than another, and could give it one of them, it has to. Then both " +
			"have the same. This counts the partitions of all topics together. It comes before everything else: members " +
			"keep what they had only as far as this rule allows it. So if a member joins, the others have to give " +
			"something up.",
		Hint:     "A new member joins a group in which every partition has an owner. What does it get from your program?",
		Variants: []reference.Knobs{{NeverTakesAway: true}}, Accepts: acceptsBroken(reference.Balanced),
	},
	{
		ID: "unneeded-move", Part: Sticky, Lesson: stickyHeading,
		Title: "You move partitions that could stay",
		What: "When a partition moves, its new owner has to start again where the old one stopped, and that costs time. " +
			"So a member keeps what it had before, as long as the balance is as good as it can be. Your program gives " +
			"a partition to another member, although nothing is better after that.",
		Hint: "Give every partition back to the member that had it, and only then look at what is left over. Where does " +
			"your program start?",
		Variants: []reference.Knobs{{ForgetsOwned: true}}, Accepts: acceptsBroken(reference.Unmoved),
	},
	{
		ID: "moved-at-once", Part: Cooperative, Lesson: cooperativeHeading,
		Title: "You give a partition away while its owner still reads it",
		What: "In this strategy, the members go on reading while the leader decides. So a partition that has to move " +
			"still has a reader. If the new owner gets it at once, two members read the same messages. Instead, the " +
			"partition first belongs to nobody. Its old owner then stops, the group asks again, and the new owner " +
			"gets it.",
		Hint:     "Your program knows who had each partition. What does it do if that is not the member that gets it?",
		Variants: []reference.Knobs{{MovesAtOnce: true}}, Accepts: acceptsBroken(reference.Free),
	},
	{
		ID: "never-handed-over", Part: Cooperative, Lesson: cooperativeHeading,
		Title: "Some partitions never get an owner",
		What: "A partition that has to move belongs to nobody for one round. In the next round, no member says any more " +
			"that it has the partition, and so the new owner can get it. Everything else stays as it is. Your program " +
			"takes other partitions away instead, or the same ones again. So the group asks and asks, and some " +
			"messages are never read.",
		Hint:     "Nothing should change for a member that keeps its partition. Does your program see who had it?",
		Variants: []reference.Knobs{{NeverHandsOver: true}}, Accepts: acceptsBroken(reference.Completed),
	},
}

// acceptsBroken returns a function for Mistake.Accepts. The mistake is the reason for
// every answer that breaks the rule.
func acceptsBroken(rule reference.Rule) func(*evidence.Case, group.Answer, func(*evidence.Case) bool) bool {
	return func(e *evidence.Case, _ group.Answer, othersExplain func(*evidence.Case) bool) bool {
		return !e.Wrong() || e.Got.Assignment != nil && e.BrokenRule() == rule || othersExplain(e)
	}
}
