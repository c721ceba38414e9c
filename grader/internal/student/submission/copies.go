package submission

import (
	"maps"
	"path"
	"regexp"
	"slices"
)

// What platforms, browsers and file managers add to a name that is taken.
const (
	numberSuffix = `[- ]\d+| ?\(\d+\)` // assign-1.go, "assign (2).go"
	wordSuffix   = ` copy| \(copy\)| - Copy`
	uuidSuffix   = `-[[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}`
)

var copyName = regexp.MustCompile(`^(.+?)(?:` + numberSuffix + `|` + wordSuffix + `|` + uuidSuffix + `)+(\.\w+)?$`)

// withoutSuffixes returns a name without what may be the suffixes of a copy.
func withoutSuffixes(name string) string { return copyName.ReplaceAllString(name, "$1$2") }

// OriginalName returns the name of the starter's file of which a file is a copy, such as assign.go
// for assign-1.go. It returns any other name as it is: the student may have chosen utf-8.js.
func OriginalName(name string) string {
	if original := withoutSuffixes(name); original != name && isInStarter(original) {
		return original
	}
	return name
}

// checkCopies returns an error if there are two versions of a file of a starter. Only the
// student knows which one counts. A single copy is an error if the program needs its old name.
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

	if s.Language == Go || s.Language == Other { // to them the names of files mean nothing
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

// neededFiles returns the names of the files that the program cannot do without: those of the
// starter, and those that its source names.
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
