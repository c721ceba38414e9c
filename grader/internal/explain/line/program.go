package line

import (
	"context"
	"go/ast"
	"go/build"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"muster/grader/internal/student"
	"muster/grader/internal/student/submission"
)

// program is the source of a submission: one package, with its types.
type program struct {
	text  map[string]string // of each file
	fset  *token.FileSet
	files []*ast.File
	pkg   *types.Package
	info  *types.Info
}

// lineComment matches a comment that changes the numbers of lines.
var lineComment = regexp.MustCompile(`(?m)^//line |/\*line `)

// load reads and type-checks the Go files in dir. It returns nil if they are not a
// program of a single package that can be compiled, or larger than any program of the
// exercise.
func load(ctx context.Context, dir string) (*program, error) {
	p := &program{text: map[string]string{}, fset: token.NewFileSet(), info: &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}, Selections: map[*ast.SelectorExpr]*types.Selection{},
	}}
	work, err := submission.Read(dir)
	if err != nil {
		return nil, err
	}
	files := work.Files
	const maxSize = 256 << 10
	size := 0
	var imports []string
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if strings.Contains(name, "/") {
			continue
		}
		if compiled, _ := build.Default.MatchFile(dir, name); !compiled {
			continue
		}
		text := string(files[name])
		parsed, err := parser.ParseFile(p.fset, name, text, parser.SkipObjectResolution)
		if size += len(text); err != nil || size > maxSize || lineComment.MatchString(text) {
			return nil, nil
		}
		p.files, p.text[name] = append(p.files, parsed), text
		for _, spec := range parsed.Imports {
			path, _ := strconv.Unquote(spec.Path.Value)
			imports = append(imports, path)
		}
	}
	exports, err := student.ExportData(ctx, imports)
	if err != nil {
		return nil, err
	}
	open := func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) }
	config := types.Config{Importer: importer.ForCompiler(p.fset, "gc", open)}
	if p.pkg, err = config.Check("main", p.fset, p.files, p.info); err != nil {
		return nil, nil
	}
	return p, nil
}

// source returns the text of a node, as the student wrote it.
func (p *program) source(n ast.Node) string {
	from, to := p.fset.Position(n.Pos()), p.fset.Position(n.End())
	return p.text[from.Filename][from.Offset:to.Offset]
}

// line returns the line of code at a position.
func (p *program) line(at token.Pos) string {
	position := p.fset.Position(at)
	return strings.TrimSpace(strings.Split(p.text[position.Filename], "\n")[position.Line-1])
}
