//go:build slips

package grading

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// slipKind is a kind of slip that students make.
type slipKind struct {
	name string
	// find adds the slips of this kind that are possible at a node. parents are the
	// nodes around it, from the file to the one that it is in.
	find func(f *slipFinder, n ast.Node, parents []ast.Node)
}

var slipKinds = []slipKind{
	{"comparison", replaceOperator(map[token.Token][]string{
		token.LSS: {"<=", ">"}, token.LEQ: {"<", ">="}, token.GTR: {">=", "<"}, token.GEQ: {">", "<="}})},
	{"arithmetic", replaceOperator(map[token.Token][]string{
		token.ADD: {"-"}, token.SUB: {"+"}, token.MUL: {"+", "/"}, token.QUO: {"%", "*"}, token.REM: {"/"}})},
	{"inverted condition", invertCondition},
	{"off by one", addOrSubtractOne},
	{"changed constant", changeConstant},
	{"= for append or +=", dropAppend},
	{"swapped operands", swapOperands},
	{"wrong variable", useOtherVariable},
	{"wrong type of number", changeNumberType},
	{"variable outside the loop", moveOutOfLoop},
	{"wrong loop range", changeLoopRange},
	{"break or continue", swapBranch},
	{"early return", returnInLoop},
	{":= for =", shadow},
	{"dropped statement", dropStatement},
	{"dropped if", dropIf},
	{"missing sort", dropSort},
	{"missing entry for a member", dropEntry},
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
	f := &slipFinder{source, kind.name, nil}
	for _, file := range source.files {
		ast.PreorderStack(file, nil, func(n ast.Node, parents []ast.Node) bool {
			if s.isPart(f.source(n)) {
				ast.PreorderStack(n, parents, func(n ast.Node, parents []ast.Node) bool {
					if call, ok := n.(*ast.CallExpr); ok && isMessage(f.source(call.Fun)) {
						return false
					}
					kind.find(f, n, parents)
					return true
				})
				return false
			}
			return true
		})
	}
	return f.slips
}

func (f *slipFinder) add(edits ...edit) { f.slips = append(f.slips, slip{f.kind, edits}) }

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
