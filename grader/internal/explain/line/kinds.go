package line

import "strings"

// kind is the kind of an edit. The simplest ones come first.
type kind int

const (
	boundary kind = iota
	direction
	otherComparison
	andOr
	otherNumber
	calculation
	overwritten
	otherValue
	longLoop // no edit: a loop that does not end in time
	notAlways
	notReset
	unsorted
	missingGuard
	wrongValue
)

// prompts has a question for each kind that leads the student to the cause. It
// fits every edit of the kind and does not say what the edit is. X is the name
// of a variable or a function, or an expression.
var prompts = map[kind]string{
	boundary:        "What should happen here when both sides are equal?",
	direction:       "Which of the two should be the smaller one?",
	otherComparison: "When is this true, and when should it be?",
	andOr:           "Do both conditions have to be true, or is one enough?",
	otherNumber:     "Which number do you get here in the smallest case, and which one do you need?",
	calculation:     "Work this out by hand for the smallest case. Is the result the number you need?",
	overwritten:     "What happens to the old value of X here?",
	otherValue:      "What does X contain here, and what do you need?",
	notReset:        "Which value does X have each time your program gets here?",
	unsorted:        "In which order are the elements of X here?",
	longLoop:        "Which value decides when it ends, and how does this value change?",
	notAlways:       "Should this happen every time?",
	missingGuard:    "Is there a case for which the program should not get here?",
	wrongValue:      "Which value does X have here, and which one should it have?",
}

func (k kind) question(about string) string {
	const tooLong = 40
	if len(about) > tooLong || strings.Contains(about, "\n") {
		return strings.ReplaceAll(prompts[k], "X", "this value")
	}
	return strings.ReplaceAll(prompts[k], "X", "`"+about+"`")
}

// comparisonKind returns the kind of an edit that replaces a comparison by
// another one. Their numbers in musterCompare are 1 for <, 2 for <=, 3 for > and 4
// for >=.
func comparisonKind(was, now int) kind {
	switch from, to := min(was, now), max(was, now); {
	case to <= 4 && from%2 == 1 && to == from+1:
		return boundary
	case to <= 4 && to == from+2:
		return direction
	}
	return otherComparison
}

// isMissing reports whether edits of the kind insert something before a line.
func (k kind) isMissing() bool { return k >= notReset }
