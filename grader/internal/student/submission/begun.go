package submission

import (
	"bytes"
	"path"
	"regexp"
	"slices"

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

// hasBegun reports whether the function for op is begun in source code. Code that an
// instructor has added to the starter's stub does not count.
func (l Language) hasBegun(content []byte, op group.Op) bool {
	function, file := l.Function(op)
	if function == "" || !l.defines(content, function) || l.isGiven(file, content) {
		return false
	}
	return l.defines(stub.ReplaceAll(l.WithoutComments(content), []byte(";$1")), function)
}

// hasStub reports whether source code defines the function for op, but only as a stub.
func (l Language) hasStub(content []byte, op group.Op) bool {
	function, _ := l.Function(op)
	return l.defines(content, function) && !l.hasBegun(content, op)
}

// isBegun reports whether the program is begun. It must be called before addStarterFiles.
func (s *Submission) isBegun() bool {
	if s.Language == Other {
		return s.mayAnswerRequests()
	}

	runsStubs := s.runsStubs()
	if !runsStubs && !s.hasMain() {
		return true // A file of the starter has been rewritten, and the starter's main file will call it.
	}

	// The starter as it is imports nothing, so code in a folder below it is a program of its own.
	main := Files{s.Language.MainFile(): s.Files[s.mainFile()]}
	importsNothing := runsStubs && len(s.Language.importedNames(main)) == 0 && s.importedFolders() == nil

	for _, name := range s.Language.startersFirst(s.Files) {
		if s.IsInInnerProgram(name) || importsNothing && path.Dir(name) != s.MainPackage {
			continue
		}

		content := s.Files[name]
		hasBegun := func(op group.Op) bool { return s.Language.hasBegun(content, op) }
		if !runsStubs && handlesRequests(name, content) || slices.ContainsFunc(group.Ops, hasBegun) {
			return true
		}
	}
	return false
}

// mayAnswerRequests tells a program with a run script from a script for something else, such as starting
// a broker. A binary cannot be read, so it counts as a program.
func (s *Submission) mayAnswerRequests() bool {
	for name, content := range s.Files {
		callsFunction := mentionsFunction(content) && mentionsFunction(codeOf(name, content))
		if isBinary(content) || callsFunction || handlesRequests(name, content) {
			return true
		}
	}
	return false
}

// requestField matches the names of some fields of a request or an answer. A program for the exercise
// mentions one, and an editor's sample does not.
var requestField = regexp.MustCompile(`(?i)\b(?:op|memberId|userData)\b`)

// handlesRequests reports whether a file mentions a requestField outside of its comments. Removing those
// is slow, so it first looks at the whole text.
func handlesRequests(name string, content []byte) bool {
	return requestField.Match(content) && requestField.Match(codeOf(name, content))
}

// runsStubs reports whether the starter's main file calls both functions of the lesson, and finds
// their stubs. A missing file counts as the starter's, since addStarterFiles supplies it.
func (s *Submission) runsStubs() bool {
	if s.hasMain() && !s.UsesStarter() {
		return false
	}

	// Only an edited main file can lack a call, and removing its comments is slow.
	main, hasMain := s.Files[s.mainFile()]
	mayLackCall := hasMain && !s.RunsGradersMain()
	if mayLackCall {
		main = s.Language.WithoutComments(main)
	}
	for _, op := range lessonOps {
		function, file := s.Language.Function(op)
		if mayLackCall && !bytes.Contains(main, []byte(function)) {
			return false
		}

		content, exists := s.Files[path.Join(s.MainPackage, file)]
		isSupplied := !exists && s.getsStarterFiles()
		if !isSupplied && !s.Language.hasStub(content, op) {
			return false
		}
	}
	return true
}
