package symptom

import (
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

// checkGroup examines a wrong answer for a valid group. It returns at most one checklist if the
// answer is judged as a whole, and otherwise a checklist for each topic and each member.
func checkGroup(c *counterexample.Case) []checklist {
	switch {
	case c.Expected.Assignment == nil:
		return nil
	case c.Got.Refusal != "":
		return []checklist{{{"you return an error for a valid group", true}}}
	case c.Request.Op.HasManyAnswers():
		return nil // Package mistake names the invariant that the answer breaks.
	case c.Got.Assignment == nil:
		return []checklist{{{"you do not return an assignment", true}}}
	case c.Strangers() != nil:
		return []checklist{{{"your answer has a member that is not in the group", true}}}
	}

	members := slices.SortedFunc(slices.Values(c.Request.Members), counterexample.CompareIDs)
	var all []checklist
	for _, t := range topicsOf(c.Request.Topics, members) {
		all = append(all, checkTopic(c, t))
	}
	for _, m := range members {
		all = append(all, checkMember(c, m.ID))
	}
	return all
}

// checkMember returns the checklist for the topics that one member gets. checkTopic examines the
// individual partitions.
func checkMember(c *counterexample.Case, id string) checklist {
	topics := func(a group.Assignment) (n int) {
		for _, partitions := range a[id] {
			n += min(1, len(partitions))
		}
		return n
	}

	_, isThere := c.Got.Assignment[id]
	got, want := topics(c.Got.Assignment), topics(c.Expected.Assignment)
	return checklist{
		{"a member is missing from your answer", !isThere},
		{"a member gets partitions of only one topic", got == 1 && want > 1},
		{"a member gets nothing", got == 0 && want > 0},
		{"a member gets partitions of too few topics", got < want},
	}
}
