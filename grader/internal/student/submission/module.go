package submission

import (
	"go/parser"
	"go/token"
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
