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

// hasMainPackage reports whether a Go file in f declares package main. A file that cannot be read
// or parsed counts too, so that the student is told what is wrong with it.
func (r *reader) hasMainPackage(f *folder) bool {
	for _, name := range f.fileNames() {
		if !Go.hasExtension(name) || !Go.needs(name) {
			continue
		}

		if content, err := r.read(f, name); err != nil || isInPackageMain(normalize(content)) {
			return true
		}
	}
	return false
}

// isInPackageMain reports whether Go source declares package main, or has no valid package clause.
func isInPackageMain(source []byte) bool {
	file, err := parser.ParseFile(token.NewFileSet(), "", string(source), parser.PackageClauseOnly)
	return err != nil || file.Name.Name == "main"
}

// isCompiled reports whether the go command would compile a file. For example, it skips a file with
// the build constraint "ignore". A file whose header is invalid counts as compiled, since it makes
// the build fail.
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

// GoImports returns the paths that the Go files of a submission import, sorted. It leaves out any other
// package main, such as a backup, since Go cannot import one.
func (s *Submission) GoImports() []string {
	var paths []string
	for name, content := range s.Files {
		if Go.hasExtension(name) && (path.Dir(name) == s.MainPackage || !isInPackageMain(content)) {
			paths = append(paths, GoImportsOf(content)...)
		}
	}
	slices.Sort(paths)
	return slices.Compact(paths)
}

// GoImportsOf returns the paths that Go source imports, or nil if its imports cannot be parsed.
func GoImportsOf(source []byte) []string {
	file, err := parser.ParseFile(token.NewFileSet(), "", string(source), parser.ImportsOnly)
	if err != nil {
		return nil
	}

	var paths []string
	for _, spec := range file.Imports {
		imported, _ := strconv.Unquote(spec.Path.Value) // The parser has already checked the literal.
		paths = append(paths, imported)
	}
	return paths
}

// goRoot returns the root folder of a Go program, and the path from that root to the main package.
// s holds the main package, which was read from folder f. The root is normally f. But if s imports
// a package from outside f in the enclosing module, goRoot returns that module's root.
func (r *reader) goRoot(f *folder, s *Submission) (root *folder, mainPackage string) {
	root = f
	for !root.hasFile("go.mod") {
		if root.parent == nil {
			return f, "."
		}
		mainPackage = path.Join(path.Base(root.path), mainPackage)
		root = root.parent
	}

	content, _ := r.read(root, "go.mod") // If go.mod is unreadable, no import matches and f is the root.
	module := modfile.ModulePath(normalize(content))
	for _, imported := range s.GoImports() {
		if root != f && isBelow(imported, module) && !isBelow(imported, path.Join(module, mainPackage)) {
			return root, mainPackage
		}
	}
	return f, "."
}

// isBelow reports whether a path is dir or lies in it.
func isBelow(name, dir string) bool {
	rest, ok := strings.CutPrefix(name, dir)
	return ok && (rest == "" || rest[0] == '/')
}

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

// withoutPackageLine returns the content of one of s.Files, without the line that declares a Java file's
// package. An IDE adds that line when it moves a file, so the line is no work of the student's.
func (s *Submission) withoutPackageLine(name string) []byte {
	source := s.Files[name]
	if s.Language != Java {
		return source
	}
	line := javaPackage.FindIndex(source[:min(len(source), maxHead)])
	if line == nil {
		return source
	}
	return slices.Concat(source[:line[0]], source[line[1]:])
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

// findJavaMain sets s.MainPackage to the folder that contains Main.java, if the current value is a
// different folder. This makes the Submission the same, whichever of the program's packages the
// search found first.
func (s *Submission) findJavaMain() {
	if s.Files[path.Join(s.MainPackage, Java.MainFile())] != nil {
		return
	}

	// A Main in a package cannot call classes without one, so it belongs to another program.
	for _, name := range Java.Starter().Names() {
		if content, ok := s.Files[name]; ok && JavaPackage(content) == "" {
			return
		}
	}

	for _, name := range s.Files.Names() {
		if path.Base(name) == Java.MainFile() && JavaPackage(s.Files[name]) != "" {
			s.MainPackage = path.Dir(name)
			return
		}
	}
}
