//go:build nightly

package mutation

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/explain/counterexample"
	"muster/grader/internal/explain/mistake"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/kafka/wire"
)

// The kinds of statements.
const (
	byName    = "name"
	bySymptom = "symptom"
	bySize    = "size"
)

// statement is something that a report says about a program.
type statement struct {
	kind  string
	text  string
	wrong string // why it is false, or ""
}

// statements returns all that the report says, in its order.
func (g graded) statements() []statement {
	var all []statement
	for _, p := range g.report.Problems {
		if p.ID != "" && p.ID != mistake.Unknown {
			text := p.Title + " (" + p.ID + ")"
			if p.IsMisreading() {
				text += ": " + p.Case.Bytes.Wrong
			}
			all = append(all, statement{kind: byName, text: text, wrong: g.falseName(p)})
		}
		if p.ID == "" {
			all = append(all, statement{kind: bySymptom, text: p.Title})
		}
		if p.ID == mistake.Unknown && strings.HasPrefix(p.Detail, "This case has") {
			all = append(all, statement{kind: bySize, text: p.Detail, wrong: g.falseSize(p)})
		}
	}
	return all
}

// falseSize demands that no request of a quarter of the size fails in the same way. To accept invalid
// bytes is another way than to misread valid ones.
func (g graded) falseSize(p explain.Problem) string {
	shown := p.Case.Origin
	isAlike := func(c *counterexample.Case) bool {
		return (c.Expected.Refusal == "") == (shown.Expected.Refusal == "")
	}
	if c := g.answersFor(p).Wrong().Filter(isAlike).Smallest(); c != nil && 4*c.Size() < shown.Size() {
		return "a small case fails too: " + show(c)
	}
	return ""
}

// answersFor returns the program's answers to the op of a problem.
func (g graded) answersFor(p explain.Problem) counterexample.Cases {
	return g.answers.Filter(func(c *counterexample.Case) bool { return c.Request.Op == opOf(p) })
}

func opOf(p explain.Problem) group.Op {
	if p.Case == nil {
		return ""
	}
	return p.Case.Origin.Request.Op
}

var (
	// faultsOf has the faults that a name claims, and nothing more.
	faultsOf = map[string][]group.FaultKind{
		mistake.Crash:     {group.Exited},
		mistake.NoAnswer:  {group.TimedOut},
		mistake.WrongForm: {group.Malformed, group.TimedOut},
		mistake.TooMuch:   {group.TimedOut},
	}

	// misreading are the mistakes that consist in reading a number in another way.
	misreading = []string{
		"metadata-as-text", "little-endian-lengths", "unsigned-lengths", "wrong-length-width",
	}
)

func isAboutChange(p explain.Problem) bool {
	return p.ID == mistake.Nondeterministic || p.ID == mistake.OldValues
}

func (g graded) falseName(p explain.Problem) string {
	answers := g.answersFor(p)
	hasFault := func(kind group.FaultKind) bool { return len(answers.WithFault(kind)) > 0 }

	switch {
	case slices.ContainsFunc(faultsOf[p.ID], hasFault), isAboutChange(p) && g.changes:
		return ""
	case p.IsMisreading():
		return falseMisreading(p.Case)
	case len(variantsOf(p.ID)) == 0:
		return "it does not behave like that"
	case slices.Contains(misreading, p.ID) && !slices.ContainsFunc(g.mutants, changedLine.isAboutNumbers):
		return "the program reads all numbers as it should"
	}
	return g.misfit(p, answers.WithoutLarge())
}

// falseMisreading demands that the case is valid and fails. If the answer is a subscription, it must be
// wrong in the marked field, and any content there must begin with the bytes that are said to be taken.
func falseMisreading(x *explain.Drawing) string {
	c, b := x.Origin, x.Bytes
	if c.Expected.Subscription == nil || !c.Wrong() {
		return "the case is invalid, or passes"
	}
	if c.Got.Subscription == nil {
		return ""
	}

	marked := b.Fields[slices.IndexFunc(b.Fields, func(f wire.Field) bool { return f.Offset == b.Mark })]
	answer := wire.AppendHead(nil, *c.Got.Subscription)
	for _, f := range wire.Fields(answer) {
		isContent := f.Path == "userData" || strings.HasSuffix(f.Path, "]")
		switch {
		case f.Path != marked.Path:
		case f.Value == marked.Value:
			return "the answer has the correct " + f.Path
		case isContent && f.Length > 0 && b.Taken.Start < len(b.Hex):
			if answer[f.Offset] != c.Request.Metadata[b.Taken.Start] {
				return f.Path + " begins with another byte"
			}
		}
	}
	return ""
}

// misfit compares the program with the reference that makes all mistakes named in its op.
func (g graded) misfit(p explain.Problem, answers counterexample.Cases) string {
	const oddCases = 2 // in which any program may differ

	var ids []string
	isWholeTruth := true
	for _, other := range g.report.Problems {
		if opOf(other) != opOf(p) {
			continue
		}
		if len(variantsOf(other.ID)) > 0 && !other.IsMisreading() {
			ids = append(ids, other.ID)
		}
		isWholeTruth = isWholeTruth && other.Distinct
	}
	if len(ids) > 2*len(g.mutants) {
		return fmt.Sprintf("%d mutations do not make %d mistakes", len(g.mutants), len(ids))
	}

	if slices.Contains(g.witnessed, p.ID) {
		return ""
	}
	ids = slices.DeleteFunc(ids, func(id string) bool { return slices.Contains(g.witnessed, id) })

	best := bestFit(ids, answers)
	needsResult := !mistake.Named(p.ID).OnlyFails && !slices.Contains(misreading, p.ID)
	switch {
	case len(best.accused) > oddCases:
		return fmt.Sprintf("%d correct answers would be wrong: %s", len(best.accused), show(best.accused.Smallest()))
	case isWholeTruth && len(best.others) > oddCases:
		return fmt.Sprintf("%d wrong answers would be others: %s", len(best.others), show(best.others.Smallest()))
	case len(best.explained) == 0:
		return "it explains no wrong answer"
	case needsResult && !best.shows(slices.Index(ids, p.ID)):
		return "the wrong answers that it explains are errors or crashes, which can have any cause"
	}
	return ""
}

func (c changedLine) isAboutNumbers() bool {
	return c.kind == wrongNumberType || c.kind == changedConstant
}

// show returns a request with both answers.
func show(c *counterexample.Case) string {
	x := explain.NewDrawing(c)
	return fmt.Sprintf("%s\n      want: %s\n      got:  %s", x.Request, x.Expected, x.Got)
}
