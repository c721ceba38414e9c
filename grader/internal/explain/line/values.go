package line

import (
	"go/ast"
	"go/token"
	"go/types"
	"slices"
	"strings"
)

// value is an expression that means something at some place of the program.
type value struct {
	text string
	typ  types.Type
	safe bool // whether it can be evaluated at any time
}

// values returns the variables that are visible at a place, the nearest first, and
// their fields.
func (r *rewriter) values(at token.Pos) []value {
	var all []value
	inner := r.pkg.Scope().Innermost(at)
	for scope := inner; scope != types.Universe; scope = scope.Parent() {
		for _, name := range scope.Names() {
			_, o := inner.LookupParent(name, at)
			if v, ok := o.(*types.Var); ok && v.Parent() == scope && name != "_" {
				all = append(all, value{name, v.Type(), true})
			}
		}
	}
	for _, v := range slices.Clone(all) {
		all = append(all, r.fields(v)...)
	}
	return all
}

// fields returns the fields of a struct.
func (r *rewriter) fields(v value) []value {
	t, safe := v.typ, v.safe
	if p, ok := t.Underlying().(*types.Pointer); ok {
		t, safe = p.Elem(), false // it may be nil
	}
	var fields []value
	if s, ok := t.Underlying().(*types.Struct); ok {
		for f := range s.Fields() {
			if f.Exported() || f.Pkg() == r.pkg {
				fields = append(fields, value{v.text + "." + f.Name(), f.Type(), safe})
			}
		}
	}
	return fields
}

// entries returns the entries of the maps among values.
func entries(values []value) []value {
	var entries []value
	for _, m := range values {
		for _, key := range values {
			if t, ok := m.typ.Underlying().(*types.Map); ok && types.Identical(key.typ, t.Key()) {
				entries = append(entries, value{m.text + "[" + key.text + "]", t.Elem(), false})
			}
		}
	}
	return entries
}

// alternatives returns values that could stand in place of e.
func (r *rewriter) alternatives(e ast.Expr, t types.Type) []string {
	const most = 8
	var out []string
	text, base := r.source(e), "."
	if s, ok := e.(*ast.SelectorExpr); ok {
		base = r.source(s.X) + "." // its other fields are safe too
	}
	for _, v := range r.values(e.Pos()) {
		if (v.safe || strings.HasPrefix(v.text, base)) && v.text != text && types.Identical(v.typ, t) && len(out) < most {
			out = append(out, v.text)
		}
	}
	return out
}

func isInteger(t types.Type) bool { return hasInfo(t, types.IsInteger) }

// hasInfo reports whether t is a basic type, or has one as its underlying type,
// with the given property.
func hasInfo(t types.Type, info types.BasicInfo) bool {
	b, ok := t.Underlying().(*types.Basic)
	return ok && b.Info()&info != 0
}
