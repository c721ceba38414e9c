//go:build nightly

package mutation

import (
	"go/ast"
	"go/token"
	"go/types"
	"strconv"
	"strings"
)

type findMutant = func(f *mutantFinder, n ast.Node, parents []ast.Node)

// What can be written in place of an operator or a name.
var (
	otherComparisons = map[token.Token][]string{
		token.LSS: {"<=", ">"},
		token.LEQ: {"<", ">="},
		token.GTR: {">=", "<"},
		token.GEQ: {">", "<="},
	}
	otherArithmetic = map[token.Token][]string{
		token.ADD: {"-"},
		token.SUB: {"+"},
		token.MUL: {"+", "/"},
		token.QUO: {"%", "*"},
		token.REM: {"/"},
	}
	opposites = map[token.Token][]string{
		token.EQL:  {"!="},
		token.NEQ:  {"=="},
		token.LAND: {"||"},
		token.LOR:  {"&&"},
	}
	otherNumberTypes = map[string][]string{
		"int8":      {"uint8"},
		"int16":     {"uint16", "int32"},
		"int32":     {"uint32", "int16"},
		"uint16":    {"uint32"},
		"uint32":    {"uint16"},
		"Uint16":    {"Uint32"},
		"Uint32":    {"Uint16"},
		"BigEndian": {"LittleEndian"},
	}
)

// replaceOperator returns a function that finds binary operators and the texts
// that can be written in place of them.
func replaceOperator(by map[token.Token][]string) findMutant {
	return func(f *mutantFinder, n ast.Node, _ []ast.Node) {
		if b, ok := n.(*ast.BinaryExpr); ok {
			for _, operator := range by[b.Op] {
				f.add(f.edit(b.OpPos, b.OpPos+token.Pos(len(b.Op.String())), operator))
			}
		}
	}
}

func invertCondition(f *mutantFinder, n ast.Node, parents []ast.Node) {
	replaceOperator(opposites)(f, n, parents)

	switch n := n.(type) {
	case *ast.UnaryExpr:
		if n.Op == token.NOT {
			f.replace(n, f.source(n.X))
		}
	case *ast.IfStmt:
		switch n.Cond.(type) {
		case *ast.Ident, *ast.CallExpr, *ast.IndexExpr:
			f.replace(n.Cond, "!"+f.source(n.Cond))
		}
	}
}

func addOrSubtractOne(f *mutantFinder, n ast.Node, parents []ast.Node) {
	e, ok := n.(ast.Expr)
	if !ok || !f.isInteger(e) {
		return
	}

	switch p := parent(parents).(type) {
	case *ast.BinaryExpr:
		if p.Op.Precedence() != token.LSS.Precedence() {
			return
		}
	case *ast.AssignStmt:
		if e == p.Lhs[0] || p.Tok != token.DEFINE && p.Tok != token.ASSIGN {
			return
		}
	case *ast.CallExpr:
		if e == p.Fun {
			return
		}
	case *ast.SliceExpr, *ast.IndexExpr, *ast.ReturnStmt:
	default:
		return
	}
	f.replace(n, f.source(n)+"+1", f.source(n)+"-1")
}

func changeConstant(f *mutantFinder, n ast.Node, _ []ast.Node) {
	switch n := n.(type) {
	case *ast.BasicLit:
		v, err := strconv.Atoi(n.Value)
		if err != nil || n.Kind != token.INT {
			return
		}

		f.replace(n, strconv.Itoa(v+1))
		if v > 0 {
			f.replace(n, strconv.Itoa(v-1))
		}
		if v == 2 || v == 4 { // the sizes of numbers
			f.replace(n, strconv.Itoa(6-v))
		}
	case *ast.UnaryExpr:
		if text := f.source(n); text == "-1" {
			f.replace(n, "0", "1")
		}
	}
}

// dropAppend finds places where a value is added, so that it can replace the
// earlier ones.
func dropAppend(f *mutantFinder, n ast.Node, _ []ast.Node) {
	switch n := n.(type) {
	case *ast.CallExpr:
		if f.source(n.Fun) != "append" || len(n.Args) != 2 {
			return
		}
		if n.Ellipsis.IsValid() {
			f.replace(n, f.source(n.Args[1]))
			return
		}

		list := types.TypeString(f.info.TypeOf(n), types.RelativeTo(f.pkg))
		f.replace(n, list+"{"+f.source(n.Args[1])+"}")
	case *ast.AssignStmt:
		if n.Tok == token.ADD_ASSIGN {
			f.add(f.edit(n.TokPos, n.TokPos+2, "="))
		}
	}
}

func swapOperands(f *mutantFinder, n ast.Node, _ []ast.Node) {
	swap := func(a, b ast.Expr) {
		if f.source(a) != f.source(b) {
			f.add(f.edit(a.Pos(), a.End(), f.source(b)), f.edit(b.Pos(), b.End(), f.source(a)))
		}
	}

	switch n := n.(type) {
	case *ast.BinaryExpr:
		if n.Op == token.SUB || n.Op == token.QUO || n.Op == token.REM {
			swap(n.X, n.Y)
		}
	case *ast.CallExpr:
		for i := 1; i < len(n.Args); i++ {
			a := f.info.TypeOf(n.Args[i-1])
			b := f.info.TypeOf(n.Args[i])
			if a != nil && b != nil && types.Identical(a, b) {
				swap(n.Args[i-1], n.Args[i])
			}
		}
	}
}

// useOtherVariable finds variables in place of which another one of the same type
// can be written.
func useOtherVariable(f *mutantFinder, n ast.Node, _ []ast.Node) {
	id, ok := n.(*ast.Ident)
	if !ok {
		return
	}
	used, ok := f.info.Uses[id].(*types.Var)
	if !ok || used.IsField() {
		return
	}

	for scope := f.pkg.Scope().Innermost(id.Pos()); scope != nil && scope != types.Universe; scope = scope.Parent() {
		for _, name := range scope.Names() {
			other, ok := scope.Lookup(name).(*types.Var)
			if ok && name != id.Name && types.Identical(other.Type(), used.Type()) {
				f.replace(id, name)
			}
		}
	}
}

// changeNumberType finds numbers that can be read with another size, sign or
// order of bytes.
func changeNumberType(f *mutantFinder, n ast.Node, parents []ast.Node) {
	switch n := n.(type) {
	case *ast.Ident:
		f.replace(n, otherNumberTypes[n.Name]...)
	case *ast.CallExpr: // int(int16(x)): without int16 the number has no sign
		if outer, ok := parent(parents).(*ast.CallExpr); ok && f.info.Types[outer.Fun].IsType() &&
			f.info.Types[n.Fun].IsType() && strings.HasPrefix(f.source(n.Fun), "int") {
			f.replace(n, f.source(n.Args[0]))
		}
	}
}
