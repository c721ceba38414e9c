package mistake

import (
	"cmp"
	"strings"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
)

// IsNotWritten reports whether an answer is the error that the functions in
// starter/ return. Another error, or an empty answer, can have other reasons.
func IsNotWritten(a group.Answer) bool {
	return strings.Contains(a.Refusal, "not written yet") || strings.Contains(a.Refusal, "not implemented")
}

// isNotWritten reports whether the program does not do an op yet.
func isNotWritten(cases evidence.Cases) bool {
	_, others := split(cases, func(e *evidence.Case) bool { return IsNotWritten(e.Got) })
	return len(cases) > 0 && len(others) == 0
}

// notWritten returns the finding that the program does not do some ops yet, or no
// finding. It is the last one, because mistakes in what is written come first.
func notWritten(explanations []explanation) []Finding {
	functions := map[group.Op]string{}
	for _, l := range Levels {
		functions[l.Op] = l.Function
	}
	var missing []string
	f := Finding{Mistake: find(NotImplemented)}
	for _, x := range explanations {
		if x.notWritten {
			f.Op = cmp.Or(f.Op, x.op)
			missing = append(missing, functions[x.op])
		}
	}
	if len(missing) == 0 {
		return nil
	}
	f.Detail = "Not written yet: " + strings.Join(missing, ", ") + "."
	return []Finding{f}
}
