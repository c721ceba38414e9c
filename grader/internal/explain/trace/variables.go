package trace

import (
	"go/ast"
	"go/token"
	"go/types"
	"strings"
)

// The functions in this file choose the variables whose values are shown beside a line. They return
// only expressions that have no side effects and cannot fail where they are evaluated.

// isVariable reports whether an identifier refers to a variable. It relies on the parser's scopes,
// which miss variables declared in other files. The type checker would be more accurate, but a
// hostile program could keep it busy for hours.
func isVariable(name *ast.Ident) bool {
	return name.Obj != nil && name.Obj.Kind == ast.Var
}

// fieldNames returns the names in lists of parameters or results. A list may be nil.
func fieldNames(lists ...*ast.FieldList) []string {
	var names []string
	for _, list := range lists {
		if list == nil {
			continue
		}
		for _, field := range list.List {
			for _, name := range field.Names {
				names = append(names, name.Name)
			}
		}
	}
	return names
}

// operands returns the variables that a node uses but does not declare. Each includes any field
// selectors, as in "m.Topics".
func operands(node ast.Node) []string {
	var paths []string
	ast.Inspect(node, func(n ast.Node) bool {
		if name := firstName(n); name != nil && isVariable(name) {
			if declared := name.Obj.Pos(); declared < node.Pos() || declared >= node.End() {
				paths = append(paths, types.ExprString(n.(ast.Expr)))
			}
			return false
		}
		_, isFunction := n.(*ast.FuncLit)
		return !isFunction
	})
	return paths
}

// firstName returns the identifier a for a path such as a.b.c, or nil if the node is not a path.
func firstName(n ast.Node) *ast.Ident {
	if selector, ok := n.(*ast.SelectorExpr); ok {
		return firstName(selector.X)
	}
	name, _ := n.(*ast.Ident)
	return name
}

// results returns the variables that a statement assigns to. s may be nil.
func results(s ast.Stmt) []string {
	switch s := s.(type) {
	case *ast.AssignStmt:
		return append(targets(s.Lhs...), addressed(s)...)
	case *ast.IncDecStmt:
		return targets(s.X)
	case *ast.DeclStmt:
		if d := s.Decl.(*ast.GenDecl); d.Tok == token.VAR {
			return declared(d)
		}
	}
	return nil
}

func isPanic(s ast.Stmt) bool {
	call, ok := s.(*ast.ExprStmt)
	return ok && strings.HasPrefix(types.ExprString(ast.Unparen(call.X)), "panic(")
}

// returnedAsIs returns the text of each result of a return statement. An operand that is among them
// need not be shown beside the results: "return s, nil" needs none, but "return int(b[0])" needs b.
func returnedAsIs(s *ast.ReturnStmt) []string {
	var texts []string
	for _, result := range s.Results {
		texts = append(texts, types.ExprString(result))
	}
	return texts
}

// targets returns the variables or fields that an assignment to the expressions changes. For an
// element such as m[k], it returns the whole map or slice m.
func targets(left ...ast.Expr) []string {
	var names []string
	for _, e := range left {
		switch e := ast.Unparen(e).(type) {
		case *ast.Ident:
			names = append(names, e.Name)
		case *ast.SelectorExpr:
			names = append(names, operands(e)...)
		case *ast.IndexExpr:
			names = append(names, targets(e.X)...)
		case *ast.StarExpr:
			names = append(names, targets(e.X)...)
		}
	}
	return names
}

// addressed returns the variables whose address a statement takes, as in binary.Read(r, order, &n).
func addressed(s ast.Stmt) []string {
	var names []string
	ast.Inspect(s, func(n ast.Node) bool {
		if address, ok := n.(*ast.UnaryExpr); ok && address.Op == token.AND {
			if _, isLiteral := address.X.(*ast.CompositeLit); !isLiteral {
				names = append(names, operands(address)...)
			}
		}
		_, isFunction := n.(*ast.FuncLit)
		return !isFunction
	})
	return names
}

// declared returns the names of the constants, variables or types in a declaration.
func declared(declaration *ast.GenDecl) []string {
	var names []string
	for _, spec := range declaration.Specs {
		switch spec := spec.(type) {
		case *ast.TypeSpec:
			names = append(names, spec.Name.Name)
		case *ast.ValueSpec:
			for _, name := range spec.Names {
				names = append(names, name.Name)
			}
		}
	}
	return without(names, []string{"_"})
}
