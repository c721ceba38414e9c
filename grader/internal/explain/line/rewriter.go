package line

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// edit is a small change of the program, which can be switched on while it runs.
type edit struct {
	slot, number int
	kind         kind
	at           token.Pos
	block        token.Pos // the beginning of the block, if something is missing at its end
	depth        int       // the number of blocks around it
	fields       int       // the number of fields that it uses
	about        string    // the variable that the question to the student is about
}

// rewriter adds the edits to the files of a program. It inserts statements, and
// calls of the functions in inserted.go around expressions. So edits inside each
// other need no special care.
type rewriter struct {
	*program
	edits          []edit
	slots          int
	before, behind map[token.Pos]string         // what is inserted there
	fixed          map[ast.Node]bool            // expressions that are not a value there, but assigned to, for instance
	loops          map[*ast.BlockStmt]token.Pos // by their bodies
	labels         map[token.Pos]token.Pos      // by the statements behind them
	loopNumbers    []token.Pos                  // where each loop begins; see musterRound
	function       function                     // around the current statement
}

type function struct {
	results  *ast.FieldList
	isInLoop bool // whether a loop is around the current statement
	newRound bool // whether the body of a loop begins with the next statement
	depth    int  // the number of blocks around it
}

func (r *rewriter) slot() int {
	r.slots++
	return r.slots
}

func (r *rewriter) add(e edit) {
	e.depth = r.function.depth
	r.edits = append(r.edits, e)
}

// addAll adds the edits with the numbers from first to last.
func (r *rewriter) addAll(e edit, first, last int) {
	for e.number = first; e.number <= last; e.number++ {
		r.add(e)
	}
}

// replacements are names in the standard library, and what they are replaced by
// while edits are tried.
var replacements = [][2]string{
	{"os.Stdin", "musterInput"}, {"os.Exit", "musterExit"},
	{"log.Fatalf", "musterExit"}, {"log.Fatalln", "musterExit"}, {"log.Fatal", "musterExit"},
}

// rewrite returns the new text of a file.
func (r *rewriter) rewrite(f *ast.File) string {
	for _, d := range f.Decls {
		if d, ok := d.(*ast.FuncDecl); ok && d.Body != nil {
			if d.Recv == nil && d.Name.Name == "main" {
				r.insert(d.Name.Pos(), "muster")
			}
			r.rewriteFunction(d.Type, d.Body)
		}
	}
	text := r.apply(f)
	uses := "" // of imports that would be unused otherwise
	for _, names := range replacements {
		if strings.Contains(text, names[0]) {
			text = strings.ReplaceAll(text, names[0], names[1])
			uses += "\nvar _ = " + names[0] + "\n"
		}
	}
	return text + uses
}

func (r *rewriter) rewriteFunction(t *ast.FuncType, body *ast.BlockStmt) {
	outer := r.function
	r.function = function{results: t.Results}
	r.insert(body.Lbrace+1, "musterRound(0); ")
	r.visit(body)
	if t.Results != nil {
		r.insert(body.Rbrace, "; panic(0)") // the last statement may be an if now
	}
	r.function = outer
}

// visit adds edits to a node and everything in it.
func (r *rewriter) visit(n ast.Node) {
	ast.Inspect(n, func(n ast.Node) bool {
		if e, ok := n.(ast.Expr); ok && r.info.Types[e].IsType() {
			return false
		}
		r.markFixed(n)
		switch n := n.(type) {
		case *ast.FuncLit:
			r.rewriteFunction(n.Type, n.Body)
			return false
		case *ast.BlockStmt:
			r.visitList(n.List, n)
			return false
		case *ast.CaseClause:
			for _, e := range n.List {
				r.visit(e)
			}
			r.visitList(n.Body, nil)
			return false
		case *ast.SelectStmt:
			return false
		case *ast.LabeledStmt:
			r.labels[n.Stmt.Pos()] = n.Pos()
		case *ast.ForStmt:
			r.loops[n.Body] = n.Pos()
		case *ast.RangeStmt:
			r.loops[n.Body] = n.Pos()
		case *ast.AssignStmt:
			r.changeAssignment(n)
		case ast.Expr:
			return r.visitExpression(n)
		}
		return true
	})
}

// markFixed marks the parts of a node that must stay as they are.
func (r *rewriter) markFixed(n ast.Node) {
	mark := func(parts ...ast.Expr) {
		for _, part := range parts {
			r.fixed[part] = true
		}
	}
	isArray := func(e ast.Expr) bool {
		_, is := r.info.TypeOf(e).Underlying().(*types.Array)
		return is
	}
	switch n := n.(type) {
	case *ast.DeferStmt:
		mark(n.Call)
	case *ast.GoStmt:
		mark(n.Call)
	case *ast.IncDecStmt:
		mark(n.X)
	case *ast.AssignStmt:
		mark(n.Lhs...)
	case *ast.RangeStmt:
		mark(n.Key, n.Value)
	case *ast.ParenExpr:
		r.fixed[n.X] = r.fixed[n]
	case *ast.KeyValueExpr:
		mark(n.Key) // may be a field
	case *ast.SelectorExpr:
		mark(n.X, n.Sel) // may be a package, or need an address
	case *ast.UnaryExpr:
		r.fixed[n.X] = n.Op == token.AND
	case *ast.IndexExpr:
		r.fixed[n.X] = r.fixed[n] || isArray(n.X)
	case *ast.SliceExpr:
		r.fixed[n.X] = isArray(n.X)
	case *ast.CallExpr:
		mark(n.Fun)
	}
}

// typeName returns the name of a type in the program's own source, or "" if it
// has none.
func (r *rewriter) typeName(t types.Type) string {
	known := true
	name := types.TypeString(t, func(p *types.Package) string {
		known = known && p == r.pkg
		return ""
	})
	if !known {
		return ""
	}
	return name
}
