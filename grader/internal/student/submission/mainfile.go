package submission

import (
	"bytes"
	"maps"
	"regexp"
	"slices"
	"strconv"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// This file advises a student who has changed the starter's main file, for example by writing a test
// into it. The program then ends without a message, or the compiler complains about correct files.
// The way back is to move the file away, since addStarterFiles supplies a missing one. The advice has
// two conditions: the change may be the cause, and the student can do without the file. Both are
// heuristics on the source and the error messages, since the program is not built or run again.

// A Failure is what is known about a program that does not build or start.
type Failure struct {
	// Messages is what the compiler or the runtime has printed, with any stack trace. It may be empty.
	Messages string

	// Place is the line of the first error, or the zero Place. Its file is one of Submission.Files.
	Place text.Place

	// HasRepair is set if RepairFor has recognised the error.
	HasRepair bool

	// Hangs is set if the program has neither read a request nor ended in time.
	Hangs bool
}

// MainAdvice returns lines that name a changed main file and the way back, or "". They are safe
// to print.
func (s *Submission) MainAdvice(f Failure) string {
	name := s.Language.MainFile()
	isChanged := s.Language != Other && !s.Language.isUnchanged(name, s.Files[name])
	if !isChanged || !s.canSpareMain() || !s.mainMayCause(f) {
		return ""
	}
	return s.pathOf(name) + " differs from the starter's, and may be the cause.\n" +
		"Move that file out of the folder, for example to your desktop.\n" +
		"Muster then uses the starter's."
}

// canSpareMain reports whether the starter's main file could take the place of the student's, and that
// one seems to hold no work that the program needs.
func (s *Submission) canSpareMain() bool {
	rest := s.withoutMain()
	if rest.hasMain() || !slices.ContainsFunc(lessonOps, rest.isCallable) {
		return false
	}

	name := s.Language.MainFile()
	_, own := s.Language.splitMain(s.Files[name])
	if own == nil {
		return true
	}
	if !s.UsesStarter() && s.readsRequests() {
		return false // The contract allows a main file of the student's own.
	}
	for op, f := range languages[s.Language].functions {
		if s.Language.defines(s.Files[name], f.name) && !rest.isWritten(op) {
			return false
		}
	}

	// Another function or a type may be a draft under another name. In the starter's file, it may also be
	// a helper that the other files use.
	hasDecoder, hasAssignor := rest.isWritten(group.Decode), rest.isWritten(group.Assign)
	if definesHelper(own) {
		return hasDecoder && hasAssignor && !s.UsesStarter()
	}

	// Loose statements that are no test may be a draft of what is not written yet, if they are long enough.
	// For somebody who has written nothing else, the first step of the exercise is long enough.
	const firstStepTokens = 20
	switch {
	case s.Language.callsFunction(own), hasDecoder && hasAssignor:
		return true
	case hasDecoder || hasAssignor:
		return s.Language.IsShort(Files{name: s.Files[name]})
	}
	return countTokens(name, own) < firstStepTokens
}

// These patterns match the beginning of a function that has a parameter, or of a type, in any of the four
// languages. functionHead captures the name, if there is one.
var (
	functionHead = regexp.MustCompile(`\b(?:def|func|function|static)\b[^=(;]*?(\w*)\s*\(\s*\w`)
	arrowHead    = regexp.MustCompile(`=\s*(?:\([^()]+\)|\w+)\s*=>`)
	typeHead     = regexp.MustCompile(
		`(?m)^\s*(?:(?:public|protected|private|static|final|abstract|sealed|export|default) )*` +
			`(?:class|record|type) \w`)
)

// definesHelper reports whether code without comments defines a type, or a function with a parameter
// other than main. Code that only tries out the student's functions seldom needs either.
func definesHelper(code []byte) bool {
	for _, match := range functionHead.FindAllSubmatch(code, -1) {
		if string(match[1]) != "main" {
			return true
		}
	}
	return arrowHead.Match(code) || typeHead.Match(code)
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
	return s.isCallable(op) && s.Language.isWrittenIn(s.Files, op)
}

// callsFunction reports whether code has the name of a function of the exercise, followed by a bracket.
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

// readsRequests reports whether the main file seems to read requests, or a file that the student has
// added seems to handle them. A backup of the starter's main file does not count.
func (s *Submission) readsRequests() bool {
	if requestReading.Match(s.Language.WithoutComments(s.Files[s.Language.MainFile()])) {
		return true
	}

	starter := s.Language.Starter()
	for name, content := range s.Files {
		isAdded := starter[name] == nil && !bytes.Contains(content, []byte(plumbingMark))
		if isAdded && handlesRequests(name, content) {
			return true
		}
	}
	return false
}

var (
	// syntaxError matches what the compilers of the four languages say about a syntax error.
	syntaxError = regexp.MustCompile(`(?m)syntax error|(?:Syntax|Indentation|Tab)Error|` +
		`error: (?:.* expected$|illegal |unclosed |reached end of file|not a statement)`)

	// stoppingCode matches code that may end a program, or keep it waiting, without an error message.
	stoppingCode = regexp.MustCompile(`(?im)(?:exit|quit|sleep)\(|^\s*(?:while\b|for\s*(?:\{|\(;;))`)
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
		return slices.ContainsFunc(named, s.HasCallAt)
	}

	kept, own := s.Language.splitMain(s.Files[name])
	if named != nil || !f.Hangs && !s.Language.isWholeMain(kept) {
		return true
	}

	// If the compiler refuses a line of the intact starter, that line does not fit the other files, as
	// after a field is renamed there. A failure without a line needs added code that could explain it.
	return !isInMain && (s.Language.callsFunction(own) || s.addsStoppingCode())
}

// addsStoppingCode reports whether the main file has more stoppingCode than the starter's.
func (s *Submission) addsStoppingCode() bool {
	name := s.Language.MainFile()
	count := func(files Files) int {
		return len(stoppingCode.FindAll(s.Language.WithoutComments(files[name]), -1))
	}
	return count(s.Files) > count(s.Language.Starter())
}

// isWholeMain reports whether code without comments is all of a starter's main file, as judged by lettersOf.
func (l Language) isWholeMain(code []byte) bool {
	letters := lettersOf(code)
	isSame := func(given []byte) bool { return bytes.Equal(letters, lettersOf(l.WithoutComments(given))) }
	return slices.ContainsFunc(l.givenVersions(l.MainFile()), isSame)
}

// OwnLinesOfMainIn returns the lines that the student has written in the main file, and that the messages
// of a compiler or a stack trace name. Of the frames of a stack trace, the innermost comes first.
func (s *Submission) OwnLinesOfMainIn(messages string) []text.Place {
	const maxNamed = 20 // A program can print any number of frames, and each takes time to check.

	name := s.Language.MainFile()
	position := regexp.MustCompile(`\b` + regexp.QuoteMeta(name) + `(?::|", line )(\d+)`)

	var places []text.Place
	for _, match := range position.FindAllStringSubmatch(messages, maxNamed) {
		number, _ := strconv.Atoi(match[1])
		place := text.Place{File: name, Line: number}
		if _, own := s.Language.splitMain(s.SourceLine(place)); own != nil {
			places = append(places, place)
		}
	}
	if s.Language == Python { // Python prints the innermost frame last.
		slices.Reverse(places)
	}
	return places
}

// HasCallAt reports whether the line at a place calls a function of the exercise.
func (s *Submission) HasCallAt(place text.Place) bool {
	return s.Language.callsFunction(s.SourceLine(place))
}
