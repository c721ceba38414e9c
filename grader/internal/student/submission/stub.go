package submission

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

// A stub is a starter file, such as assign.py, in which the student has written no code. It earns no
// points, and that is fair only if the student has not written its function. But students also hand
// in assign_ann.py or assign.py.txt, or write both functions into decode.py. So a stub is not graded
// while another file of the upload defines its function. Once the student has written code in the
// starter's file, that code counts, and any other definition is only a draft.

// isStub reports whether the file that should have the function for op is a stub.
func (s *Submission) isStub(op group.Op) bool {
	_, file := s.Language.Function(op)
	return s.Language.isStub(op, s.Files[file])
}

func (l Language) isStub(op group.Op, source []byte) bool {
	_, file := l.Function(op)
	return bytes.Contains(source, l.placeholder(op)) &&
		codeChecksum(file, source) == codeChecksum(file, l.Starter()[file])
}

// placeholder returns the message of the starter's error in the function for op.
func (l Language) placeholder(op group.Op) []byte {
	function, file := l.Function(op)
	return []byte(function + " in " + file + " is not written yet")
}

// findReplaced sets s.Replaced.
func (r *reader) findReplaced(s *Submission) {
	stubs := slices.DeleteFunc(slices.Clone(group.Ops), func(op group.Op) bool { return !s.isStub(op) })
	if len(stubs) == 0 || !s.callsStubs() {
		return
	}

	s.Replaced = map[group.Op]error{}
	for _, op := range stubs {
		if _, stub := s.Language.Function(op); slices.Contains(s.LeftOut, stub) {
			s.Replaced[op] = notRegular(path.Join(s.Dir, stub))
		}
	}

	for _, f := range s.uploadedFolders() {
		for _, name := range f.fileNames() {
			if !mayBeSource(name, f.files[name].size) {
				continue
			}

			content, _ := r.read(f, name) // A file that cannot be read defines nothing.
			content = normalize(content)
			for _, op := range stubs {
				file := path.Join(f.path, name)
				if s.Replaced[op] == nil && s.Language.hasWritten(op, content) && !s.mainUses(file) {
					s.Replaced[op] = s.replacedBy(op, file)
				}
			}
		}
	}
}

func (s *Submission) replacedBy(op group.Op, file string) error {
	function, stub := s.Language.Function(op)
	return NoProgramf("%s defines %s, but the starter's unwritten %s would be graded instead. "+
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

// hasWritten reports whether source code defines the function for op, and is not a stub itself.
func (l Language) hasWritten(op group.Op, source []byte) bool {
	function, _ := l.Function(op)
	return !isBinary(source) && l.defines(source, function) && !l.isStub(op, source)
}

// callsStubs reports whether the main file is the starter's. The student may have added lines to it,
// even a function of the exercise, which it then does not call.
func (s *Submission) callsStubs() bool {
	main := s.Language.MainFile()
	for line := range bytes.Lines(s.Language.Starter()[main]) {
		if !bytes.Contains(s.Files[main], line) {
			return s.UsesStarter()
		}
	}
	return true
}

// mainUses reports whether the student has changed the starter's main file to use a file, or the
// folder that contains it. The stub is then only left over.
func (s *Submission) mainUses(file string) bool {
	first, _, _ := strings.Cut(strings.TrimPrefix(file, s.Dir+"/"), "/")
	stem := strings.TrimSuffix(first, path.Ext(first))
	name, err := regexp.Compile(`\b` + regexp.QuoteMeta(stem) + `\b`) // It fails if the name is not UTF-8.

	main := s.Language.MainFile()
	return err == nil && name.Match(s.Files[main]) && !name.Match(s.Language.Starter()[main])
}
