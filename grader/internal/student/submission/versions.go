package submission

import (
	"bytes"
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// A version is a file that seems to define one of the exercise's functions, and differs from the file
// in which the graded program, or any complete one, has it.
//
// Students hand in assign_final.py or assign.py.txt beside an older assign.py. But such a file may as
// well be a draft, a helper that the program calls, or notes that quote one line. So it changes no
// score, and reports only name it.

// A source is a file that mentions one of the exercise's functions, and so may be a version.
type source struct {
	path    string // path has the same form as Submission.Dir.
	content []byte
}

// maxSearched limits the bytes of all sources, since looking for definitions is slow. It is enough for
// about a hundred programs.
const maxSearched = 1 << 20

// findSources returns the sources among the files of the folders.
func (s *search) findSources(folders []*folder) []source {
	s.loaded, s.searched = 0, 0
	isSource := func(content []byte) bool { return !isBinary(content) && mentionsFunction(content) }

	var sources []source
	for _, f := range folders {
		for _, name := range f.fileNames() {
			if !mayBeSource(name) {
				continue
			}
			if content := s.readSource(f, name, isSource); content != nil {
				sources = append(sources, source{path: path.Join(f.path, name), content: content})
			}
		}
	}
	return sources
}

// readSource returns the text of a file in f. It returns nil if the file is too large, cannot be read or
// is not wanted, and once it has returned maxSearched bytes.
func (s *search) readSource(f *folder, name string, isWanted func(content []byte) bool) []byte {
	if !f.hasFile(name) || f.files[name].size > maxSource || s.searched > maxSearched {
		return nil
	}

	content, _ := s.read(f, name)
	content = toUTF8(normalize(content))
	if !isWanted(content) {
		return nil
	}
	s.searched += len(content)
	return content
}

// versions returns the paths of the versions of the function for op, by language. s is the graded program.
func (u *Upload) versions(s *Submission, op group.Op) map[Language][]string {
	// These few files may be huge, and the keys of a map would be copies of them.
	known := [][]byte{s.Files[s.gradedFile(op)]}
	for _, program := range u.Programs {
		if program.isComplete() {
			known = append(known, program.Files[program.gradedFile(op)])
		}
	}
	if _, file := s.Language.Function(op); s.UsesStarter() && s.Language.passesOn(s.Files[file], op) {
		for _, name := range s.loadedBy(file) {
			known = append(known, s.Files[name])
		}
	}
	for _, content := range s.Language.NewFolder() {
		known = append(known, content)
	}
	isUntried := map[string]bool{}
	for _, dir := range u.Untried {
		isUntried[dir] = true
	}

	versions := map[Language][]string{}
	for _, file := range u.sources {
		isSame := func(content []byte) bool { return bytes.Equal(content, file.content) }
		if slices.ContainsFunc(known, isSame) || isUntried[path.Dir(file.path)] {
			continue
		}
		if language, ok := s.begunLanguage(file.content, op); ok {
			versions[language] = append(versions[language], file.path)
		}
	}
	return versions
}

// passesOn reports whether a file seems to take the function for op from another: it has no such function, or
// calls another module's.
func (l Language) passesOn(content []byte, op group.Op) bool {
	function, _ := l.Function(op)
	return !l.defines(content, function) || bytes.Contains(content, []byte("."+function+"("))
}

// isComplete reports whether the program is complete. If not, it may be a single corrected file, and its
// trial does not show what that file is worth.
func (s *Submission) isComplete() bool {
	for _, op := range lessonOps {
		if _, file := s.Language.Function(op); s.isAdded(file) {
			return false
		}
	}
	return s.Err == nil // With an error, nothing has been added yet.
}

// MissingHalf returns the name of the starter's file for the decoder or the range assignor, if the student has
// handed in only the other one. handedIn is the path of that other file, in the form of Dir. Otherwise both
// results are "".
func (s *Submission) MissingHalf() (missing, handedIn string) {
	for _, op := range lessonOps {
		if _, file := s.Language.Function(op); s.isAdded(file) {
			missing = file
		} else if name := cmp.Or(s.gradedFile(op), file); s.Files[name] != nil {
			handedIn = path.Join(s.Dir, name)
		}
	}

	if missing == "" || handedIn == "" {
		return "", ""
	}
	return missing, handedIn
}

// mentionsFunction reports whether content has the name of one of the exercise's functions.
func mentionsFunction(content []byte) bool {
	for _, language := range languages {
		for _, f := range language.functions {
			if bytes.Contains(content, []byte(f.name)) {
				return true
			}
		}
	}
	return false
}

// begunLanguage returns a language in which the function for op is begun in content.
// It prefers the program's own language.
func (s *Submission) begunLanguage(content []byte, op group.Op) (l Language, ok bool) {
	for _, l := range []Language{s.Language, Go, Python, Java, JavaScript} {
		if l.hasBegun(content, op) {
			return l, true
		}
	}
	return Other, false
}

// gradedFile returns the name of the file in which the program has the function for op. That is the
// starter's file for that function or the main file, or else the only one that is compiled or imported.
// gradedFile returns "" if it cannot tell.
func (s *Submission) gradedFile(op group.Op) string {
	function, file := s.Language.Function(op)
	if function == "" {
		return ""
	}

	usual := []string{s.mainFile(), path.Join(s.MainPackage, file)}
	if s.origins[s.mainFile()] != fromStudent { // The starter's main file calls the other one.
		slices.Reverse(usual)
	}
	for _, name := range usual {
		if s.Language.defines(s.Files[name], function) {
			return name
		}
	}

	var others []string
	for name, content := range s.Files {
		if path.Dir(name) == s.MainPackage && s.Language.defines(content, function) {
			others = append(others, name)
		}
	}
	if len(others) == 1 && s.uses(others[0]) {
		return others[0]
	}
	return ""
}

// uses reports whether a file beside the main file seems to be a part of what runs.
func (s *Submission) uses(name string) bool {
	switch s.Language {
	case Go:
		// An empty assign.go breaks the build, so the work in "assign (1).go" does not run.
		original, exists := s.Files[OriginalName(name)]
		isBesideEmpty := exists && len(bytes.TrimSpace(Go.WithoutComments(original))) == 0
		return isCompiled(path.Base(name), s.Files[name]) && !isBesideEmpty
	case Java:
		return !s.UsesStarter() // The starter's Main.java calls only the starter's classes.
	}
	return slices.Contains(s.loadedBy(s.mainFile()), name)
}

// OtherVersions returns the files of the upload that seem to have another version of the function for one
// of the ops, and a note about them for the student. The note is safe to print, and is "" if there are no
// such files. It does not say that they were not graded, since s, the graded program, may call them.
func (u *Upload) OtherVersions(s *Submission, ops []group.Op) (files []string, note string) {
	var sentences []string
	for _, op := range ops {
		versions := u.versions(s, op)
		for l := range Other {
			if others := versions[l]; others != nil {
				files = append(files, others...)
				sentences = append(sentences, s.describeVersions(op, l, others))
			}
		}
	}

	if files == nil {
		return nil, ""
	}
	return files, strings.Join(sentences, " ") + " Check that your program uses the version that you want."
}

// describeVersions says that files have the function for op in a language, and where it belongs.
func (s *Submission) describeVersions(op group.Op, l Language, files []string) string {
	function, file := l.Function(op)
	found := fmt.Sprintf("There seems to be a version of %s in %s", function, ListFiles(files))
	if slices.ContainsFunc(files, isTypeScript) {
		found += ", but TypeScript is not graded"
	}
	if l != s.Language || !s.UsesStarter() {
		return found + "."
	}
	return found + "; the place for this function is " + s.pathOf(file) + "."
}

// ShownPath returns a path in a form of limited length that is safe to print.
func ShownPath(name string) string {
	const maxColumns = 200
	return text.Truncate(text.EscapeLine(name), maxColumns)
}

// ListFiles returns paths as a list of limited length that is safe to print.
func ListFiles(paths []string) string {
	const maxFiles = 12

	var names []string
	for _, file := range paths[:min(len(paths), maxFiles)] {
		names = append(names, ShownPath(file))
	}
	if more := len(paths) - len(names); more > 0 {
		names = append(names, fmt.Sprint(more, " more"))
	}
	return text.Enumerate(names)
}

// mayBeSource reports whether a file may be source code, even under a wrong name such as assign.go.txt
// or assign.bak.
func mayBeSource(name string) bool {
	name = strings.ToLower(name)
	isInName := func(part string) bool { return strings.Contains(name, part) }
	isText := path.Ext(name) == "" || path.Ext(name) == ".txt" || isInName("assign.") || isInName("decode.")
	return !IsJunk(name) && (isText || slices.ContainsFunc(workExtensions, isInName))
}
