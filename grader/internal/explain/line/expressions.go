package line

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// visitExpression adds the edits of one expression. It returns false if there
// are none inside.
func (r *rewriter) visitExpression(e ast.Expr) bool {
	tv := r.info.Types[e]
	switch {
	case tv.Value != nil:
		if !r.fixed[e] {
			r.changeValue(e, tv)
		}
		return false
	case r.fixed[e] || !tv.IsValue():
		return true
	}
	if b, ok := e.(*ast.BinaryExpr); ok {
		r.changeOperator(b, tv.Type)
		return true
	}
	r.changeValue(e, tv)
	return true
}

// The operators in the order of their numbers in inserted.go, which begin with 1.
var (
	comparisons = []token.Token{token.LSS, token.LEQ, token.GTR, token.GEQ, token.EQL, token.NEQ}
	arithmetic  = []token.Token{token.ADD, token.SUB, token.MUL, token.QUO, token.REM}
)

// changeOperator replaces an operator by a function that knows the others too.
func (r *rewriter) changeOperator(e *ast.BinaryExpr, t types.Type) {
	slot := r.slot()
	call := func(function string, operator any) {
		r.wrap(e, fmt.Sprintf("%s(%d, %v, ", function, slot, operator), ")")
		r.separate(e)
	}
	isBool := types.Identical(types.Default(t), types.Typ[types.Bool])
	switch {
	case isBool && (e.Op == token.LAND || e.Op == token.LOR):
		call("musterLogic", e.Op == token.LOR)
		r.wrap(e.Y, "func() bool { return ", "}")
		r.add(edit{slot: slot, number: 1, kind: andOr, at: e.Pos()})
	case isBool && hasInfo(r.info.TypeOf(e.X), types.IsOrdered) && hasInfo(r.info.TypeOf(e.Y), types.IsOrdered):
		was := 1 + slices.Index(comparisons, e.Op)
		call("musterCompare", was)
		for number := 1; number <= 8; number++ {
			r.add(edit{slot: slot, number: number, kind: comparisonKind(was, number), at: e.Pos()})
		}
	case isBool: // it compares two errors, for instance
		r.wrap(e, fmt.Sprintf("musterBool(%d, ", slot), ")")
		r.addAll(edit{slot: slot, kind: otherComparison, at: e.Pos()}, 1, 3)
	case isInteger(t) && slices.Contains(arithmetic, e.Op):
		call("musterArithmetic", 1+slices.Index(arithmetic, e.Op))
		r.addAll(edit{slot: slot, kind: calculation, at: e.Pos()}, 1, 10)
	}
}

// changeValue tries other values of the same type. Constants need the name of it.
func (r *rewriter) changeValue(e ast.Expr, tv types.TypeAndValue) {
	name := r.typeName(tv.Type)
	if tv.Value != nil && (name == "" || strings.Contains(name, "untyped")) {
		return
	}
	change := edit{slot: r.slot(), kind: otherValue, at: e.Pos(), about: r.source(e)}
	others := r.alternatives(e, tv.Type)
	function := "musterPick"
	switch {
	case isInteger(tv.Type):
		function = "musterInteger"
		others = append(others, "0", "1", "2", "4")
		if tv.Value != nil {
			function += "[" + name + "]"
			change.kind = otherNumber
		}
		r.addAll(change, 4, 3+len(others))
		change.kind = otherNumber
		r.addAll(change, 1, 3)
	case types.Identical(tv.Type, types.Typ[types.Bool]):
		function = "musterBool"
		others = nil
		change.kind = otherComparison
		r.addAll(change, 1, 3)
	case tv.Value != nil || len(others) == 0:
		return
	default:
		r.addAll(change, 1, len(others))
	}
	r.wrap(e, fmt.Sprintf("%s(%d, ", function, change.slot), strings.Join(append([]string{""}, others...), ", ")+")")
}
