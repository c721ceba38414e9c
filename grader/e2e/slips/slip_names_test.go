//go:build slips

package grading

import (
	"fmt"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
)

// refusing are the mistakes that consist in an error or a crash. Every other name
// says why an answer is wrong, and an error alone does not show that.
var refusing = []string{"newer-version-refused", "trailing-bytes-refused", "missing-tail-refused", "null-user-data-refused",
	"bad-bytes-crash", "no-subscriber-crash"}

// misreading are the mistakes that consist in reading a number in another way.
var misreading = []string{"metadata-as-text", "little-endian-lengths", "unsigned-lengths", "unsigned-name-length", "wrong-length-width"}

// falseName returns why it is not true that the program makes the mistake at index
// i of ids, which are all that it is said to make in one part, or "".
func (j judgement) falseName(i int, ids []string, part mistake.Part) string {
	const few = 2 // programs may be wrong in an odd case, too
	if len(ids) > 2*len(j.slips) {
		return fmt.Sprintf("%d slips do not make %d mistakes", len(j.slips), len(ids))
	}
	share := j.share()
	best := bestFit(ids, j.about(part))
	wrong := len(best.explained) + len(best.others)
	switch {
	case len(best.accused) > few:
		return fmt.Sprintf("%d right answers would be wrong, such as this one: %s", len(best.accused), show(best.accused.Smallest()))
	case share >= 1 && len(best.others) > few || float64(len(best.explained)) < share/2*float64(wrong):
		return fmt.Sprintf("%d of %d wrong answers would be others, such as this one: %s", len(best.others), wrong, show(best.others.Smallest()))
	case slices.Contains(misreading, ids[i]):
		if !j.changesNumbers() {
			return "the program reads all numbers as it should"
		}
	case !slices.Contains(refusing, ids[i]) && !best.shows(i):
		return "the wrong answers that it explains are errors or crashes, which can have any cause"
	}
	return ""
}

// changesNumbers reports whether a slip is about the size of a number or its type.
func (j judgement) changesNumbers() bool {
	return slices.ContainsFunc(j.slips, func(c changedLine) bool { return c.kind == "wrong type of number" || c.kind == "changed constant" })
}

// show returns a question with both answers, on one line.
func show(e *evidence.Case) string {
	c := NewCounterexample(e)
	return fmt.Sprintf("%s\n      right: %s\n      got:   %s", c.Request, c.Expected, c.Got)
}

// falseBehaviour returns why the program does not behave as a mistake of the part
// Program says, or "".
func (j judgement) falseBehaviour(m report.Mistake) string {
	kinds := map[string][]group.FaultKind{
		mistake.Crash: {group.Exited, group.Closed}, mistake.NoAnswer: {group.TimedOut},
		mistake.WrongForm: {group.Malformed}, mistake.TooMuch: {group.Flooded},
	}[m.ID]
	for _, e := range j.answers {
		for _, kind := range kinds {
			if e.Got.HasFault(kind) {
				return ""
			}
		}
	}
	if slices.Contains([]string{mistake.Nondeterministic, mistake.OldValues}, m.ID) && j.changes {
		return ""
	}
	return "it does not behave like that" // and everything is written
}
