// Package symptom says what is wrong with an answer, without knowing the mistake:
//
//	In this case, you refuse valid bytes.
//
// An answer is about several things, such as each topic and each member of a group. For each kind of
// thing, bytes.go, group.go and topic.go list the ways to be wrong. A description claims something
// only about the case that the student sees, so no further requests are needed to verify it.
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

// first returns the index of the first symptom that is shown, or -1.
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

// FailsAsEarly reports whether the wrong answer to a decode request goes wrong at the same field as
// the other answer, or at an earlier one. For a group it is always true.
func FailsAsEarly(wrong, other *counterexample.Case) bool {
	if wrong.Request.Op != group.Decode || other.IsLarge() {
		return true
	}
	return isValid(wrong) == isValid(other) && checkBytes(wrong).first() <= checkBytes(other).first()
}
