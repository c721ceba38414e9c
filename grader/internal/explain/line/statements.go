package line

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// changeAssignment tries += or append for =.
func (r *rewriter) changeAssignment(s *ast.AssignStmt) {
	target, t := r.source(s.Lhs[0]), r.info.TypeOf(s.Lhs[0])
	if len(s.Lhs) > 1 || s.Tok != token.ASSIGN || target == "_" { // which has no type
		return
	}
	function := "musterAdd"
	if _, isSlice := t.Underlying().(*types.Slice); isSlice {
		function = "musterAppend"
	} else if !isInteger(t) {
		return
	}
	slot := r.slot()
	r.wrap(s.Rhs[0], fmt.Sprintf("%s(%d, %s, ", function, slot, target), ")")
	r.add(edit{slot: slot, number: 1, kind: overwritten, at: s.Pos(), about: target})
}

// visitList adds edits to the statements of a block, or of a clause if block is
// nil.
func (r *rewriter) visitList(list []ast.Stmt, block *ast.BlockStmt) {
	outer := r.function
	defer func() { r.function = outer }()
	r.function.depth++
	if loop, ok := r.loops[block]; ok {
		r.loopNumbers = append(r.loopNumbers, loop)
		r.insert(cmp.Or(r.labels[loop], loop), "musterBegin(%d); ", len(r.loopNumbers))
		r.insert(block.Lbrace+1, "if musterRound(%d) { break }; ", len(r.loopNumbers))
		r.function.isInLoop, r.function.newRound = true, true
	}
	ends := block == nil
	for _, s := range list {
		switch s.(type) {
		case *ast.CaseClause:
			r.visit(s)
			ends = true
			continue
		case *ast.ReturnStmt, *ast.BranchStmt:
			ends = true
		}
		r.addSteps(s.Pos(), token.NoPos)
		r.addGuards(s)
		r.visit(s)
	}
	if !ends {
		r.insert(block.Rbrace, "; ")
		r.addSteps(block.Rbrace, block.Lbrace)
	}
}

// addGuards adds an if before a statement, which leaves the loop or the function,
// and one around it, each with many conditions.
func (r *rewriter) addGuards(s ast.Stmt) {
	conditions := r.conditions(s.Pos())
	slot := r.slot()
	r.insert(s.Pos(), "if musterAt(%d) > 0 { musterChoose(%s); ", slot, strings.Join(conditions, ", "))
	add := func(k kind, chosen int) {
		r.addAll(edit{slot: slot, kind: k, at: s.Pos()}, 64*chosen, 64*chosen+2*len(conditions)-1)
	}
	for i, exit := range r.exits() {
		r.insert(s.Pos(), "if musterChosen == %d { %s }; ", i+2, exit)
		add(missingGuard, i+2)
	}
	r.insert(s.Pos(), "}; ")
	if canBeSkipped(s) {
		r.wrap(s, "if musterChosen != 1 { ", " }")
		add(notAlways, 1)
	}
}

// canBeSkipped reports whether a statement can be the body of an if.
func canBeSkipped(s ast.Stmt) bool {
	switch s := s.(type) {
	case *ast.DeclStmt, *ast.LabeledStmt:
		return false
	case *ast.AssignStmt:
		return s.Tok != token.DEFINE
	case *ast.BranchStmt:
		return s.Tok != token.FALLTHROUGH
	}
	return true
}

// exits returns the statements that could end a loop or the function early.
func (r *rewriter) exits() []string {
	var out []string
	if r.function.isInLoop {
		out = append(out, "continue", "break")
	}
	if r.function.results == nil {
		return append(out, "return")
	}
	var zero []string
	for _, field := range r.function.results.List {
		for range max(1, len(field.Names)) {
			zero = append(zero, "*new("+r.source(field.Type)+")")
		}
	}
	out = append(out, "return "+strings.Join(zero, ", "))
	if last := len(zero) - 1; zero[last] == "*new(error)" {
		zero[last] = "musterError"
		out = append(out, "return "+strings.Join(zero, ", "))
	}
	return out
}

// conditions returns what an if could ask at a place: nothing at first, and then
// something about the nearest variables.
func (r *rewriter) conditions(at token.Pos) []string {
	const most = 8 // of each sort
	alone, pairs := []string{}, []string{"true"}
	values := r.values(at)
	values = append(values, entries(values)...)
	for _, x := range values {
		element := elementOf(x.typ)
		switch {
		case element != nil:
			alone = append(alone, "len("+x.text+") == 0")
		case isInteger(x.typ):
			alone = append(alone, x.text+" == 0", x.text+" < 0")
		case hasInfo(x.typ, types.IsBoolean):
			alone = append(alone, "bool("+x.text+")")
		}
		for _, y := range values {
			if element != nil && types.Identical(y.typ, element) && len(pairs) <= most {
				pairs = append(pairs, fmt.Sprintf("musterHas(%d, %s, %s)", len(pairs), x.text, y.text))
			}
		}
	}
	return append(pairs, alone[:min(len(alone), most)]...)
}

// elementOf returns the type of what a list or the keys of a map contain, or nil.
func elementOf(t types.Type) types.Type {
	switch t := t.Underlying().(type) {
	case *types.Slice:
		return t.Elem()
	case *types.Map:
		return t.Key()
	}
	return nil
}
