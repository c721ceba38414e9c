package line

import (
	"fmt"
	"go/ast"
	"go/token"
	"strings"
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
func (r *rewriter) apply(f *ast.File) string {
	file := r.fset.File(f.Pos())
	source := r.text[file.Name()]
	var out strings.Builder
	for i := range len(source) + 1 {
		out.WriteString(r.behind[file.Pos(i)] + r.before[file.Pos(i)])
		out.WriteString(source[i:min(i+1, len(source))])
	}
	return out.String()
}
