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

// ignoreCopies moves each copy of a starter file from s.Files to s.Ignored, if the original is there
// too. A file with such a name stays if the program may need it.
func (s *Submission) ignoreCopies() {
	needed := s.neededFiles()
	for _, name := range s.Files.Names() {
		original := OriginalName(name)
		if _, exists := s.Files[original]; !exists || original == name || s.Language == Other {
			continue
		}

		// No Go file mentions another, so each may be needed unless it repeats a function.
		isInBoth := func(function string) bool {
			return Go.defines(s.Files[name], function) && Go.defines(s.Files[original], function)
		}
		if s.Language == Go {
			needed[name] = !isInBoth("main") && !slices.ContainsFunc(Go.functionsIn(original), isInBoth)
		}

		if !needed[name] {
			delete(s.Files, name)
			s.Ignored = append(s.Ignored, path.Join(s.Dir, name))
		}
	}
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

	needed := s.neededFiles()
	for _, original := range slices.Sorted(maps.Keys(byOriginal)) {
		if needed[original] {
			return misnamed(path.Join(s.Dir, byOriginal[original]), original)
		}
	}
	return nil
}

// neededFiles returns the names of the files that the program requires by name: the starter's files,
// and the files that its source code refers to, for example in an import.
func (s *Submission) neededFiles() map[string]bool {
	needed := map[string]bool{}
	if s.Language == Go || s.Language == Other { // The grader does not load their files by name.
		return needed
	}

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
