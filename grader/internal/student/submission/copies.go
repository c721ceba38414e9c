package submission

import (
	"maps"
	"path"
	"regexp"
	"slices"
)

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

// ignoreCopies moves each copy of a starter file from s.Files to s.Ignored, if it defines a function of
// the exercise that the original defines too. The program may need any other file with such a name.
func (s *Submission) ignoreCopies() {
	for _, name := range s.Files.Names() {
		original := OriginalName(name)
		isInBoth := func(function string) bool {
			return s.Language.defines(s.Files[name], function) && s.Language.defines(s.Files[original], function)
		}
		if original != name && slices.ContainsFunc(s.Language.functionsIn(original), isInBoth) {
			delete(s.Files, name)
			s.Ignored = append(s.Ignored, path.Join(s.Dir, name))
		}
	}
}

// checkCopies returns an error if two versions of a starter file remain, such as assign-1.go and
// assign-2.go, because only the student knows which one counts. It also returns an error if only
// the copy exists, such as assign-1.py, but the program needs the file under its original name.
func (s *Submission) checkCopies() error {
	byOriginal := map[string]string{}
	for _, name := range s.Files.Names() {
		original := withoutSuffixes(name)
		if other, ok := byOriginal[original]; ok && isInStarter(original) {
			return NoProgramf("%s and %s look like two versions of one file. Keep only one, and call it %s",
				path.Join(s.Dir, other), name, original)
		}
		byOriginal[original] = name
	}

	if s.Language == Go || s.Language == Other { // The grader does not load their files by name.
		return nil
	}
	needed := s.neededFiles()
	for _, original := range slices.Sorted(maps.Keys(byOriginal)) {
		if _, exists := s.Files[original]; !exists && needed[original] {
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

	language := languages[s.Language]
	mention := regexp.MustCompile(language.mention)
	for _, content := range s.Files {
		for _, match := range mention.FindAllSubmatch(content[:min(len(content), maxHead)], -1) {
			needed[string(match[1])+language.extensions[0]] = true
		}
	}
	return needed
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
