//go:build nightly

package mutation

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// mutantKind is a kind of mutant that students make.
type mutantKind struct {
	name string
	// find adds the mutants of this kind that are possible at a node. parents are the
	// nodes around it, from the file to the one that it is in.
	find findMutant
}

// The kinds that can make a program misread a number.
const (
	changedConstant = "changed constant"
	wrongNumberType = "wrong type of number"
)

var mutantKinds = []mutantKind{
	{name: "comparison", find: replaceOperator(otherComparisons)},
	{name: "arithmetic", find: replaceOperator(otherArithmetic)},
	{name: "inverted condition", find: invertCondition},
	{name: "off by one", find: addOrSubtractOne},
	{name: changedConstant, find: changeConstant},
	{name: "= for append or +=", find: dropAppend},
	{name: "swapped operands", find: swapOperands},
	{name: "wrong variable", find: useOtherVariable},
	{name: wrongNumberType, find: changeNumberType},
	{name: "variable outside the loop", find: moveOutOfLoop},
	{name: "wrong loop range", find: changeLoopRange},
	{name: "break or continue", find: swapBranch},
	{name: "early return", find: returnInLoop},
	{name: ":= for =", find: shadow},
	{name: "dropped statement", find: dropStatement},
	{name: "dropped if", find: dropIf},
	{name: "missing sort", find: dropSort},
	{name: "missing entry for a member", find: dropEntry},
}

// mutant is a small mistake that can be put into a program.
type mutant struct {
	kind  string
	edits []edit
}

// mutantFinder finds the mutants that are possible in a program.
type mutantFinder struct {
	*checkedSource
	kind    string
	mutants []mutant
}

// findMutants returns all mutants of one kind that are possible in the parts of a
// program. Some of them do not compile.
func findMutants(s style, source *checkedSource, kind mutantKind) []mutant {
	f := &mutantFinder{checkedSource: source, kind: kind.name}
	isPart := func(n ast.Node) bool { return s.isPart(f.source(n)) }

	for _, file := range source.files {
		ast.PreorderStack(file, nil, func(n ast.Node, parents []ast.Node) bool {
			if call, ok := n.(*ast.CallExpr); ok && isMessage(f.source(call.Fun)) {
				return false
			}
			if isPart(n) || slices.ContainsFunc(parents, isPart) {
				kind.find(f, n, parents)
			}
			return true
		})
	}
	return f.mutants
}

func (f *mutantFinder) add(edits ...edit) {
	f.mutants = append(f.mutants, mutant{kind: f.kind, edits: edits})
}

// replace adds a mutant for each text that can stand in place of a node.
func (f *mutantFinder) replace(n ast.Node, texts ...string) {
	for _, text := range texts {
		f.add(f.edit(n.Pos(), n.End(), text))
	}
}

// isMessage reports whether a function makes the text of an error, in which a
// mutant changes no answer.
func isMessage(function string) bool {
	return strings.HasPrefix(function, "fmt.") || strings.HasPrefix(function, "errors.") || function == "in.fail"
}

// insert returns the edit that writes a line above the one at a position.
func (f *mutantFinder) insert(line string, at token.Pos) edit {
	e := f.edit(at, at, "")
	text := f.text[e.file]
	begin := e.start
	for text[begin-1] == '\t' {
		begin--
	}
	e.text = line + "\n" + text[begin:e.start]
	return e
}

func (f *mutantFinder) isInteger(e ast.Expr) bool {
	t := f.info.Types[e]
	if t.Type == nil || t.Value != nil {
		return false
	}
	basic, ok := t.Type.Underlying().(*types.Basic)
	return ok && basic.Info()&types.IsInteger != 0
}

// parent returns the node that a node is in.
func parent(parents []ast.Node) ast.Node { return parents[len(parents)-1] }

// isStatement reports whether a node is a statement of a block, so that it can be
// removed.
func isStatement(n ast.Node, parents []ast.Node) bool {
	if _, ok := n.(ast.Stmt); !ok {
		return false
	}
	switch parent(parents).(type) {
	case *ast.BlockStmt, *ast.CaseClause:
		return true
	}
	return false
}

// loopBody returns the body of a loop, or nil if the node is no loop.
func loopBody(n ast.Node) *ast.BlockStmt {
	switch n := n.(type) {
	case *ast.ForStmt:
		return n.Body
	case *ast.RangeStmt:
		return n.Body
	}
	return nil
}
