package submission

import (
	"path"
	"regexp"
	"slices"
	"strings"
)

// imports returns the modules that some code imports, as paths with slashes and as far as possible without
// an extension. A path that begins with a dot is relative to the code's own folder. The code may have
// spaces between any two tokens. A comment is read like code.
func (l Language) imports(code []byte) []string {
	switch l {
	case Go:
		return GoImportsOf(code)
	case Python:
		return pythonImports(string(code))
	case JavaScript:
		return javaScriptImports(string(code))
	case Java:
		return javaImports(string(code))
	}
	return nil
}

// LoadsFile reports whether a line runs another file by importing it, as only Python and JavaScript do.
func (l Language) LoadsFile(line []byte) bool {
	return languages[l].loadsByName && l.imports(line) != nil
}

var (
	pythonImport = regexp.MustCompile(`(?m)(?:^|;)[ \t]*(?:lazy[ \t]+)?(?:from\b([\pL\w.\s\\]+?))?` +
		`\bimport\b[ (]*([^)\n;]*)`)
	javaScriptImport = regexp.MustCompile(`\b(?:(?:require|import)\s*\(|import|from)\s*["'](\.[^"'\n]*)|` +
		`\b(?:require|import)\s*\(`)
	qualifiedClass = regexp.MustCompile(`(?:\w+\.)+[A-Z*]\w*`)

	dottedToPath = strings.NewReplacer(".", "/", " ", "", "\t", "", "\r", "", "\n", "", `\`, "")
)

// pythonImports returns lib, lib/a and lib/b for "from lib import a, b as c", since any of them may be a file.
func pythonImports(code string) []string {
	const maxImport = 1 << 10 // No real import has more bytes, and joining its names takes quadratic time.

	var modules []string
	for _, match := range pythonImport.FindAllStringSubmatch(code, -1) {
		if len(match[0]) > maxImport {
			continue
		}

		// The first dot of a relative import is the file's own folder, and each further dot goes up.
		from := dottedToPath.Replace(match[1])
		name := strings.TrimLeft(from, "/")
		if dots := len(from) - len(name); dots > 0 {
			from = strings.TrimSuffix("./"+strings.Repeat("../", dots-1)+name, "/")
		}
		if from != "" {
			modules = append(modules, from)
			from += "/"
		}

		for name := range strings.SplitSeq(match[2], ",") {
			name, _, _ = strings.Cut(name, " as ")
			if name = dottedToPath.Replace(name); name != "" {
				modules = append(modules, from+name)
			}
		}
	}
	return modules
}

// javaScriptImports returns each relative path, and "" for any other call of require or import. That call
// names a package, or computes its path.
func javaScriptImports(code string) []string {
	var modules []string
	for _, match := range javaScriptImport.FindAllStringSubmatch(code, -1) {
		modules = append(modules, strings.TrimSuffix(match[1], ".js"))
	}
	return modules
}

// javaImports returns each qualified name of a class, since Java can use one without an import.
func javaImports(code string) []string {
	var classes []string
	for _, name := range qualifiedClass.FindAllString(code, -1) {
		classes = append(classes, dottedToPath.Replace(name))
	}
	return classes
}

// resolve returns the path, in the program's folder, of a module that the named file imports.
func resolve(file, module string) string {
	if strings.HasPrefix(module, ".") {
		return path.Join(path.Dir(file), module)
	}
	return module
}

// importedFiles returns those of s.Files that some code in a file of Python or JavaScript imports.
func (s *Submission) importedFiles(file string, code []byte) []string {
	// The endings are in the order in which the runtime tries them.
	endings := []string{"/__init__.py", ".py"}
	if s.Language == JavaScript {
		endings = []string{"", ".js", "/index.js"}
	}

	var files []string
	for _, module := range s.Language.imports(code) {
		module = resolve(file, module)
		exists := func(ending string) bool { return s.Files[module+ending] != nil }
		if i := slices.IndexFunc(endings, exists); i >= 0 {
			files = append(files, module+endings[i])
		}
	}
	return files
}

// maxLoaded is how many files are followed through their imports. No real program has more.
const maxLoaded = 32

// loadedBy returns a file of Python or JavaScript, and those of s.Files that it may import, directly or not. It
// returns nil for another language.
func (s *Submission) loadedBy(file string) []string {
	if !languages[s.Language].loadsByName {
		return nil
	}

	loaded := []string{file}
	for i := 0; i < len(loaded); i++ {
		for _, imported := range s.importedFiles(loaded[i], s.Language.headOf(s.Files[loaded[i]])) {
			if len(loaded) < maxLoaded && !slices.Contains(loaded, imported) {
				loaded = append(loaded, imported)
			}
		}
	}
	return loaded
}
