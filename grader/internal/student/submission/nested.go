package submission

import (
	"bytes"
	"path"
	"regexp"
)

// A folder inside a program can be one of its packages, or another program, such as a backup. Either way
// it is copied with the outer program, and tried on its own if it has one of the exercise's functions.
// The difference is that another program's files say nothing about the outer one.

// IsInInnerProgram reports whether one of s.Files lies in a folder with another copy of the starter's
// main file.
func (s *Submission) IsInInnerProgram(name string) bool {
	for dir := path.Dir(name); dir != "." && !isBelow(s.MainPackage, dir); dir = path.Dir(dir) {
		main := s.Files[path.Join(dir, s.Language.MainFile())]
		if bytes.Contains(main[:min(len(main), maxHead)], []byte(plumbingMark)) {
			return true
		}
	}
	return false
}

var (
	importLine = regexp.MustCompile(`(?m)^\s*(?:import|from)\b.*|\b(?:require\(|from )["']\..*`)
	importWord = regexp.MustCompile(`[\w-]+`)
)

// importsFolder reports whether the student has added an import of a folder to a file of the Python or
// JavaScript starter. Any other file may be a scratch file that never runs.
func (s *Submission) importsFolder() bool {
	if !languages[s.Language].loadsByName {
		return false
	}

	for name, given := range s.Language.Starter() {
		content := s.Files[name]
		if bytes.Equal(content, given) {
			continue
		}
		for _, line := range importLine.FindAll(content[:min(len(content), maxHead)], -1) {
			for _, word := range importWord.FindAll(line, -1) {
				if s.folder.folders[string(word)] != nil {
					return true
				}
			}
		}
	}
	return false
}
