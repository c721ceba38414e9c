package submission

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
)

// This file tells a student's work from a starter that only lies around. Comparing the files with
// the starter's would not do, since a formatter may have changed them, or they may come from an older
// handout. So the question is whether the functions of the lesson are still stubs.

// lessonOps are the ops of the two functions that every student writes.
var lessonOps = []group.Op{group.Decode, group.Assign}

// stub matches a function whose only statement is the starter's error, in source code without
// comments. The match begins at the function's name. The capture group is what ends the function.
var stub = regexp.MustCompile(stubHeader + stubStatement + `(\}|\n\S|\z)`)

const (
	stubHeader    = `\w+\s*\([^()]*\)[^{:;]*[{:]\s*`
	stubStatement = `(?:raise|throw\s+new|return\s+[\w{}]+,)\s+[\w.]+\s*\(\s*` + stubMessage + `[\s,]*\)[\s;]*`
	stubMessage   = `["'\x60][\w. ]* not (?:written|implemented) yet[\w. ()]*["'\x60]`
)

// begins reports whether source code defines the function for op as more than a stub.
func (l Language) begins(content []byte, op group.Op) bool {
	function, _ := l.Function(op)
	if function == "" || !l.defines(content, function) {
		return false
	}
	return l.defines(stub.ReplaceAll(l.WithoutComments(content), []byte(";$1")), function)
}

// hasStub reports whether source code defines the function for op, but only as a stub.
func (l Language) hasStub(content []byte, op group.Op) bool {
	function, _ := l.Function(op)
	return l.defines(content, function) && !l.begins(content, op)
}

// isBegun reports whether the student has begun the decoder or the range assignor in this program.
func (s *Submission) isBegun() bool {
	if s.Language == Other {
		return true
	}
	if s.IsUntouched() {
		return false
	}

	// A starter folder further down is judged on its own.
	names := slices.DeleteFunc(s.Files.Names(), func(name string) bool {
		return path.Dir(name) != s.MainPackage && isInStarterFolder(name)
	})

	for _, name := range names {
		for _, op := range lessonOps {
			if s.Language.begins(s.Files[name], op) {
				return true
			}
		}
	}

	// A student may have renamed the functions, or written a main function that needs neither.
	return !s.runsStubs() && slices.ContainsFunc(names, s.handlesRequests)
}

// opField matches the name of the field that says what a request asks for.
var opField = regexp.MustCompile(`(?i)\bop\b`)

// handlesRequests reports whether a file mentions the opField. A program for the exercise has such a
// file, and an editor's sample does not.
func (s *Submission) handlesRequests(name string) bool { return opField.Match(s.Files[name]) }

// runsStubs reports whether the starter's main file calls both functions of the lesson, and finds
// their stubs. A missing file counts as the starter's, since addStarterFiles supplies it.
func (s *Submission) runsStubs() bool {
	if s.hasMain() && !s.UsesStarter() {
		return false
	}

	main, hasMain := s.Files[path.Join(s.MainPackage, s.Language.MainFile())]
	main = s.Language.WithoutComments(main)
	for _, op := range lessonOps {
		function, file := s.Language.Function(op)
		if hasMain && !bytes.Contains(main, []byte(function)) {
			return false
		}

		content, exists := s.Files[path.Join(s.MainPackage, file)]
		isSupplied := !exists && s.MainPackage == "."
		if !isSupplied && !s.Language.hasStub(content, op) {
			return false
		}
	}
	return true
}

// isUnusedStarter reports whether the program is a starter in which neither function is begun.
func (s *Submission) isUnusedStarter() bool {
	return !s.isBegun() && (s.folder.isStarter() || s.runsStubs())
}

// isInStarterFolder reports whether a file's relative path leads through a starter folder.
func isInStarterFolder(name string) bool {
	return slices.ContainsFunc(strings.Split(path.Dir(name), "/"), isStarterFolder)
}
