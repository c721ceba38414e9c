//go:build nightly

package mutation

import (
	"go/ast"
	"go/token"
	"slices"
	"strings"
)

// moveOutOfLoop finds variables of a loop's body that can be declared above the
// loop, so that they keep their values.
func moveOutOfLoop(f *mutantFinder, n ast.Node, parents []ast.Node) {
	body := loopBody(n)
	if body == nil {
		return
	}
	if label, ok := parent(parents).(*ast.LabeledStmt); ok {
		n = label
	}

	for _, s := range body.List {
		assign, ok := s.(*ast.AssignStmt)
		if _, isDeclaration := s.(*ast.DeclStmt); isDeclaration || ok && assign.Tok == token.DEFINE {
			f.add(f.insert(f.source(s), n.Pos()), f.without(s))
		}
	}
}

func changeLoopRange(f *mutantFinder, n ast.Node, _ []ast.Node) {
	switch n := n.(type) {
	case *ast.ForStmt:
		if start, ok := n.Init.(*ast.AssignStmt); ok && len(start.Rhs) == 1 {
			f.replace(start.Rhs[0], f.source(start.Rhs[0])+"+1")
		}
		if end, ok := n.Cond.(*ast.BinaryExpr); ok && f.isInteger(end.Y) {
			f.replace(end.Y, f.source(end.Y)+"+1", f.source(end.Y)+"-1")
		}
	case *ast.RangeStmt:
		text := f.source(n.X)
		if f.isInteger(n.X) {
			f.replace(n.X, text+"+1", text+"-1")
		} else { // compiles only for a list or text
			f.replace(n.X, text+"[1:]", text+"[:len("+text+")-1]")
		}
	}
}

func swapBranch(f *mutantFinder, n ast.Node, _ []ast.Node) {
	if b, ok := n.(*ast.BranchStmt); ok && b.Label == nil {
		switch b.Tok {
		case token.BREAK:
			f.replace(b, "continue")
		case token.CONTINUE:
			f.replace(b, "break")
		}
	}
}

// returnInLoop finds loops in which the function can return too early: at the end
// of the first turn, or where the loop should go on.
func returnInLoop(f *mutantFinder, n ast.Node, parents []ast.Node) {
	statement := "return"
	for _, p := range slices.Backward(parents) {
		var body *ast.BlockStmt
		switch p := p.(type) {
		case *ast.FuncDecl:
			body = p.Body
		case *ast.FuncLit:
			body = p.Body
		default:
			continue
		}
		if last, ok := body.List[len(body.List)-1].(*ast.ReturnStmt); ok {
			statement = f.source(last)
		}
		break
	}

	if body := loopBody(n); body != nil {
		f.add(f.insert("\t"+statement, body.Rbrace))
	}
	if b, ok := n.(*ast.BranchStmt); ok && b.Label == nil && b.Tok != token.FALLTHROUGH {
		f.replace(b, statement)
	}
}

func shadow(f *mutantFinder, n ast.Node, _ []ast.Node) {
	if a, ok := n.(*ast.AssignStmt); ok && a.Tok == token.ASSIGN {
		f.add(f.edit(a.TokPos, a.TokPos+1, ":="))
	}
}

func dropStatement(f *mutantFinder, n ast.Node, parents []ast.Node) {
	if !isStatement(n, parents) {
		return
	}

	switch n := n.(type) {
	case *ast.ExprStmt, *ast.IncDecStmt:
		f.add(f.without(n))
	case *ast.AssignStmt:
		if n.Tok != token.DEFINE {
			f.add(f.without(n))
		}
	}
}

// dropIf finds conditions that can be forgotten: together with what depends on
// them, or without it.
func dropIf(f *mutantFinder, n ast.Node, parents []ast.Node) {
	s, ok := n.(*ast.IfStmt)
	if !ok || s.Else != nil || !isStatement(n, parents) {
		return
	}

	f.add(f.without(s))
	switch s.Body.List[len(s.Body.List)-1].(type) {
	case *ast.ReturnStmt, *ast.BranchStmt: // nothing after it would ever run
	default:
		f.add(f.edit(s.Pos(), s.Body.Lbrace, ""))
	}
}

func dropSort(f *mutantFinder, n ast.Node, parents []ast.Node) {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return
	}

	switch name := f.source(call.Fun); {
	case strings.HasPrefix(name, "slices.Sorted"):
		f.replace(call, "slices.Collect("+f.source(call.Args[0])+")")
	case strings.HasPrefix(name, "sort.") || strings.HasPrefix(name, "slices.Sort"):
		if s, ok := parent(parents).(*ast.ExprStmt); ok {
			f.add(f.without(s))
		}
	}
}

// dropEntry finds where each member gets its entry in the answer, such as
// answer[id] = map[string][]int{}. The mutant is to make the entry only when the
// member gets a partition.
func dropEntry(f *mutantFinder, n ast.Node, parents []ast.Node) {
	entry, ok := n.(*ast.AssignStmt)
	if !ok || len(entry.Lhs) != 1 || !isStatement(n, parents) {
		return
	}
	empty := f.source(entry.Rhs[0])
	if !strings.Contains(empty, "map[string][]int") {
		return
	}

	var all ast.Node = entry
	if loop := parents[len(parents)-2]; loopBody(loop) != nil && len(loopBody(loop).List) == 1 {
		all = loop // nothing else is in it
	}

	ast.Inspect(parents[0], func(n ast.Node) bool {
		given, ok := n.(*ast.AssignStmt)
		if !ok || len(given.Lhs) != 1 {
			return true
		}

		if topic, ok := given.Lhs[0].(*ast.IndexExpr); ok {
			if member, ok := topic.X.(*ast.IndexExpr); ok {
				id := f.source(member)
				f.add(f.without(all), f.insert("if "+id+" == nil { "+id+" = "+empty+" }", given.Pos()))
			}
		}
		return true
	})
}
