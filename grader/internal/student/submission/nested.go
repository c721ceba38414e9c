package submission

import (
	"bytes"
	"path"
	"regexp"
)

// A folder inside a program can be one of its packages, or another program, such as a backup. Either way
// it is copied with the outer program. The difference is that a package is not tried on its own.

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

// packages returns the imported folders that need no turn of their own, since the program answers requests
// with their code. That is not so if a stub is still there, which may win over an import. Nor is it if the
// main file is only a script that tries out the functions.
func (s *Submission) packages() []*folder {
	imported := s.importedFolders()
	if imported == nil || s.runsStubs() || !requestField.Match(s.Files[s.Language.MainFile()]) {
		return nil
	}
	return imported
}

var (
	importLine = regexp.MustCompile(`(?m)^\s*(?:import|from)\b.*|\b(?:require\(|from )["']\..*`)
	importWord = regexp.MustCompile(`[\w-]+`)
)

// importedFolders returns the folders in a Python or JavaScript program that its own code imports, and
// that have no main file. Such a folder may have an assign.py, and is still no second program.
func (s *Submission) importedFolders() []*folder {
	if !languages[s.Language].loadsByName || len(s.folder.folders) == 0 {
		return nil
	}

	isImported := map[string]bool{}
	for name, given := range s.Language.Starter() { // Any other file may be a scratch file that never runs.
		content := s.Files[name]
		if bytes.Equal(content, given) {
			continue
		}
		for _, line := range importLine.FindAll(content[:min(len(content), maxHead)], -1) {
			for _, word := range importWord.FindAll(line, -1) {
				isImported[string(word)] = true
			}
		}
	}

	var imported []*folder
	for queue := s.folder.ownFolders(); len(queue) > 0; queue = queue[1:] {
		if f := queue[0]; isImported[path.Base(f.path)] && !f.hasFile(s.Language.MainFile()) {
			imported = append(imported, f)
			queue = append(queue, f.ownFolders()...)
		}
	}
	return imported
}
