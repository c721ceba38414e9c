// Package symptom says what is wrong with an answer, without knowing the mistake:
//
//	In this case, you refuse valid bytes.
//
// An answer is examined piece by piece: a subscription as a whole, and an assignment by topic and by
// member. bytes.go, topic.go and group.go list the ways in which each piece can be wrong. A
// description applies only to the case that the student sees, so no further requests are needed to
// verify it.
package symptom

import (
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

// A checklist lists the ways in which one subscription, topic or member can be wrong, from the most
// specific to the most general.
type checklist []symptom

type symptom struct {
	says    string
	isShown bool
}

// first returns the index of the first symptom that the answer exhibits, or -1.
func (list checklist) first() int {
	return slices.IndexFunc(list, func(s symptom) bool { return s.isShown })
}

// Describe returns a clause with the most specific symptom of a wrong answer, such as "you refuse
// valid bytes". It returns "" if it finds no symptom, if the case is too large to examine, or if the
// answer is a fault such as a crash, which package mistake names.
func Describe(c *counterexample.Case) string {
	if c.IsLarge() || c.Got.Fault != nil {
		return ""
	}

	clause := ""
	for _, list := range checklists(c) {
		i := list.first()
		if i >= 0 {
			clause = list[i].says
		}
		if i >= 0 && i < len(list)-1 {
			break
		}
	}
	return clause
}

func checklists(c *counterexample.Case) []checklist {
	if c.Request.Op == group.Decode {
		return []checklist{checkBytes(c)}
	}
	return checkGroup(c)
}

// FailsAsEarly compares two failed decode cases. It reports whether the first error in wrong comes no
// later in the checklist of checkBytes than the first error in other. It returns false if only one of
// the two requests has valid bytes. For other ops, or if other is large, it always returns true.
func FailsAsEarly(wrong, other *counterexample.Case) bool {
	if wrong.Request.Op != group.Decode || other.IsLarge() {
		return true
	}
	return isValid(wrong) == isValid(other) && checkBytes(wrong).first() <= checkBytes(other).first()
}
