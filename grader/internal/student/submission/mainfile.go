package submission

import (
	"bytes"
	"maps"
	"path"
	"regexp"
	"slices"
	"strconv"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// This file advises a student who has changed the starter's main file, for example by writing a test
// into it. The program then ends without a message, or the compiler complains about correct files.
// The way back is to move the file away, since addStarterFiles supplies a missing one. The advice has
// two conditions: the change may be the cause, and the student can do without the file. Both are judged
// from the source and the error messages alone, so in doubt there is no advice.

// A Failure is what is known about a program that does not build or start.
type Failure struct {
	// Messages is what the compiler or the runtime has printed, with any stack trace. It may be empty.
	Messages string

	// Place is the line of the first error, or the zero Place. Its file is one of Submission.Files.
	Place text.Place

	// HasRepair is set if RepairFor has recognised the error.
	HasRepair bool
}

// MainAdvice returns two lines that name a changed main file and the way back, or "". They are safe
// to print.
func (s *Submission) MainAdvice(f Failure) string {
	if !s.hasChangedMain() || !s.canSpareMain() || !s.mainMayCause(f) {
		return ""
	}
	return s.pathOf(s.Language.MainFile()) + " differs from the starter's, and may be the cause.\n" +
		"Move that file out of the folder. Muster then uses the starter's."
}

// hasChangedMain reports whether the program has a file in the place of the starter's main file that
// differs from it. An empty file counts.
func (s *Submission) hasChangedMain() bool {
	name := s.Language.MainFile()
	main, exists := s.Files[name]
	return s.Language != Other && exists && !s.Language.isUnchanged(name, main)
}

// canSpareMain reports whether the starter's main file could take the place of the student's, without
// leaving out any work.
func (s *Submission) canSpareMain() bool {
	rest := s.withoutMain()
	if rest.hasMain() || !slices.ContainsFunc(lessonOps, rest.isCallable) {
		return false
	}

	main := s.Files[s.Language.MainFile()]
	_, own := s.Language.splitMain(main)
	if own == nil {
		return true
	}
	if !s.UsesStarter() && s.readsRequests() {
		return false // The contract allows a main file of the student's own.
	}

	for _, op := range group.Ops {
		function, _ := s.Language.Function(op)
		if function != "" && s.Language.defines(main, function) && !rest.isWritten(op) {
			return false
		}
	}

	// The first step of the exercise takes about this many tokens. A stray line has fewer.
	const minWorkTokens = 20
	if s.Language.callsFunction(own) || countTokens(s.Language.MainFile(), own) < minWorkTokens {
		return true
	}

	// Longer code that is no test may be a function's draft. In Go and Java, it may also be a helper that
	// the student has added to the starter's file, and that the other files use.
	mayBeHelper := s.UsesStarter() && !languages[s.Language].loadsByName
	return rest.isWritten(group.Decode) && rest.isWritten(group.Assign) && !mayBeHelper
}

// withoutMain returns a copy of s with the files that the student would have left without the main file.
func (s *Submission) withoutMain() *Submission {
	rest := *s
	rest.Files = maps.Clone(s.Files)
	delete(rest.Files, s.Language.MainFile())
	for _, name := range s.Added {
		delete(rest.Files, name)
	}
	return &rest
}

// isCallable reports whether the function for op, or its stub, is where the starter's main file looks.
func (s *Submission) isCallable(op group.Op) bool {
	function, file := s.Language.Function(op)
	if s.Language == Go {
		return s.defines(function)
	}
	return s.Language.defines(s.Files[file], function) && JavaPackage(s.Files[file]) == ""
}

// isWritten reports whether the function for op is callable, and has lost its placeholder.
func (s *Submission) isWritten(op group.Op) bool {
	return s.isCallable(op) && !s.Placeholder(op).IsKnown()
}

// callsFunction reports whether code without comments calls a function of the exercise.
func (l Language) callsFunction(code []byte) bool {
	for _, f := range languages[l].functions {
		if bytes.Contains(code, []byte(f.name+"(")) {
			return true
		}
	}
	return false
}

// requestReading matches the usual ways to read standard input, and the field that says what a request
// asks for. Unlike requestField, it matches nothing that a test of the functions would print.
var requestReading = regexp.MustCompile(
	`(?i:stdin)|\bSystem\.in\b|\binput\(|\bfmt\.Scan|\breadFileSync\(0|\b[Oo]p\b`)

// readsRequests reports whether the main file, or a file that the student has added, seems to read
// requests. A backup of the starter's main file does not count.
func (s *Submission) readsRequests() bool {
	starter := s.Language.Starter()
	for name, content := range s.withoutOtherPrograms() {
		_, isStarters := starter[name]
		isAdded := !isStarters && !isSettings(path.Base(name)) && !bytes.Contains(content, []byte(plumbingMark))
		if (isAdded || name == s.Language.MainFile()) &&
			requestReading.Match(s.Language.WithoutComments(content)) {
			return true
		}
	}
	return false
}

var (
	// syntaxError matches what the compilers of the four languages say about a syntax error.
	syntaxError = regexp.MustCompile(`(?m)syntax error|(?:Syntax|Indentation|Tab)Error|` +
		`error: (?:.* expected$|illegal |unclosed |reached end of file|not a statement)`)

	// stopsProgram matches code that may end a program, or keep it waiting, without an error message.
	stopsProgram = regexp.MustCompile(`(?im)(?:exit|quit|sleep)\(|^\s*(?:while|for)\b`)
)

// mainMayCause reports whether the changes in the main file may be the cause of a failure.
func (s *Submission) mainMayCause(f Failure) bool {
	name := s.Language.MainFile()
	isInMain := f.Place.File == name
	if !s.readsRequests() || isInMain && syntaxError.MatchString(f.Messages) {
		return true
	}

	// If the error shows in another file, only a test call that leads there is to blame.
	named := s.OwnLinesOfMainIn(f.Messages)
	if f.HasRepair || f.Place.IsKnown() && !isInMain {
		return slices.ContainsFunc(named, s.hasCallAt)
	}

	kept, own := s.Language.splitMain(s.Files[name])
	if named != nil || !s.Language.isWholeMain(kept) {
		return true
	}

	// The starter's code is intact. If the compiler refuses a line of it, that line does not fit the
	// other files, as after a field is renamed there.
	return !isInMain && (s.Language.callsFunction(own) || stopsProgram.Match(own))
}

// isWholeMain reports whether code without comments is all of a starter's main file, as judged by lettersOf.
func (l Language) isWholeMain(code []byte) bool {
	letters := lettersOf(code)
	isSame := func(given []byte) bool { return bytes.Equal(letters, lettersOf(l.WithoutComments(given))) }
	return slices.ContainsFunc(l.givenVersions(l.MainFile()), isSame)
}

// OwnLinesOfMainIn returns the lines that the student has written in the main file, and that the messages
// of a compiler or a stack trace name. They are in the order of the messages.
func (s *Submission) OwnLinesOfMainIn(messages string) []text.Place {
	const maxNamed = 20 // A program can print any number of frames, and each takes time to check.

	name := s.Language.MainFile()
	position := regexp.MustCompile(`\b` + regexp.QuoteMeta(name) + `(?::|", line )(\d+)`)

	var places []text.Place
	for _, match := range position.FindAllStringSubmatch(messages, maxNamed) {
		number, _ := strconv.Atoi(match[1])
		place := text.Place{File: name, Line: number}
		if _, own := s.Language.splitMain([]byte(s.SourceLine(place))); own != nil {
			places = append(places, place)
		}
	}
	return places
}

// hasCallAt reports whether the line at a place calls a function of the exercise.
func (s *Submission) hasCallAt(place text.Place) bool {
	return s.Language.callsFunction([]byte(s.SourceLine(place)))
}
