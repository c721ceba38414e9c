// Package symptom says what is wrong with an answer, without knowing the mistake:
//
//	In this case, you refuse valid bytes.
//
// An answer is about several things, such as each topic and each member of a group. For each kind
// of thing, bytes.go, group.go and topic.go list the ways to be wrong. A sentence is only about the
// case that the student sees, so it needs no further request and cannot be false of another.
package symptom

import (
	"slices"

	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/kafka/group"
)

// A checklist has the ways in which one thing can be wrong, the most specific first. The last one
// is the most general.
type checklist []symptom

type symptom struct {
	says    string
	isShown bool
}

// first returns the index of the first symptom that is shown, or -1.
func (list checklist) first() int {
	return slices.IndexFunc(list, func(s symptom) bool { return s.isShown })
}

// Describe returns a clause with the most specific symptom of a wrong answer. It returns "" if it
// finds none, if the case is too large to examine, or if it has a fault, which has a name.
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
