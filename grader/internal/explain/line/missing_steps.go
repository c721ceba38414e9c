package line

import (
	"go/token"
	"go/types"
	"strings"
)

// A step is a statement that may be missing. Its number says what it does with
// which of the variables that are visible there; see musterStep.
const (
	sortList = iota + 1
	moveBy   // a constant
	moveByVariable
	moveBackByVariable
	appendVariable
	setToVariable
	reset
)

// addSteps adds the steps that may be missing at a place. If that is the end of a
// block, the block begins at block.
func (r *rewriter) addSteps(at, block token.Pos) {
	const most = 24
	variables := r.values(at)
	variables = variables[:min(len(variables), most)]
	var pointers []string
	for _, v := range variables {
		pointers = append(pointers, "&"+v.text)
	}
	slot := r.slot()
	r.insert(at, "if musterAt(%d) > 0 { musterStep(%s) }; ", slot, strings.Join(pointers, ", "))
	for i, x := range variables {
		step := edit{slot: slot, at: at, block: block, fields: strings.Count(x.text, "."), about: x.text}
		add := func(k kind, action, y int) {
			step.kind, step.number = k, (action*64+i)*64+y
			r.add(step)
		}
		if r.function.newRound {
			add(notReset, reset, 0)
			for j, y := range variables {
				if i != j && types.Identical(x.typ, y.typ) {
					add(notReset, setToVariable, j)
				}
			}
		}
		list, isList := x.typ.Underlying().(*types.Slice)
		for j, y := range variables {
			if isList && types.Identical(list.Elem(), y.typ) {
				add(wrongValue, appendVariable, j)
			}
		}
		if isList && !types.Identical(list.Elem(), types.Typ[types.Byte]) {
			if !hasInfo(list.Elem(), types.IsString) {
				step.fields++ // it is sorted by one
			}
			add(unsorted, sortList, 0)
			continue
		}
		if isList || isInteger(x.typ) {
			addMoves(i, variables, add)
		}
	}
	r.function.newRound = false
}

// addMoves adds the ways to increase or decrease the variable with number i, or to
// remove what was read from a list of bytes.
func addMoves(i int, variables []value, add func(k kind, action, y int)) {
	for _, by := range []int{1, 2, 4} {
		add(wrongValue, moveBy, by)
	}
	x := variables[i].typ
	for j, by := range variables {
		if i != j && isInteger(by.typ) && (!isInteger(x) || types.Identical(x, by.typ)) {
			add(wrongValue, moveByVariable, j)
			if isInteger(x) {
				add(wrongValue, moveBackByVariable, j)
			}
		}
	}
}
