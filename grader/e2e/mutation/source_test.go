//go:build nightly

package mutation

import (
	"cmp"
	"errors"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
)

// checkedSource is a Go program whose types are known.
type checkedSource struct {
	text  map[string]string // by the file's name
	fset  *token.FileSet
	files []*ast.File
	info  *types.Info
	pkg   *types.Package
}

// standardLibrary reads the packages that programs import.
var standardLibrary = sync.OnceValue(func() types.Importer {
	return importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) {
		file, err := exec.Command("go", "list", "-export", "-f", "{{.Export}}", path).Output()
		if err != nil {
			return nil, err
		}
		return os.Open(strings.TrimSpace(string(file)))
	})
})

// checkSource returns the program in the given files, or an error if it does not
// compile. It keeps imports that are no longer used, as _.
func checkSource(text map[string]string) (*checkedSource, error) {
	c := &checkedSource{text: text, fset: token.NewFileSet(),
		info: &types.Info{Types: map[ast.Expr]types.TypeAndValue{}, Uses: map[*ast.Ident]types.Object{}}}

	for _, name := range slices.Sorted(maps.Keys(text)) {
		file, err := parser.ParseFile(c.fset, name, text[name], parser.SkipObjectResolution)
		if err != nil {
			return nil, err
		}
		c.files = append(c.files, file)
	}

	var unused []edit
	var wrong []error
	config := types.Config{Importer: standardLibrary(), Error: func(err error) {
		var e types.Error
		if errors.As(err, &e) && strings.HasSuffix(e.Msg, "imported and not used") {
			unused = append(unused, c.edit(e.Pos, e.Pos, "_ "))
			return
		}
		wrong = append(wrong, err)
	}}

	c.pkg, _ = config.Check("main", c.fset, c.files, c.info) // its error is the first of wrong
	c.text = apply(c.text, unused)
	return c, errors.Join(wrong...)
}

// edit replaces a piece of a file.
type edit struct {
	file       string
	start, end int
	text       string
}

func (c *checkedSource) edit(from, to token.Pos, text string) edit {
	start := c.fset.Position(from)
	return edit{file: start.Filename, start: start.Offset, end: c.fset.Position(to).Offset, text: text}
}

// source returns the text of a node.
func (c *checkedSource) source(n ast.Node) string {
	e := c.edit(n.Pos(), n.End(), "")
	return c.text[e.file][e.start:e.end]
}

// without removes a node, with its line if nothing else is there.
func (c *checkedSource) without(n ast.Node) edit {
	e := c.edit(n.Pos(), n.End(), "")
	text := c.text[e.file]
	start := len(strings.TrimRight(text[:e.start], "\t"))
	if text[start-1] == '\n' && strings.HasPrefix(text[e.end:], "\n") {
		e.start = start
		e.end++
	}
	return e
}

// apply returns a copy of the files in which the edits are made.
func apply(text map[string]string, edits []edit) map[string]string {
	text = maps.Clone(text)
	edits = slices.SortedStableFunc(slices.Values(edits), func(a, b edit) int { return cmp.Compare(b.start, a.start) })
	for _, e := range edits {
		text[e.file] = text[e.file][:e.start] + e.text + text[e.file][e.end:]
	}
	return text
}

// overlap reports whether two of the edits change the same text.
func overlap(edits []edit) bool {
	for i, a := range edits {
		for _, b := range edits[i+1:] {
			if a.file == b.file && a.start < b.end && b.start < a.end {
				return true
			}
		}
	}
	return false
}
