package line

import (
	"fmt"
	"go/ast"
	"go/token"
	"slices"
)

// insert inserts a text in front of what begins at a position.
func (r *rewriter) insert(at token.Pos, format string, args ...any) {
	r.before[at] += fmt.Sprintf(format, args...)
}

// wrap inserts texts around a node. Inner nodes are wrapped later, so their texts go
// inside.
func (r *rewriter) wrap(n ast.Node, before, after string) {
	r.before[n.Pos()] += before
	r.behind[n.End()] = after + r.behind[n.End()]
}

// separate turns an operator into a comma, by making it a comment.
func (r *rewriter) separate(e *ast.BinaryExpr) {
	r.insert(e.OpPos, ", /*")
	r.insert(e.OpPos+token.Pos(len(e.Op.String())), "*/")
}

// apply returns the source of a file with all insertions.
func (r *rewriter) apply(f *ast.File) []byte {
	file := r.fset.File(f.Pos())

	var out []byte
	for i, b := range slices.Concat(r.Files[file.Name()], []byte("\n")) {
		at := file.Pos(i)
		out = append(out, r.behind[at]+r.before[at]...)
		out = append(out, b)
	}
	return out
}

// inSwitches returns the source for a name of package switches.
func inSwitches(name string) string { return switchesName + "." + name }

// call returns the source of a call of a function of package switches.
func call(function string, args ...any) string { return openCall(function, args...) + ")" }

// openCall is like call, but more arguments and the bracket are still to follow.
func openCall(function string, args ...any) string {
	code := inSwitches(function) + "("
	for _, arg := range args {
		code += fmt.Sprint(arg) + ", "
	}
	return code
}
