package submission

import (
	"bytes"
	"embed"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
	sources "muster/grader/languages"
)

// goStarter is a copy of the code in starter/, which cannot be embedded from here. The file names end
// in .txt, so that no tool mistakes the files for the grader's own code. The other starters are in
// package languages. systemfile.Is explains the form of the patterns.
//
//go:generate go test -tags slow -run TestGoStarter -update
//go:embed gostarter/[^.]*.txt
var goStarter embed.FS

// firstExample is the ExamplesFile of every starter.
//
//go:embed gostarter/examples.feature.txt
var firstExample []byte

// nodeSettings is the file that tells Node to load the JavaScript starter as CommonJS. Without the
// file, the module system would depend on the version of Node, and on the folders above the
// starter.
const nodeSettings = "package.json"

// isSettings reports whether a file holds a program's settings, such as go.mod, and not its code.
func isSettings(name string) bool {
	return slices.Contains([]string{"go.mod", nodeSettings, "package-lock.json", "jsconfig.json"}, name)
}

// Starter returns the source files that a student begins with. The result is empty for Other.
// Unlike NewFolder, it leaves out the ExamplesFile, the ReplayFile and package.json.
func (l Language) Starter() Files {
	files := l.NewFolder()
	delete(files, ExamplesFile)
	delete(files, nodeSettings)
	delete(files, l.ReplayFile())
	return files
}

// NewFolder returns all files of the starter.
func (l Language) NewFolder() Files {
	starters, dir := sources.Files, path.Join(strings.ToLower(l.String()), "starter")
	if l == Go {
		starters, dir = goStarter, "gostarter"
	}
	entries, _ := starters.ReadDir(dir) // There are no entries if the language has no starter.

	files := Files{ExamplesFile: normalize(firstExample)}
	for _, entry := range entries {
		if IsByproduct(entry.Name()) { // An instructor may have used Code Runner in a starter.
			continue
		}
		content, _ := starters.ReadFile(path.Join(dir, entry.Name())) // This cannot fail: the file was just listed.
		files[strings.TrimSuffix(entry.Name(), ".txt")] = normalize(content)
	}
	return files
}

// starterName returns the name by which the starter would know one of s.Files. The starter has no folders,
// but a student may have moved its files into the MainPackage. For example, org/example/Main.java is then
// the starter's Main.java. A file outside the MainPackage keeps its name.
func (s *Submission) starterName(name string) string {
	return strings.TrimPrefix(name, s.MainPackage+"/")
}

// HasOwnExamples reports whether the submission has an ExamplesFile that differs from the starter's.
func (s *Submission) HasOwnExamples() bool {
	return s.Examples != nil && !bytes.Equal(s.Examples, normalize(firstExample))
}

// HowToRefuse returns what the program has to do with invalid bytes, such as "raise ValueError; ...".
func (s *Submission) HowToRefuse() string {
	if !s.UsesStarter() {
		return `answer with an "error", and go on with the next request`
	}
	return languages[s.Language].refusal
}

// functionsIn returns the functions that the student is to write in a file.
func (l Language) functionsIn(file string) []string {
	var names []string
	for _, op := range group.Ops {
		if name, in := l.Function(op); in == file {
			names = append(names, name)
		}
	}
	return names
}

// isGiven reports whether content has the same code as the starter's file of this name.
func (l Language) isGiven(name string, content []byte) bool {
	given, ok := l.Starter()[name]
	return ok && hasSameCode(name, content, given)
}

// hasSameCode reports whether two versions of the named file have the same codeChecksum.
func hasSameCode(name string, a, b []byte) bool {
	return bytes.Equal(a, b) || codeChecksum(name, a) == codeChecksum(name, b)
}

// IsUntouched reports whether the program is an untouched starter, as judged by codeChecksum. A main file
// without the stamp may be of another version, so it counts only if it has more than a few lines of its own.
// Files in subfolders are ignored, since a starter imports nothing from subfolders.
func (s *Submission) IsUntouched() bool {
	if s.MainPackage != "." {
		return false
	}

	unchanged := 0
	for name, content := range s.Files {
		switch {
		case s.overridden[name] != nil:
			return false
		case s.IsPlumbing(name) && s.Language.IsShort(Files{name: content}), s.Language.isGiven(name, content):
			unchanged++
		case !isSettings(name) && path.Dir(name) == ".":
			return false
		}
	}
	return unchanged > 0
}

// placeholder returns the message of the starter's error in the function for op.
func (l Language) placeholder(op group.Op) []byte {
	function, file := l.Function(op)
	return []byte(function + " in " + file + " is not written yet")
}

// Placeholder returns the place of the starter's "not written yet" error in the function for op.
// The file's path is the one that the student knows, escaped for display. Placeholder returns the
// zero Place if the student has removed that error, or did not hand in the file.
func (s *Submission) Placeholder(op group.Op) text.Place {
	_, file := s.Language.Function(op)
	name := path.Join(s.MainPackage, file)
	content := s.Files[name]

	at := bytes.LastIndex(content, s.Language.placeholder(op))
	if at < 0 || s.isAdded(file) {
		return text.Place{}
	}
	return text.Place{File: s.pathOf(file), Line: 1 + bytes.Count(content[:at], []byte("\n"))}
}

// PlaceholderLeft is like Placeholder, but finds only an error that the student has left behind in
// an edited file. It returns the zero Place if the file's code is still the starter's.
func (s *Submission) PlaceholderLeft(op group.Op) text.Place {
	_, file := s.Language.Function(op)
	if s.Language.isGiven(file, s.withoutPackageLine(path.Join(s.MainPackage, file))) {
		return text.Place{}
	}
	return s.Placeholder(op)
}

// hasPlaceholder reports whether source code has the placeholder for op, outside of comments.
func (l Language) hasPlaceholder(content []byte, op group.Op) bool {
	return bytes.Contains(l.WithoutComments(content), l.placeholder(op))
}

// hasMain reports whether the program has an entry point, either the starter's or its own.
func (s *Submission) hasMain() bool {
	_, hasFile := s.Files[s.mainFile()]
	return hasFile || s.Language == Go && s.defines("main")
}

// getsStarterFiles reports whether the program's missing files come from the starter. They do not if it has a
// main function of its own. Nor do they if the student has moved the main file into a package, since the code
// of a missing file may then be in any other package.
func (s *Submission) getsStarterFiles() bool {
	hasStartersMain := s.UsesStarter() || s.IsAsWritten
	return s.Language != Other && (!s.hasMain() || hasStartersMain && s.MainPackage == ".")
}

// addStarterFiles adds the missing files of the starter that the program needs.
func (s *Submission) addStarterFiles() {
	if !s.getsStarterFiles() {
		return
	}
	s.addStarterFile(s.Language.MainFile())

	// A file that main.py or main.js imports by name must exist, even if the student has defined its
	// functions elsewhere.
	var imported []string
	if languages[s.Language].loadsByName {
		imported = s.Language.requiredBy(s.mainFile(), s.Language.headOf(s.Files[s.mainFile()]))
	}

	starter := s.Language.Starter()
	for _, file := range starter.Names() {
		if slices.Contains(imported, file) || s.lacks(file, starter[s.Language.MainFile()]) {
			s.addStarterFile(file)
		}
	}
	slices.Sort(s.Added)
}

// addStarterFile adds a file of the starter to the MainPackage, unless that has a file of this name.
func (s *Submission) addStarterFile(file string) {
	name := path.Join(s.MainPackage, file)
	if _, exists := s.Files[name]; !exists {
		s.Files[name] = s.gradersCopy(file)
		s.origins[name] = s.originOf(name)
		s.Added = append(s.Added, name)
	}
}

// gradersCopy returns a file of the starter as it has to be in the MainPackage. In Java, that is with
// the package of the student's files. The declaration shares the first line, so that no line moves.
func (s *Submission) gradersCopy(file string) []byte {
	content := s.Language.Starter()[file]
	if s.Language != Java {
		return content
	}

	// A stamped file may be damaged, so its own package counts only if there is no other file.
	declared := JavaPackage(s.Files[path.Join(s.MainPackage, file)])
	for _, other := range Java.Starter().Names() {
		if name := path.Join(s.MainPackage, other); s.Files[name] != nil && s.origins[name] != fromGrader {
			declared = JavaPackage(Java.headOf(s.Files[name]))
			break
		}
	}
	if declared == "" {
		return content
	}
	return slices.Concat([]byte("package "+declared+"; "), content)
}

// isAdded reports whether a file of the starter was missing from the MainPackage, and has been added.
func (s *Submission) isAdded(file string) bool {
	return slices.Contains(s.Added, path.Join(s.MainPackage, file))
}

// checkLinks returns an error if a file with an unwritten function has been added in place of a link.
func (s *Submission) checkLinks() error {
	for _, name := range s.Added {
		if s.Language.functionsIn(s.starterName(name)) != nil && slices.Contains(s.LeftOut, name) {
			return notRegular(path.Join(s.Dir, name))
		}
	}
	return nil
}

// lacks reports whether a missing starter file has to be added for the starter's main file to work.
// main is the content of that main file. The missing file is not needed if the student has defined
// any of its functions elsewhere, and the main file can find them there.
func (s *Submission) lacks(file string, main []byte) bool {
	functions := s.Language.functionsIn(file)
	isNeeded := functions == nil
	for _, name := range functions {
		if s.defines(name) && (s.Language != Java || s.hasClass(strings.TrimSuffix(file, ".java"))) {
			return false
		}
		isNeeded = isNeeded || bytes.Contains(main, []byte(name))
	}
	return isNeeded
}

// hasClass reports whether a file of a Java program declares a class.
func (s *Submission) hasClass(name string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Values(s.Files)), classDeclaration(name).Match)
}

// classKeyword is a pattern for what comes before the name of a Java class in its declaration.
const classKeyword = `\b(?:class|interface|record|enum)\s+`

// classDeclaration returns a pattern for the declaration of a Java class.
func classDeclaration(name string) *regexp.Regexp {
	name = regexp.QuoteMeta(strings.ToValidUTF8(name, "?"))
	return regexp.MustCompile(classKeyword + name + `\b`)
}

// defines reports whether a file in the program's top folder or MainPackage defines the named function.
func (s *Submission) defines(function string) bool {
	for name, content := range s.Files {
		isBuilt := s.Language != Go || isCompiled(name, content)
		if path.Dir(s.starterName(name)) == "." && isBuilt && s.Language.defines(content, function) {
			return true
		}
	}
	return false
}

// defines reports whether source code in this language defines a function, outside of comments.
func (l Language) defines(content []byte, function string) bool {
	if !bytes.Contains(content, []byte(function)) {
		return false
	}
	if l == Go {
		return hasGoFunction(content, function)
	}

	// Removing the comments is slow, so the whole text is searched first.
	definition := regexp.MustCompile("(?m)" + fmt.Sprintf(languages[l].definition, function))
	return definition.Match(content[:min(len(content), maxSource)]) && definition.Match(l.WithoutComments(content))
}

// WithoutComments returns the first maxSource bytes of source code, without its comments. In Python,
// text in triple quotes counts as a comment.
func (l Language) WithoutComments(source []byte) []byte {
	return codeOf(l.MainFile(), source[:min(len(source), maxSource)])
}

var readsInstanceID = regexp.MustCompile(`(?i)(\.|::|[{,] ?|[[(]["'])(group_?)?instance_?id`)

// ReadsInstanceID reports whether the code in some files reads a member's instance id.
func (l Language) ReadsInstanceID(files Files) bool {
	for _, source := range files {
		if readsInstanceID.Match(l.WithoutComments(source)) {
			return true
		}
	}
	return false
}

// WithEmptyComments is like WithoutComments, but keeps the line ends, so that each line keeps its number. It returns
// source code of more than maxSource bytes as it is.
func (l Language) WithEmptyComments(source []byte) []byte {
	if len(source) > maxSource {
		return source
	}
	return tokenIn(l.MainFile()).ReplaceAllFunc(source, func(token []byte) []byte {
		if len(l.WithoutComments(token)) > 0 {
			return token
		}
		return bytes.Repeat([]byte("\n"), bytes.Count(token, []byte("\n")))
	})
}
