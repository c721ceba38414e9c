package submission

import (
	"bytes"
	"go/build"
	"go/parser"
	"go/scanner"
	"go/token"
	"io"
	"os"
	"path"
	"path/filepath"
	"strings"

	"golang.org/x/mod/modfile"
)

// hasMainPackage reports whether a Go file in f says package main. One that cannot be read
// or parsed counts too, so that the student hears what is wrong with it.
func (r *reader) hasMainPackage(f *folder) bool {
	for _, name := range f.fileNames() {
		if !Go.hasExtension(name) || !Go.needs(name) {
			continue
		}

		content, err := r.read(f, name)
		if err != nil {
			return true
		}
		source := string(normalize(content))
		file, err := parser.ParseFile(token.NewFileSet(), name, source, parser.PackageClauseOnly)
		if err != nil || file.Name.Name == "main" {
			return true
		}
	}
	return false
}

// isCompiled reports whether the go command reads a file. It skips one that begins with
// //go:build ignore, for example. A file with a fault counts, as the build fails on it.
func isCompiled(name string, content []byte) bool {
	platform := build.Default
	platform.OpenFile = func(string) (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(content)), nil
	}

	matches, err := platform.MatchFile(".", name)
	return matches || err != nil
}

// hasGoFunction reports whether Go source defines a function, outside of comments and
// strings. The source need not be free of syntax errors.
func hasGoFunction(source []byte, function string) bool {
	var s scanner.Scanner
	s.Init(token.NewFileSet().AddFile("", -1, len(source)), source, nil, 0)

	for previous := token.ILLEGAL; previous != token.EOF; {
		_, current, literal := s.Scan()
		if previous == token.FUNC && literal == function {
			return true
		}
		previous = current
	}
	return false
}

// moduleOfCommand returns the folder of the whole program whose main package is in f, and
// the way from there to f. They differ in the usual layout of a module, with cmd/NAME.
func moduleOfCommand(f *folder) (program *folder, mainPackage string) {
	for inner := f; inner.parent != nil && !inner.hasFile("go.mod"); inner = inner.parent {
		mainPackage = path.Join(path.Base(inner.path), mainPackage)
		if inner.parent.hasFile("go.mod") && strings.HasPrefix(mainPackage+"/", "cmd/") {
			return inner.parent, mainPackage
		}
	}
	return f, "."
}

// importPath returns the path by which the go command knows f, or "" if f is in no module.
func (r *reader) importPath(f *folder) string {
	switch {
	case f.hasFile("go.mod"):
		content, _ := r.read(f, "go.mod") // without it there is no path
		return modfile.ModulePath(normalize(content))
	case f.parent != nil:
		return joinImport(r.importPath(f.parent), path.Base(f.path))
	}

	dir, err := filepath.Abs(f.path)
	if err != nil {
		return ""
	}
	return outerImportPath(dir)
}

// outerImportPath returns the import path of dir by a go.mod above it on the disk, or "".
func outerImportPath(dir string) string {
	outer := filepath.Dir(dir)
	if outer == dir {
		return ""
	}

	if content, err := os.ReadFile(filepath.Join(outer, "go.mod")); err == nil {
		return joinImport(modfile.ModulePath(content), filepath.Base(dir))
	}
	return joinImport(outerImportPath(outer), filepath.Base(dir))
}

func joinImport(outer, name string) string {
	if outer == "" {
		return ""
	}
	return outer + "/" + name
}
