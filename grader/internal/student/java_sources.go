package student

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/student/submission"
)

// One error in any file that javac is given fails the build. So this file keeps backups and other
// programs, which may lie among a program's folders, away from it.

// JavaSources returns the files of a Java program that were passed to the compiler.
func (p *Program) JavaSources() []string {
	sources, _ := p.javaSources()
	return sources
}

// javaSources returns the files to compile, and the folders in which the compiler may look for more
// (its source path). A file that declares Main's package but lies in another folder may be an old
// version, so it is compiled only if other code needs it. The same goes for another program in a folder
// of this one.
func (p *Program) javaSources() (sources, folders []string) {
	folders = []string{"."}
	mainPackage := submission.JavaPackage(p.javaMain())

	for _, name := range p.reachableJavaFiles() {
		dir := path.Dir(name)
		switch {
		case dir == p.MainPackage || submission.JavaPackage(p.Files[name]) != mainPackage && !p.IsInInnerProgram(name):
			sources = append(sources, name)
		case !slices.Contains(folders, "./"+dir):
			folders = append(folders, "./"+dir)
		}
	}

	// The first folder with a class wins, so helpers must come before backup/helpers.
	slices.SortStableFunc(folders, func(a, b string) int { return strings.Count(a, "/") - strings.Count(b, "/") })
	return sources, folders
}

// javaQualifier matches a name before a dot, as in "import util.Bytes" or "util.Bytes.read()".
var javaQualifier = regexp.MustCompile(`(\w+)\s*\.`)

// reachableJavaFiles returns the files of Main's folder and package, and of the packages that they name,
// directly or through others. Java code cannot use a package without naming it. JUnit tests are left
// out, since they need libraries. The result is sorted.
func (p *Program) reachableJavaFiles() []string {
	mainPackage := submission.JavaPackage(p.javaMain())

	var reached []string
	unreached := map[string][]string{} // The key is the last element of the files' package.
	for name, content := range p.Files {
		switch declared := submission.JavaPackage(content); {
		case bytes.Contains(content, []byte("org.junit.")):
		case path.Dir(name) == p.MainPackage || declared == mainPackage:
			reached = append(reached, name)
		case !p.isStrayCopy(name, declared):
			last := declared[strings.LastIndex(declared, ".")+1:]
			unreached[last] = append(unreached[last], name)
		}
	}

	for i := 0; i < len(reached) && len(unreached) > 0; i++ {
		code := string(p.Language.WithoutComments(p.Files[reached[i]]))
		for _, match := range javaQualifier.FindAllStringSubmatch(code, -1) {
			reached = append(reached, unreached[match[1]]...)
			delete(unreached, match[1])
		}
	}
	slices.Sort(reached)
	return reached
}

// isStrayCopy reports whether another file of the same name and package lies in that package's own
// folder, as util/Bytes.java does for backup/util/Bytes.java.
func (p *Program) isStrayCopy(name, declared string) bool {
	proper := path.Join(strings.ReplaceAll(declared, ".", "/"), path.Base(name))
	content, exists := p.Files[proper]
	return exists && proper != name && submission.JavaPackage(content) == declared
}
