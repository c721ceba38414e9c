package trace

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// recorderName is the folder and the name of package recorder in a student's program.
const recorderName = "mustertrace"

// maxSource is the size in bytes of the largest file that is traced.
const maxSource = 256 << 10

// instrument returns the files with calls of the recorder, and the line of each site that
// the calls name. Text is only inserted, and never a newline, so line numbers stay.
func instrument(files submission.Files, recorderPath string) (submission.Files, []Step) {
	in := &instrumenter{fset: token.NewFileSet()}
	changed := maps.Clone(files)

	for _, name := range files.Names() {
		source := files[name]
		if path.Ext(name) != ".go" || submission.Go.IsPlumbing(name, source) || len(source) > maxSource {
			continue
		}
		file, err := parser.ParseFile(in.fset, name, source, 0)
		if err != nil { // the compiler has not needed it
			continue
		}

		in.name = name
		in.lines = strings.Split(string(source), "\n")
		in.insertions = nil
		ast.Inspect(file, in.visit)
		if in.insertions != nil {
			in.insert(file.Name.End(), "; import %s %q", recorderName, recorderPath)
			changed[name] = in.apply(source)
		}
	}
	return changed, in.sites
}

type instrumenter struct {
	fset  *token.FileSet
	sites []Step

	// About the current file.
	name       string
	lines      []string
	insertions []insertion
}

type insertion struct {
	offset int
	text   string
}

func (in *instrumenter) insert(at token.Pos, format string, args ...any) {
	offset := in.fset.PositionFor(at, false).Offset
	in.insertions = append(in.insertions, insertion{offset: offset, text: fmt.Sprintf(format, args...)})
}

func (in *instrumenter) apply(source []byte) []byte {
	slices.SortStableFunc(in.insertions, func(a, b insertion) int { return cmp.Compare(a.offset, b.offset) })

	var out []byte
	copied := 0
	for _, i := range in.insertions {
		out = append(append(out, source[copied:i.offset]...), i.text...)
		copied = i.offset
	}
	return append(out, source[copied:]...)
}

// site registers the line of a node, and returns its number for the recorder.
func (in *instrumenter) site(node ast.Node) int {
	const maxCode = 200 // bytes
	line := in.fset.PositionFor(node.Pos(), false).Line
	code := text.TruncateBytes(strings.TrimSpace(in.lines[line-1]), maxCode)

	in.sites = append(in.sites, Step{File: text.EscapeLine(in.name), Line: line, Code: text.EscapeLine(code)})
	return len(in.sites) - 1
}

func (in *instrumenter) visit(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.FuncDecl:
		if n.Body == nil || n.Name.Name == "init" { // which runs before any request
			return false
		}
		in.entry(n, n.Body.Lbrace, parameters(n.Type))
	case *ast.BlockStmt:
		in.statements(n.List)
	case *ast.CaseClause:
		in.entry(n, n.Colon, nil)
		in.statements(n.Body)
	case *ast.CommClause:
		in.entry(n, n.Colon, nil)
		in.statements(n.Body)
	case *ast.IfStmt:
		in.condition(n.Cond, results(n.Init))
	case *ast.ForStmt:
		if n.Cond != nil {
			in.condition(n.Cond, nil)
		} else {
			in.entry(n, n.Body.Lbrace, results(n.Init))
		}
	case *ast.RangeStmt:
		in.entry(n, n.Body.Lbrace, targets(n.Key, n.Value))
	}
	return true
}

// entry records that the block after a brace or a colon is entered.
func (in *instrumenter) entry(node ast.Node, opening token.Pos, shown []string) {
	in.insert(opening+1, "%s.After(%d%s);", recorderName, in.site(node), arguments(shown))
}

func (in *instrumenter) condition(cond ast.Expr, alsoShown []string) {
	site, shown := in.site(cond), arguments(append(operands(cond), alsoShown...))
	in.insert(cond.Pos(), " %s.Testing(%d%s) && %[1]s.Tested(%[2]d, ", recorderName, site, shown)
	in.insert(cond.End(), "%s)", shown)
}

func (in *instrumenter) statements(list []ast.Stmt) {
	for _, s := range list {
		switch s.(type) {
		case *ast.AssignStmt, *ast.IncDecStmt, *ast.DeclStmt, *ast.ExprStmt, *ast.SendStmt,
			*ast.ReturnStmt, *ast.BranchStmt, *ast.GoStmt, *ast.DeferStmt:
		default:
			continue // its parts are recorded
		}

		site := in.site(s)
		in.insert(s.Pos(), "%s.Before(%d%s); ", recorderName, site, arguments(operands(s)))
		if shown := results(s); shown != nil {
			in.insert(s.End(), "; %s.After(%d%s)", recorderName, site, arguments(shown))
		}
	}
}

// arguments returns the name and the value of each variable, for a call of the recorder.
func arguments(variables []string) string {
	var list strings.Builder
	for i, v := range variables {
		if v != "_" && !slices.Contains(variables[:i], v) {
			fmt.Fprintf(&list, ", %q, %s", v, v)
		}
	}
	return list.String()
}
