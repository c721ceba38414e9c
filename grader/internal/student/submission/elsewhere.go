package submission

import (
	"bytes"
	"fmt"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// findElsewhere sets s.elsewhere.
//
// Students hand in assign_ann.py or assign.py.txt, or write both functions into decode.py. The
// program then runs the starter's unwritten function. But such a file may as well be a draft, or notes
// that quote one line. So it changes no score, and reports only name it; see Unused.
func (r *reader) findElsewhere(s *Submission) {
	s.elsewhere = map[group.Op][]string{}
	for _, f := range s.uploadedFolders() {
		for _, name := range f.fileNames() {
			if !mayBeSource(name, f.files[name].size) {
				continue
			}

			file := path.Join(f.path, name)
			content, _ := r.read(f, name) // A file that cannot be read defines nothing.
			content = normalize(content)
			for op, wanted := range languages[s.Language].functions {
				isElsewhere := file != path.Join(s.Dir, s.MainPackage, wanted.file) && !isBinary(content)

				// If the student has moved the unwritten function here, this is the one that runs.
				stub := s.Language.placeholder(op)
				isMoved := f.path == s.Dir && bytes.Contains(s.Files[name], stub) &&
					!bytes.Contains(s.Files[wanted.file], stub)

				if isElsewhere && !isMoved && s.Language.defines(content, wanted.name) &&
					!s.Language.isGiven(wanted.file, content) {
					s.elsewhere[op] = append(s.elsewhere[op], file)
				}
			}
		}
	}
}

// Unused returns the other files of the upload that seem to define a function which the tests have
// found to be unwritten, and a note about them for the student. The note is safe to print, and is ""
// if there are no such files.
func (s *Submission) Unused(unwritten []group.Op) (files []string, note string) {
	const format = "%s in %s is not written, but there seems to be one in %s. That one was not graded. " +
		"If it is your work, move it to %[2]s. "

	for _, op := range unwritten {
		if others := s.elsewhere[op]; others != nil {
			function, file := s.Language.Function(op)
			files = append(files, others...)
			note += fmt.Sprintf(format, function, file, listFiles(others))
		}
	}
	return files, strings.TrimSpace(note)
}

// listFiles returns paths as a list of limited length that is safe to print.
func listFiles(paths []string) string {
	const maxColumns = 300
	return text.Truncate(text.EscapeLine(text.Enumerate(paths)), maxColumns)
}

// mayBeSource reports whether a file may be source code, even under a wrong name such as assign.go.txt.
func mayBeSource(name string, size int64) bool {
	name = strings.ToLower(name)
	isInName := func(extension string) bool { return strings.Contains(name, extension) }
	isText := path.Ext(name) == "" || path.Ext(name) == ".txt"
	return size <= maxSource && !IsJunk(name) && (isText || slices.ContainsFunc(workExtensions, isInName))
}

// HasWork reports whether the upload has any code of the student's, even if it is not in the program.
func (s *Submission) HasWork() bool { return !s.IsUntouched() || len(s.elsewhere) > 0 }
