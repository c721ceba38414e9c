package submission

import (
	"iter"
	"path"
	"regexp"
	"slices"
	"strings"
)

// A folder inside a program can be one of its packages, or another program, such as a backup. Either way
// it is copied with the outer program. The difference is that a package is not tried on its own.

// IsInInnerProgram reports whether one of s.Files lies in a folder with another copy of the starter's
// main file.
func (s *Submission) IsInInnerProgram(name string) bool { return s.innerProgramOf(name) != "" }

// innerProgramOf returns the innermost such folder around a file, or "".
func (s *Submission) innerProgramOf(name string) string {
	for dir := path.Dir(name); dir != "." && !isBelow(s.MainPackage, dir); dir = path.Dir(dir) {
		main := path.Join(dir, s.Language.MainFile())
		if s.Files[main] != nil && s.origins[main] != fromStudent {
			return dir
		}
	}
	return ""
}

// withoutOtherPrograms returns s.Files without the inner programs that the outer one does not import.
func (s *Submission) withoutOtherPrograms() Files {
	files := Files{}
	for name, content := range s.Files {
		if !s.IsInInnerProgram(name) {
			files[name] = content
		}
	}
	if len(files) == len(s.Files) {
		return files
	}

	isImported := s.Language.importedNames(files)
	for name, content := range s.Files {
		if isImported.hasPath(s.innerProgramOf(name)) {
			files[name] = content
		}
	}
	return files
}

// packages returns the imported folders that need no turn of their own, since the program answers requests
// with their code. That is not so if a stub is still there, which may win over an import. Nor is it if the
// main file is only a script that tries out the functions.
func (s *Submission) packages() []*folder {
	imported, main := s.importedFolders(), s.Language.MainFile()
	if imported == nil || s.runsStubs() || !handlesRequests(main, s.Files[main]) {
		return nil
	}
	return imported
}

var importWord = regexp.MustCompile(`[\w-]+`)

// A nameSet has the words of a program's imports.
type nameSet map[string]bool

// hasPath reports whether each element of a folder's path is in the set.
func (names nameSet) hasPath(dir string) bool {
	return !slices.ContainsFunc(strings.Split(dir, "/"), func(name string) bool { return !names[name] })
}

// headOf returns the beginning of some source code, without its comments.
func (l Language) headOf(source []byte) []byte {
	return l.WithoutComments(source[:min(len(source), maxHead)])
}

// heads returns the headOf each file, in the order of startersFirst. It ends after maxSource bytes in all,
// so that a library in many files takes no longer than in one.
func (l Language) heads(files Files) iter.Seq2[string, []byte] {
	return func(yield func(string, []byte) bool) {
		size := 0
		for _, name := range l.startersFirst(files) {
			size += min(len(files[name]), maxHead)
			if size > maxSource || !yield(name, l.headOf(files[name])) {
				return
			}
		}
	}
}

// startersFirst returns the names of some files. Those that are named like the starter's come first, since
// they are the most likely to hold the student's work, and then the others from the smallest on.
func (l Language) startersFirst(files Files) []string {
	starter := l.Starter()
	rank := func(name string) int {
		if starter[path.Base(name)] != nil {
			return -1
		}
		return len(files[name])
	}

	names := files.Names()
	slices.SortStableFunc(names, func(a, b string) int { return rank(a) - rank(b) })
	return names
}

// importedNames returns the words in the imports of some files, except in those that the starter's files
// of the same names have too.
func (l Language) importedNames(files Files) nameSet {
	if l == Other {
		return nil
	}

	starter, names := l.Starter(), nameSet{}
	for name, head := range l.heads(files) {
		given := l.imports(l.headOf(starter[name]))
		for _, module := range l.imports(head) {
			if slices.Contains(given, module) {
				continue
			}
			for _, word := range importWord.FindAllString(module, -1) {
				names[word] = true
			}
		}
	}
	return names
}

// importedFolders returns the folders in a Python or JavaScript program that its own code imports, and
// that have no main file. Such a folder may have an assign.py, and is still no second program.
func (s *Submission) importedFolders() []*folder {
	if !languages[s.Language].loadsByName || len(s.folder.folders) == 0 {
		return nil
	}

	loaded := Files{}
	for name := range s.Language.Starter() { // Any other file may be a scratch file that never runs.
		loaded[name] = s.Files[name]
	}
	isImported := s.Language.importedNames(loaded)

	var imported []*folder
	for queue := s.folder.ownFolders(); len(queue) > 0; queue = queue[1:] {
		if f := queue[0]; isImported[path.Base(f.path)] && !f.hasFile(s.Language.MainFile()) {
			imported = append(imported, f)
			queue = append(queue, f.ownFolders()...)
		}
	}
	return imported
}
