package submission

import (
	"bytes"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

// A stub is a function of the starter in which the student has written no code. It earns no points,
// and that is fair only if the student has not written the function. But students also hand in
// assign_ann.py or assign.py.txt, or write both functions into decode.py. So a stub is not graded
// while another file of the upload defines its function. Once the student has written code in the
// starter's function, that code counts, and any other definition is only a draft.

// isStub reports whether the function for op is a stub, or is in a file that has been emptied.
func (s *Submission) isStub(op group.Op) bool {
	_, file := s.Language.Function(op)
	source, exists := s.Files[file]
	isEmptied := exists && languages[s.Language].loadsByName && codeChecksum(file, source) == codeChecksum(file, nil)
	return isEmptied || s.Language.findStub(op, source) != nil
}

// findStub returns the stub for op in source code, from its name to its placeholder, or nil.
func (l Language) findStub(op group.Op, source []byte) []byte {
	function, file := l.Function(op)
	upToPlaceholder := func(source []byte) []byte {
		end := bytes.Index(source, l.placeholder(op))
		if start := bytes.LastIndex(source[:max(0, end)], []byte(function+"(")); start >= 0 {
			return source[start:end]
		}
		return nil
	}

	found := upToPlaceholder(source)
	if found == nil || codeChecksum(file, found) != codeChecksum(file, upToPlaceholder(l.Starter()[file])) {
		return nil
	}
	return found
}

// placeholder returns the message of the starter's error in the function for op.
func (l Language) placeholder(op group.Op) []byte {
	function, file := l.Function(op)
	return []byte(function + " in " + file + " is not written yet")
}

// checkLinks returns an error if a file with a stub has been added in place of a link.
func (s *Submission) checkLinks() error {
	for _, name := range s.Added {
		if s.Language.functionsIn(name) != nil && slices.Contains(s.LeftOut, name) {
			return notRegular(path.Join(s.Dir, name))
		}
	}
	return nil
}

// findReplaced sets s.Replaced.
func (r *reader) findReplaced(s *Submission) {
	stubs := slices.DeleteFunc(slices.Clone(group.Ops), func(op group.Op) bool { return !s.isStub(op) })
	if len(stubs) == 0 {
		return
	}

	s.Replaced = map[group.Op]error{}
	for _, f := range s.uploadedFolders() {
		for _, name := range f.fileNames() {
			if !mayBeSource(name, f.files[name].size) {
				continue
			}

			content, _ := r.read(f, name) // A file that cannot be read defines nothing.
			content = normalize(content)
			for _, op := range stubs {
				if s.Replaced[op] == nil && s.Language.hasWritten(op, content) {
					s.Replaced[op] = s.replacedBy(op, path.Join(f.path, name))
				}
			}
		}
	}
}

func (s *Submission) replacedBy(op group.Op, file string) error {
	function, stub := s.Language.Function(op)
	if file == path.Join(s.Dir, stub) {
		return NoProgramf("%s defines %s twice. Delete the one that is not written yet", file, function)
	}
	return NoProgramf("%s defines %s, but the unwritten one in %s would be graded instead. "+
		"Put that code into %s, or delete it if it is only a draft", file, function, stub, path.Join(s.Dir, stub))
}

// mayBeSource reports whether a file may be source code, even under a wrong name such as assign.go.txt.
func mayBeSource(name string, size int64) bool {
	const maxSize = 256 << 10 // A larger file was not typed by hand.

	name = strings.ToLower(name)
	isInName := func(extension string) bool { return strings.Contains(name, extension) }
	isText := path.Ext(name) == "" || path.Ext(name) == ".txt"
	return size <= maxSize && !IsJunk(name) && (isText || slices.ContainsFunc(workExtensions, isInName))
}

// hasWritten reports whether source code defines the function for op, other than as a stub.
func (l Language) hasWritten(op group.Op, source []byte) bool {
	function, _ := l.Function(op)
	if stub := l.findStub(op, source); stub != nil {
		source = bytes.Replace(source, stub, []byte("stub("), 1)
	}
	return !isBinary(source) && l.defines(source, function)
}

// HasWork reports whether the upload has any code of the student's, even if it is not in the program.
func (s *Submission) HasWork() bool { return !s.IsUntouched() || len(s.Replaced) > 0 }
