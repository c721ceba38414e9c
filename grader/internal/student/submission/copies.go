package submission

import (
	"bytes"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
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

// ignoreCopies moves each copy of a starter file from s.Files to s.Ignored, if the original is there
// too, and the program cannot need the copy.
func (s *Submission) ignoreCopies() {
	for _, name := range s.Files.Names() {
		original := OriginalName(name)
		if _, exists := s.Files[original]; exists && original != name && !s.mayNeed(name, original) {
			delete(s.Files, name)
			s.Ignored = append(s.Ignored, path.Join(s.Dir, name))
		}
	}
}

// mayNeed reports whether a file with the name of a copy may be a part of the program.
func (s *Submission) mayNeed(name, original string) bool {
	switch s.Language {
	case Python, JavaScript: // Some file would have to name it.
		stem := []byte(strings.TrimSuffix(name, path.Ext(name)))
		namesIt := func(source []byte) bool { return bytes.Contains(source, stem) }
		return slices.ContainsFunc(slices.Collect(maps.Values(s.Files)), namesIt)

	case Go: // All files are compiled together, so it would have code that the original lacks.
		isInBoth := func(function string) bool {
			return Go.defines(s.Files[name], function) && Go.defines(s.Files[original], function)
		}
		hasCode := len(bytes.TrimSpace(Go.WithoutComments(s.Files[name]))) > 0
		return hasCode && !slices.ContainsFunc(append(Go.functionsIn(original), "main"), isInBoth)

	case Java: // A file is named after its class, and no class can have such a name.
		return false
	}
	return true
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

	if s.Language == Go || s.Language == Other { // The grader does not load their files by name.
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
