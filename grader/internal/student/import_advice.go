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
)

// ImportAdvice returns advice if a runtime's message says that it cannot find a module, or else "". The
// module is a path, such as "./Helper.js", or a dotted name, such as "utils.helper". importer is the line
// of the import, if that is known.
func (p *Program) ImportAdvice(message string, importer text.Place) string {
	const typoEvery = 4 // A name is similar if at most one letter in so many differs.

	m := missingModule.FindStringSubmatch(message)
	if m == nil {
		return ""
	}
	module := m[1]
	wanted := path.Base(filepath.ToSlash(module))
	if why := p.WhyNotGraded(wanted); why != "" {
		return why
	}

	wanted = moduleExtension.ReplaceAllString(wanted, "")
	if p.Language == submission.Python {
		wanted = wanted[strings.LastIndexByte(wanted, '.')+1:]
	}
	isSame := func(name string) bool { return name == wanted }
	isSimilar := func(name string) bool {
		distance := levenshtein.ComputeDistance(strings.ToLower(wanted), strings.ToLower(name))
		return distance <= (len(name)+1)/typoEvery
	}

	if file := p.findModule(isSame); file != "" {
		return "You have a file " + text.EscapeLine(p.path(file)) + ". " + p.howToImport(file, importer)
	}
	if file := p.findModule(isSimilar); file != "" {
		return "You have a file " + text.EscapeLine(p.path(file)) + ". Check how the import spells it."
	}
	if strings.HasPrefix(module, ".") || filepath.IsAbs(module) {
		return "Your folder has no such file."
	}
	return "Check how the import spells it. " +
		"Only the standard library and your own files can be imported, even if more is installed."
}

// findModule returns the first of p.Files whose name, or that of one of its folders, is wanted. It ignores
// extensions, and returns "" if there is no such file.
func (p *Program) findModule(isWanted func(name string) bool) string {
	for _, file := range p.Files.Names() {
		if slices.ContainsFunc(strings.Split(strings.TrimSuffix(file, path.Ext(file)), "/"), isWanted) {
			return file
		}
	}
	return ""
}

// howToImport returns a sentence that says how an import names one of p.Files. Python looks for a module
// from the main file's folder, and JavaScript from that of the importing file.
func (p *Program) howToImport(file string, importer text.Place) string {
	if p.Language == submission.Python && pythonModule.MatchString(file) {
		return "Its name in an import is " + strings.ReplaceAll(strings.TrimSuffix(file, ".py"), "/", ".") + "."
	}

	relative, err := filepath.Rel(path.Dir(importer.File), file)
	if p.Language != submission.JavaScript || !importer.IsKnown() || err != nil {
		return "Check the path in the import."
	}
	if relative = filepath.ToSlash(relative); !strings.HasPrefix(relative, "../") {
		relative = "./" + relative
	}
	return "To import it, write " + text.Quote(relative) + "."
}
