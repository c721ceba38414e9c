package mistake

import (
	"muster/grader/internal/kafka/reference"
)

// whoTakesAndGives is the hint for an unneeded move in sticky. It does not fit cooperative-sticky, where
// the usual cause is that too much is revoked.
const whoTakesAndGives = "A free or moved partition goes to the subscriber with the fewest, " +
	"and the one with the most gives."

// stickyMistakes has one mistake for each invariant. A sticky request has many correct answers, so
// these mistakes are recognised by the invariant that they break, not by predicting exact answers.
var stickyMistakes = []Mistake{
	{
		ID:    "invalid-assignment",
		Ops:   inSticky,
		Title: "Your assignment is not valid",
		What: "Each partition that exists ends up with one subscriber of its topic, whatever was before. " +
			"It never has two owners.",
		Variants: []reference.Knobs{{KeepsUnsubscribed: true}},
		Breaks:   reference.Valid,
	},
	{
		ID:    "unbalanced-members",
		Ops:   inSticky,
		Title: "One member has too much, and another could help",
		What: "A member that has two partitions more than another must give it one, if it can. This " +
			"comes before keeping.",
		Variants: []reference.Knobs{{NeverTakesAway: true}},
		Breaks:   reference.Balanced,
	},
	{
		ID:       "unneeded-move",
		Ops:      inSticky,
		Title:    "You move partitions that could stay",
		What:     "A member keeps what it had, as far as the balance allows.",
		Variants: []reference.Knobs{{ForgetsOwned: true}},
		Breaks:   reference.Unmoved,
	},
	{
		ID:       "moved-at-once",
		Ops:      inCooperative,
		Title:    "You give a partition away while its owner still reads it",
		What:     "A partition that has to move belongs to nobody for one round, until its owner has revoked it.",
		Hint:     `If you hold it back already, check that your sticky code leaves "before" unchanged.`,
		Variants: []reference.Knobs{{MovesAtOnce: true}},
		Breaks:   reference.Free,
	},
	{
		ID:     "free-partition-held-back",
		Ops:    inCooperative,
		Title:  "You hold back a partition that nobody had",
		What:   "Only a partition that a member still reads has to wait for the next answer.",
		Breaks: reference.Unclaimed,
	},
	{
		ID:       "never-handed-over",
		Ops:      inCooperative,
		Title:    "Some partitions never get an owner",
		What:     "In the round after a partition was revoked, it gets its new owner, and everything else stays.",
		Variants: []reference.Knobs{{NeverHandsOver: true}},
		Breaks:   reference.Completed,
	},
}
