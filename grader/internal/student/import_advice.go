package student

import (
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"

	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

var (
	moduleExtension = regexp.MustCompile(`(?i)\.(?:py|[cm]?js|json)$`)

	// pythonModule matches the path of a file that Python's import statement can name.
	pythonModule = regexp.MustCompile(`^(?:[\pL_][\pL\d_]*/)*[\pL_][\pL\d_]*\.py$`)

	// relativeImport matches the beginning of a line such as "from .helper import share", and captures the module.
	relativeImport = regexp.MustCompile(`\bfrom\s*\.+\s*([\pL\w.]*?)\s*\bimport\b`)
)

const checkThePath = "Check the path in the import."

// importAdvice returns advice if a runtime's message says that it cannot find a module, or else "". The
// module is a path, such as "./Helper.js", or a dotted name, such as "utils.helper". importer is the line
// of the import, if that is known.
func (p *Program) importAdvice(message string, importer text.Place) string {
	const typoEvery = 4 // A name is similar if at most one letter in so many differs.

	if strings.Contains(message, "attempted relative import") {
		return withoutDot(string(p.SourceLine(importer)))
	}

	m := missingModule.FindStringSubmatch(message)
	if m == nil {
		return ""
	}
	module := m[1]
	wanted := path.Base(filepath.ToSlash(module))
	if why := p.WhyNotGraded(wanted); why != "" {
		return why
	}

	within, elsewhere := p.filesFor(module)
	shown := func(file string) string { return text.EscapeLine(p.path(file)) }
	isImporter := func(file string) bool { return file == importer.File }
	switch meant := slices.DeleteFunc(p.filesMeantBy(module, within), isImporter); {
	case len(meant) == 1:
		return "You have a file " + shown(meant[0]) + ". " + p.howToImport(meant[0], importer)
	case len(meant) > 1:
		return "You have both " + shown(meant[0]) + " and " + shown(meant[1]) + ". " + checkThePath
	}

	parts := strings.Split(moduleExtension.ReplaceAllString(wanted, ""), ".")
	isSimilar := func(name string) bool {
		return slices.ContainsFunc(parts, func(part string) bool {
			distance := levenshtein.ComputeDistance(strings.ToLower(part), strings.ToLower(name))
			return distance <= (len(name)+1)/typoEvery
		})
	}
	for _, file := range slices.Concat(within, elsewhere) {
		names := strings.Split(strings.TrimSuffix(file, path.Ext(file)), "/")
		if len(parts) > 1 && len(names) > 1 && names[0] == parts[0] {
			names = names[1:] // The folder is spelt correctly, so its name says nothing about the file.
		}
		switch {
		case slices.Contains(names, parts[len(parts)-1]):
			return "You have a file " + shown(file) + ". " + checkThePath
		case slices.ContainsFunc(names, isSimilar):
			return "You have a file " + shown(file) + ". Check how the import spells it."
		}
	}

	if strings.HasPrefix(module, ".") || filepath.IsAbs(module) {
		return "Your folder has no such file."
	}
	return "Check how the import spells it. " +
		"Only the standard library and your own files can be imported, even if more is installed."
}

// withoutDot returns advice for a line with a relative import that Python has refused, or "" for any other line.
// The files beside the main file are in no package, so an import names them without a dot.
func withoutDot(line string) string {
	m := relativeImport.FindStringSubmatch(line)
	if m == nil {
		return ""
	}

	plain := "import"
	if module := m[1]; module != "" {
		plain = "from " + module + " import"
	}
	return "Drop the dot: write " + text.Quote(plain) + " in place of " + text.Quote(m[0]) + "."
}

// filesFor returns the names of those p.Files among which to look for a module. Python reports a dotted name
// only if it has found the first part, so the files within that part come apart from the others. If it is not
// the student's, there are none: "json.decode" does not mean decode.py.
func (p *Program) filesFor(module string) (within, elsewhere []string) {
	first, _, isDotted := strings.Cut(module, ".")
	if p.Language != submission.Python || !isDotted {
		return p.Files.Names(), nil
	}

	for _, file := range p.Files.Names() {
		if file == first+".py" || strings.HasPrefix(file, first+"/") {
			within = append(within, file)
		} else {
			elsewhere = append(elsewhere, file)
		}
	}
	if within == nil {
		return nil, nil
	}
	return within, elsewhere
}

// filesMeantBy returns those files that have the name of a module, in whatever folder. A path into a
// package, such as "lodash/assign", means a file only if that lies in such a folder.
func (p *Program) filesMeantBy(module string, files []string) []string {
	name := moduleExtension.ReplaceAllString(filepath.ToSlash(module), "")
	if p.Language == submission.Python {
		name = name[strings.LastIndexByte(name, '.')+1:]
	} else if strings.HasPrefix(module, ".") || filepath.IsAbs(module) {
		name = path.Base(name)
	}

	var meant []string
	for _, file := range files {
		if strings.HasSuffix("/"+strings.TrimSuffix(file, path.Ext(file)), "/"+name) {
			meant = append(meant, file)
		}
	}
	return meant
}

// howToImport returns a sentence that says how an import names one of p.Files. Python looks for a module
// from the main file's folder, and JavaScript from that of the importing file.
func (p *Program) howToImport(file string, importer text.Place) string {
	if p.Language == submission.Python && pythonModule.MatchString(file) {
		return "Its name in an import is " + strings.ReplaceAll(strings.TrimSuffix(file, ".py"), "/", ".") + "."
	}

	relative, err := filepath.Rel(path.Dir(importer.File), file)
	if p.Language != submission.JavaScript || !importer.IsKnown() || err != nil {
		return checkThePath
	}
	if relative = filepath.ToSlash(relative); !strings.HasPrefix(relative, "../") {
		relative = "./" + relative
	}
	return "To import it, write " + text.Quote(relative) + "."
}
