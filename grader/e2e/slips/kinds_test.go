//go:build slips

package slips

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// slipKind is a kind of slip that students make.
type slipKind struct {
	name string
	// find adds the slips of this kind that are possible at a node. parents are the
	// nodes around it, from the file to the one that it is in.
	find findSlip
}

// The kinds that can make a program misread a number.
const (
	changedConstant = "changed constant"
	wrongNumberType = "wrong type of number"
)

var slipKinds = []slipKind{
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

// slip is a small mistake that can be put into a program.
type slip struct {
	kind  string
	edits []edit
}

// slipFinder finds the slips that are possible in a program.
type slipFinder struct {
	*checkedSource
	kind  string
	slips []slip
}

// findSlips returns all slips of one kind that are possible in the parts of a
// program. Some of them do not compile.
func findSlips(s style, source *checkedSource, kind slipKind) []slip {
	f := &slipFinder{checkedSource: source, kind: kind.name}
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
	return f.slips
}

func (f *slipFinder) add(edits ...edit) { f.slips = append(f.slips, slip{kind: f.kind, edits: edits}) }

// replace adds a slip for each text that can stand in place of a node.
func (f *slipFinder) replace(n ast.Node, texts ...string) {
	for _, text := range texts {
		f.add(f.edit(n.Pos(), n.End(), text))
	}
}

// isMessage reports whether a function makes the text of an error, in which a
// slip changes no answer.
func isMessage(function string) bool {
	return strings.HasPrefix(function, "fmt.") || strings.HasPrefix(function, "errors.") || function == "in.fail"
}

// insert returns the edit that writes a line above the one at a position.
func (f *slipFinder) insert(line string, at token.Pos) edit {
	e := f.edit(at, at, "")
	text := f.text[e.file]
	begin := e.start
	for text[begin-1] == '\t' {
		begin--
	}
	e.text = line + "\n" + text[begin:e.start]
	return e
}

func (f *slipFinder) isInteger(e ast.Expr) bool {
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
