package submission

import (
	"bytes"
	"go/build"
	"go/parser"
	"go/scanner"
	"go/token"
	"io"
	"path"
	"regexp"
	"slices"
	"strconv"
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

// GoImports returns the paths that the Go files of a submission import, sorted.
func (s *Submission) GoImports() []string {
	var paths []string
	for name, content := range s.Files {
		file, err := parser.ParseFile(token.NewFileSet(), name, string(content), parser.ImportsOnly)
		if err != nil || !Go.hasExtension(name) {
			continue
		}
		for _, spec := range file.Imports {
			imported, _ := strconv.Unquote(spec.Path.Value) // the parser has checked it
			paths = append(paths, imported)
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// goRoot returns the root folder of the program whose main package s is in f, and the path from the
// root to f. The root is the module around f if s imports a package of that module from outside f.
// Otherwise the root is f.
func (r *reader) goRoot(f *folder, s *Submission) (root *folder, mainPackage string) {
	root = f
	for !root.hasFile("go.mod") {
		if root.parent == nil {
			return f, "."
		}
		mainPackage = path.Join(path.Base(root.path), mainPackage)
		root = root.parent
	}

	content, _ := r.read(root, "go.mod") // without it nothing can be imported
	module := modfile.ModulePath(normalize(content))
	for _, imported := range s.GoImports() {
		if root != f && isBelow(imported, module) && !isBelow(imported, path.Join(module, mainPackage)) {
			return root, mainPackage
		}
	}
	return f, "."
}

// isBelow reports whether a path is dir or lies in it.
func isBelow(name, dir string) bool { return strings.HasPrefix(name+"/", dir+"/") }

// maxHead is how many bytes of a source file are searched for its package and its imports.
const maxHead = 16 << 10

var javaPackage = regexp.MustCompile(`(?m)^[ \t]*package\s+([\w.]+)\s*;`)

// JavaPackage returns the package of a Java file, such as "edu.app", or "".
func JavaPackage(source []byte) string {
	if match := javaPackage.FindSubmatch(source[:min(len(source), maxHead)]); match != nil {
		return string(match[1])
	}
	return ""
}

// javaRoot is like goRoot. If f is the folder edu/app of package edu.app, the root is the folder
// that contains edu.
func javaRoot(f *folder, s *Submission) (root *folder, mainPackage string) {
	var elements []string
	for _, name := range Java.Starter().Names() {
		if content, ok := s.Files[name]; ok {
			elements = strings.Split(JavaPackage(content), ".")
		}
	}

	root = f
	for _, element := range slices.Backward(elements) {
		if root.parent == nil || path.Base(root.path) != element {
			break
		}
		mainPackage = path.Join(element, mainPackage)
		root = root.parent
	}
	return root, path.Clean(mainPackage)
}

// findJavaMain corrects s.MainPackage if Main.java is in another folder. Then the program is the
// same, whichever of its packages the search has found first.
func (s *Submission) findJavaMain() {
	if s.Files[path.Join(s.MainPackage, Java.MainFile())] != nil {
		return
	}
	for _, name := range s.Files.Names() {
		if path.Base(name) == Java.MainFile() && JavaPackage(s.Files[name]) != "" {
			s.MainPackage = path.Dir(name)
			return
		}
	}
}
