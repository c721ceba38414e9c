package line

import (
	"go/token"
	"go/types"
	"strings"

	"muster/grader/internal/explain/line/switches"
)

// addSteps adds the statements that may be missing at a position. beginsRound says that
// this is the beginning of the body of a loop.
func (r *rewriter) addSteps(slot edit, at token.Pos, beginsRound bool) {
	const maxVariables = 24 // the nearest; the number of edits grows with the square
	variables := r.values(at)
	variables = variables[:min(len(variables), maxVariables)]

	var pointers []any
	for i, x := range variables {
		pointers = append(pointers, "&"+x.text)

		slot.X = i
		slot.About = x.text
		slot.fields = strings.Count(x.text, ".")
		if beginsRound {
			r.addResets(slot, variables)
		}
		r.addListSteps(slot, variables)
		r.addMoves(slot, variables)
	}
	r.insert(at, "if %s { %s }; ", call("IsOn", slot.Slot), call("Step", pointers...))
}

// addResets adds the ways to give variable step.X a fresh value.
func (r *rewriter) addResets(step edit, variables []value) {
	r.add(step, notReset, switches.Reset)
	for step.Y = range variables {
		if step.X != step.Y && types.Identical(variables[step.X].typ, variables[step.Y].typ) {
			r.add(step, notReset, switches.SetToVariable)
		}
	}
}

// addListSteps adds the ways to extend or sort variable step.X, if it is a list.
func (r *rewriter) addListSteps(step edit, variables []value) {
	list, isList := variables[step.X].typ.Underlying().(*types.Slice)
	if !isList {
		return
	}

	for step.Y = range variables {
		if types.Identical(list.Elem(), variables[step.Y].typ) {
			r.add(step, wrongValue, switches.AppendVariable)
		}
	}

	if !hasInfo(list.Elem(), types.IsString) {
		step.fields++ // it is sorted by one
	}
	if !isBytes(list) {
		r.add(step, unsorted, switches.Sort)
	}
}

// addMoves adds the ways to increase or decrease variable step.X if it is a number, or to
// remove what was read if it is a list of bytes.
func (r *rewriter) addMoves(step edit, variables []value) {
	t := variables[step.X].typ
	if !isInteger(t) && !isBytes(t) {
		return
	}

	if isBytes(t) {
		step.fields++ // if moving a position helps as well, that is what the student meant
	}

	for _, step.Y = range fieldSizes {
		r.add(step, wrongValue, switches.Advance)
	}
	for step.Y = range variables {
		switch by := variables[step.Y].typ; {
		case step.X == step.Y || !isInteger(by):
		case isBytes(t):
			r.add(step, wrongValue, switches.AdvanceByVariable)
		case types.Identical(t, by):
			r.add(step, wrongValue, switches.AdvanceByVariable, switches.RetreatByVariable)
		}
	}
}
