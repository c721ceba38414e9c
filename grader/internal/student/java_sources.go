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
// of this one. JUnit tests are left out, since they need libraries.
func (p *Program) javaSources() (sources, folders []string) {
	folders = []string{"."}
	packageOfMain := submission.JavaPackage(p.javaMain())
	isForeign := p.foreignPackages(packageOfMain)

	for _, name := range p.Files.Names() {
		dir, declared := path.Dir(name), submission.JavaPackage(p.Files[name])
		switch {
		case bytes.Contains(p.Files[name], []byte("org.junit.")):
		case dir == p.MainPackage:
			sources = append(sources, name)
		case isForeign[declared], p.isStrayCopy(name, declared):
		case declared != packageOfMain && !p.IsInInnerProgram(name):
			sources = append(sources, name)
		default:
			if root := packageRoot(dir, declared); !slices.Contains(folders, root) {
				folders = append(folders, root)
			}
		}
	}
	return sources, folders
}

// packageRoot returns the folder of the source path from which the compiler finds a package in dir. For
// the package util in src/util, that is "./src".
func packageRoot(dir, declared string) string {
	return strings.TrimSuffix("./"+dir, "/"+strings.ReplaceAll(declared, ".", "/"))
}

// foreignPackages returns the packages that belong to other programs. Such a package has a second
// version of a starter's file in Main's folder, and no code seems to name any of its classes.
func (p *Program) foreignPackages(packageOfMain string) map[string]bool {
	starter := p.Language.Starter()
	foreign := map[string]bool{}
	for name, content := range p.Files {
		base, declared := path.Base(name), submission.JavaPackage(content)
		isRepeated := starter[base] != nil && p.Files[path.Join(p.MainPackage, base)] != nil
		if isRepeated && path.Dir(name) != p.MainPackage && declared != packageOfMain {
			foreign[declared] = true
		}
	}
	if len(foreign) == 0 {
		return nil
	}

	isNamed := p.qualifiedNames()
	for name, content := range p.Files {
		declared, class := submission.JavaPackage(content), strings.TrimSuffix(path.Base(name), ".java")
		if qualifier := lastElement(declared) + "."; isNamed[qualifier+class] || isNamed[qualifier+"*"] {
			delete(foreign, declared)
		}
	}
	return foreign
}

// dottedName matches Java identifiers with dots between them, as in an import.
var dottedName = regexp.MustCompile(`[\pL\d_$]+(?:\s*\.\s*[\pL\d_$*]+)+`)

// qualifiedNames returns each name in the code together with the one before it. For example, "import
// edu.util.Bytes" gives "edu.util" and "util.Bytes".
func (p *Program) qualifiedNames() map[string]bool {
	names := map[string]bool{}
	for _, content := range p.Files {
		for _, dotted := range dottedName.FindAll(p.Language.WithoutComments(content), -1) {
			elements := strings.Fields(strings.ReplaceAll(string(dotted), ".", " "))
			for i := 1; i < len(elements); i++ {
				names[elements[i-1]+"."+elements[i]] = true
			}
		}
	}
	return names
}

// lastElement returns "app" for the package "edu.app".
func lastElement(name string) string { return name[strings.LastIndex(name, ".")+1:] }

// isStrayCopy reports whether another file of the same name and package lies in that package's own
// folder, as util/Bytes.java does for backup/util/Bytes.java.
func (p *Program) isStrayCopy(name, declared string) bool {
	proper := path.Join(strings.ReplaceAll(declared, ".", "/"), path.Base(name))
	content, exists := p.Files[proper]
	return exists && proper != name && submission.JavaPackage(content) == declared
}
