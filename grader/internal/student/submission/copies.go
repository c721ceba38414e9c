package submission

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
)

// dropIdenticalCopies keeps only one of several identical files where the compiler would read them all,
// and complain that everything is declared twice. Python and JavaScript need no such help, since they
// read only the files that the program imports.
func (s *Submission) dropIdenticalCopies() {
	if s.Language != Go && s.Language != Java {
		return
	}

	byContent := map[string][]string{}
	for _, name := range s.Files.Names() {
		// A Java program inside this one is not compiled, as long as its main file is there to mark it.
		isApart := s.Language == Java && s.IsInInnerProgram(name)
		if s.Language.hasExtension(name) && !isApart {
			content := string(s.Files[name])
			byContent[content] = append(byContent[content], name)
		}
	}

	for _, names := range byContent {
		if len(names) == 1 {
			continue
		}

		s.sortOriginalFirst(names)
		isKeptIn := map[string]bool{path.Dir(names[0]): true}
		for _, name := range names[1:] {
			// In Go, each folder is a package of its own, and two packages may need the same file.
			if dir := path.Dir(name); s.Language == Go && s.fitsFolder(name) && !isKeptIn[dir] {
				isKeptIn[dir] = true
			} else {
				delete(s.Files, name)
			}
		}
	}
}

// dropCopiesOfReplay removes the identical copies of the ReplayFile, which itself is not in s.Files.
func (r *reader) dropCopiesOfReplay(s *Submission) {
	name := s.Language.ReplayFile()
	if !s.folder.hasFile(name) {
		return
	}

	content, _ := r.read(s.folder, name) // A file that cannot be read has no copies.
	replay := toUTF8(normalize(content))

	// Only the starter's own replay code is sure not to be needed.
	if hasSameCode(name, replay, s.Language.NewFolder()[name]) {
		maps.DeleteFunc(s.Files, func(_ string, other []byte) bool { return bytes.Equal(other, replay) })
	}
}

// anyClass matches the beginning of the declaration of a Java class.
var anyClass = regexp.MustCompile(classKeyword)

// dropMovedReplay removes the ReplayFile from a Java package's folder; at the top, it is never read. The file
// stays if the program may need it: if it declares a second class, or if other code names its class.
func (s *Submission) dropMovedReplay() {
	name := path.Join(s.MainPackage, Java.ReplayFile())
	if s.Language != Java || s.Files[name] == nil {
		return
	}
	if hasSecondClass := len(anyClass.FindAll(codeOf(name, s.Files[name]), 2)) == 2; hasSecondClass {
		return
	}

	class := strings.TrimSuffix(Java.ReplayFile(), ".java")
	mention := regexp.MustCompile(`\b` + class + `\b`)
	for other, content := range s.Files {
		isReplay := path.Base(other) == Java.ReplayFile()
		if !isReplay && mention.Match(content) && mention.Match(codeOf(other, content)) {
			return
		}
	}
	delete(s.Files, name)
}

// sortOriginalFirst sorts the names of identical files by how likely each is to be the original.
func (s *Submission) sortOriginalFirst(names []string) {
	// Each sign outweighs all that follow it. If they do not decide, a copy has the longer name.
	const fittingName, fittingFolder, givenName = 4, 2, 1

	starter := s.Language.Starter()
	weight := map[string]int{}
	for _, name := range names {
		if s.fitsName(name) {
			weight[name] += fittingName
		}
		if s.fitsFolder(name) {
			weight[name] += fittingFolder
		}
		if starter[path.Base(name)] != nil {
			weight[name] += givenName
		}
	}
	slices.SortStableFunc(names, func(a, b string) int { return cmp.Or(weight[b]-weight[a], len(a)-len(b)) })
}

// fitsName reports whether a Go or Java file has a name that suits the compiler. For example, Go skips
// assign_arm.go on most machines, and Java looks for a class in the file of its name.
func (s *Submission) fitsName(name string) bool {
	if s.Language == Go {
		return isCompiled(path.Base(name), s.Files[name])
	}
	return classDeclaration(strings.TrimSuffix(path.Base(name), ".java")).Match(s.Files[name])
}

// fitsFolder reports whether a Go or Java file lies in a folder that suits the package that it declares.
func (s *Submission) fitsFolder(name string) bool {
	dir := path.Dir(name)
	if s.Language == Go {
		return isInPackageMain(s.Files[name]) == (dir == s.MainPackage)
	}

	packageDir := strings.ReplaceAll(JavaPackage(s.Files[name]), ".", "/")
	return dir == s.MainPackage || strings.HasSuffix("/"+dir, "/"+packageDir)
}

// identity returns a checksum that two programs share only if one is an identical copy of the other.
// Unlike Files.Fingerprint, it counts every byte, except in files that make no difference, and in other
// programs inside this one, which have their own turns.
func (s *Submission) identity() string {
	sum := sha256.New()
	fmt.Fprintf(sum, "%v %q %q %v\n", s.Language, s.MainPackage, s.Folders, s.Err)

	for _, name := range s.withoutOtherPrograms().Names() {
		if !s.makesNoDifference(name) {
			fmt.Fprintf(sum, "%q %d\n%s", name, len(s.Files[name]), s.Files[name])
		}
	}
	return string(sum.Sum(nil))
}

// optionalFiles has the starters' files that addStarterFiles does not supply, each with a pattern for the
// code to which that file makes a difference.
var optionalFiles = map[string]*regexp.Regexp{
	"strategies.go": regexp.MustCompile(`\b(?:strategies|AssignRoundRobin|AssignSticky|AssignCooperative)\b`),
	nodeSettings:    regexp.MustCompile(`\b(?:import|export|await)\b`), // These are the signs of an ES module.
}

// makesNoDifference reports whether a file is an unchanged one of the starter that the student's code does
// not need. The student's two files alone are thus the same program as the whole folder. A large
// program is not searched, so all its files make a difference.
func (s *Submission) makesNoDifference(name string) bool {
	affected, isOptional := optionalFiles[name]
	if !isOptional || !s.Files.isSmall() {
		return false
	}

	given := s.Language.NewFolder()
	for other, content := range s.Files {
		isEdited := !s.IsInInnerProgram(other) && !bytes.Equal(content, given[other])
		if isEdited && (other == name || affected.Match(s.Language.WithoutComments(content))) {
			return false
		}
	}
	return true
}

// These patterns match the suffixes that course platforms, browsers and file managers add to a file
// name that is already taken.
const (
	numberSuffix = `[- ]\d+| ?\(\d+\)` // Examples are assign-1.go and "assign (2).go".
	wordSuffix   = ` copy| \(copy\)| - Copy`
	uuidSuffix   = `-[[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}`
)

var copyName = regexp.MustCompile(`^(.+?)(?:` + numberSuffix + `|` + wordSuffix + `|` + uuidSuffix + `)+(\.\w+)?$`)

// withoutSuffixes returns a file name without any suffixes that mark a copy, such as "-1" or
// " copy".
func withoutSuffixes(name string) string { return copyName.ReplaceAllString(name, "$1$2") }

// OriginalName returns the name of the starter file that name is a copy of, such as assign.go for
// assign-1.go. It returns any other name unchanged, since a student may really have called a file
// utf-8.js.
func OriginalName(name string) string {
	if original := withoutSuffixes(name); original != name && isInStarter(original) {
		return original
	}
	return name
}

// NameAtHome is like OriginalName, for a file that a platform may have renamed. It also restores the name
// of a byproduct, since tempCodeRunnerFile-1.go would break a program that has passed at home.
func NameAtHome(name string) string {
	if original := withoutSuffixes(name); IsByproduct(original) {
		return original
	}
	return OriginalName(name)
}

// ignoreClashingCopies moves an edited copy of a starter file, such as "assign (1).go", from s.Files to
// s.Ignored, if it could not be compiled together with its original.
func (s *Submission) ignoreClashingCopies() {
	// Each original is read once, since it may be large and have a thousand copies.
	starter, defined := Go.Starter(), map[string][]string{}
	for name, content := range s.Files {
		if file := s.starterName(name); starter[file] != nil {
			isAbsent := func(function string) bool { return !Go.defines(content, function) }
			defined[name] = slices.DeleteFunc(append(Go.functionsIn(file), "main"), isAbsent)
		}
	}

	for _, name := range s.Files.Names() {
		file, original := s.starterName(name), withoutSuffixes(name)
		isCopy := OriginalName(file) != file
		if _, exists := s.Files[original]; exists && isCopy && s.clashes(name, defined[original]) {
			delete(s.Files, name)
			s.Ignored = append(s.Ignored, path.Join(s.Dir, name))
		}
	}
}

// clashes reports whether a file with the name of a copy would break the build. In Java, no class can
// have such a name. In Go the file may be a helper, unless it is empty or repeats one of the functions
// that its original defines.
func (s *Submission) clashes(name string, functions []string) bool {
	if s.Language != Go {
		return s.Language == Java
	}

	isRepeated := func(function string) bool { return Go.defines(s.Files[name], function) }
	isEmpty := len(bytes.TrimSpace(Go.WithoutComments(s.Files[name]))) == 0
	return isEmpty || slices.ContainsFunc(functions, isRepeated)
}

// checkCopies returns an error if a starter file is there only as several copies, such as assign-1.go
// and assign-2.go, because only the student knows which one counts. It also returns an error for a
// single copy, such as assign-1.py, if the program needs the file under its original name.
func (s *Submission) checkCopies() error {
	byOriginal := map[string]string{}
	for _, name := range s.Files.Names() {
		original := withoutSuffixes(name)
		if _, exists := s.Files[original]; exists {
			continue
		}
		if other, ok := byOriginal[original]; ok && isInStarter(original) {
			return NoProgramf("%s and %s look like two versions of one file. Keep only one, and call it %s",
				path.Join(s.Dir, other), name, original)
		}
		byOriginal[original] = name
	}

	// The grader does not load the files of Go and of a run script by name.
	if len(byOriginal) == 0 || s.Language == Go || s.Language == Other {
		return nil
	}
	needed := s.neededFiles()
	for _, original := range slices.Sorted(maps.Keys(byOriginal)) {
		if needed[original] {
			return misnamed(path.Join(s.Dir, byOriginal[original]), original)
		}
	}
	return nil
}

// neededFiles returns the names of the files that the program requires: the starter's files, and
// the files that its source code refers to, for example in an import.
func (s *Submission) neededFiles() map[string]bool {
	needed := map[string]bool{}
	for name := range s.Language.Starter() {
		needed[name] = true
	}

	outer := maps.Clone(s.Files)
	maps.DeleteFunc(outer, func(name string, _ []byte) bool { return s.IsInInnerProgram(name) })
	for name, head := range s.Language.heads(outer) {
		for _, file := range s.Language.requiredBy(name, head) {
			needed[file] = true
		}
	}
	return needed
}

var publicClass = regexp.MustCompile(`(?m)^public (?:\w+ )*(?:class|record|interface|enum) (\w+)`)

// requiredBy returns the files that must exist for the named one, given its headOf. Java requires a file for
// each public class. An import with a folder in it is left out, since Python's last name may be no file.
func (l Language) requiredBy(name string, head []byte) []string {
	extension := languages[l].extensions[0]

	var files []string
	if l == Java {
		for _, match := range publicClass.FindAllSubmatch(head, -1) {
			files = append(files, string(match[1])+extension)
		}
		return files
	}

	for _, module := range l.imports(head) {
		if path.Dir(module) == "." {
			files = append(files, resolve(name, module)+extension)
		}
	}
	return files
}

func misnamed(file, correctName string) error {
	return NoProgramf("%s is not read, because of its name. Call it %s", file, correctName)
}

func isInStarter(file string) bool {
	for language := range Other {
		if language.NewFolder()[file] != nil {
			return true
		}
	}
	return false
}
