package mistake

import (
	"cmp"
	"slices"

	"muster/grader/internal/explain/evidence"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/reference"
)

// Finding is something that is wrong with a program: a mistake of the
// catalogue, and what is known about it.
type Finding struct {
	Mistake
	Op       group.Op         // the op in which it shows; "" if it is not about one
	Explains int              // how many of the wrong answers it explains
	Of       int              // how many wrong answers there are
	OneOf    []string         // the mistakes that are possible, if they cannot be told apart
	Detail   string           // more about this program, or ""
	Cases    evidence.Cases   // wrong answers that it explains
	Knobs    *reference.Knobs // with which the reference answers as the program does, if only this mistake is made
}

// findingsOf returns what the explanations of the ops say, each mistake once.
// Explains counts the wrong answers in the evidence.
func findingsOf(explanations []explanation, cases evidence.Cases) []Finding {
	var out []Finding
	for _, x := range explanations {
		for _, f := range x.findings() {
			if !isNamed(out, f.ID) {
				out = append(out, f)
			}
		}
	}
	for i := range out {
		for _, x := range explanations {
			reasons, _ := split(about(x.op, wrongIn(cases)), func(e *evidence.Case) bool { return x.isReason(out[i].ID, e) })
			out[i].Explains += len(reasons)
		}
	}
	return append(out, notWritten(explanations)...)
}

// findings returns what is wrong with the answers to one op, what shows in the
// smallest case first.
func (x explanation) findings() []Finding {
	if x.notWritten { // see notWritten
		return nil
	}
	var out []Finding
	for _, e := range x.faults {
		if id := faultMistakes[e.Got.Fault.Kind]; !isNamed(out, id) && !x.explains(e) {
			out = append(out, x.finding(id))
		}
	}
	common, oneOf := agreement(x.hypotheses)
	if len(common) == 0 && len(oneOf) > 0 {
		common = []string{OneOf}
	}
	for _, id := range common {
		f := x.finding(id)
		f.OneOf = oneOf
		if x.op == group.Lead {
			f.Detail = "It shows only when your program does both steps together (lead)."
			if id == "bad-bytes-accepted" {
				f.Detail += " If the bytes of one member are invalid, the whole answer is an error."
			}
		}
		out = append(out, f)
	}
	slices.SortStableFunc(out, func(a, b Finding) int { return cmp.Compare(caseSize(a), caseSize(b)) })
	return out
}

// IsFault reports whether f only says that there was no usable answer, for a
// reason that is not known.
func (f Finding) IsFault() bool {
	return slices.Contains([]string{Crash, NoAnswer, TooMuch, WrongForm}, f.ID) && len(f.Cases) > 0
}

func caseSize(f Finding) int {
	if len(f.Cases) == 0 {
		return 0
	}
	return f.Cases.Smallest().Size()
}

// finding returns the finding that a mistake is the reason for some answers. The
// details of a crash are those of the smallest case.
func (x explanation) finding(id string) Finding {
	f := Finding{Mistake: find(id), Op: x.op}
	f.Cases, _ = split(wrongIn(slices.Concat(x.answers, x.faults)), func(e *evidence.Case) bool { return x.isReason(id, e) })
	if len(x.hypotheses) == 1 && !x.isPartial && slices.Equal(x.hypotheses[0].IDs, []string{id}) {
		f.Knobs = &x.hypotheses[0].Knobs
	}
	if e := f.Cases.Smallest(); e != nil && e.Got.Fault != nil {
		f.Detail = e.Got.Fault.Detail
		if place := e.Got.Fault.Place; place != "" {
			f.Title += " (" + place + ")"
		}
	}
	return f
}

func isNamed(findings []Finding, id string) bool {
	return slices.ContainsFunc(findings, func(f Finding) bool { return f.ID == id })
}

// faultMistakes are the mistakes that faults are reported as.
var faultMistakes = map[group.FaultKind]string{
	group.Exited: Crash, group.Closed: Crash, group.TimedOut: NoAnswer, group.Flooded: TooMuch, group.Malformed: WrongForm,
}

// agreement returns the mistakes that all hypotheses have in common. If they
// say more than that, oneOf has what each of them says.
func agreement(hypotheses []Hypothesis) (common, oneOf []string) {
	for i, h := range hypotheses {
		if i == 0 {
			common = slices.Clone(h.IDs)
		}
		common = slices.DeleteFunc(common, func(id string) bool { return !h.has(id) })
		if !slices.Contains(oneOf, h.key()) {
			oneOf = append(oneOf, h.key())
		}
	}
	if len(oneOf) == 1 {
		oneOf = nil
	}
	return common, oneOf
}

// explains reports whether the hypotheses explain an answer. A wrong answer can be
// longer than allowed, and take too long for a large group.
func (x explanation) explains(e *evidence.Case) bool {
	if len(x.hypotheses) == 0 {
		return false
	}
	h := x.hypotheses[0]
	isTooLong := e.Got.HasFault(group.Flooded) || e.Got.HasFault(group.TimedOut) && e.IsLarge()
	return len(h.IDs) > 0 && isTooLong || h.Explains(e)
}

// isReason reports whether the mistake with the given id is a reason for a
// wrong answer: without it, the answer would have been another one.
func (x explanation) isReason(id string, e *evidence.Case) bool {
	switch {
	case !x.explains(e):
		return e.Got.Fault != nil && id == faultMistakes[e.Got.Fault.Kind]
	case id == OneOf:
		common, _ := agreement(x.hypotheses)
		return len(common) == 0
	}
	h := x.hypotheses[0]
	return h.has(id) && !h.without(id).Explains(e)
}

// unexplained returns the wrong answers that no finding explains.
func (x explanation) unexplained() evidence.Cases {
	if x.notWritten {
		return nil
	}
	rest, _ := split(wrongIn(x.answers), func(e *evidence.Case) bool { return !x.explains(e) })
	return rest
}
