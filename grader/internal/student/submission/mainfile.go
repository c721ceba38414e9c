package submission

import (
	"bytes"
	"path"
	"regexp"
	"slices"
	"strconv"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// This file advises a student who has changed the starter's main file, for example by writing a test
// into it. The program then ends without a message, or the compiler complains about correct files.
// The way back is to move the file away, since addStarterFiles supplies a missing one. The grader
// cannot know whether the file holds a test or work, so the advice is worded to be safe for both.

// A Failure is what is known about a program that does not build or start. The zero Failure means
// that nothing is known, as after a timeout.
type Failure struct {
	// Messages is what the compiler or the runtime has printed, with any stack trace. It may be empty.
	Messages string

	// File is the one of Submission.Files that has the first error, or "" if that is not known.
	File string

	// HasRepair is set if RepairFor has recognised the error.
	HasRepair bool
}

// MainAdvice returns lines that name a changed main file and the way back. They are safe to print.
// It returns "" for an unchanged file, and in three more cases:
//
//   - The language has no starter, or the program has no main file in its top folder.
//   - The student has handed in neither the decoder's file nor the assignor's.
//   - The file is an edited copy of the starter's, the failure has another known cause, and its
//     messages name none of the student's lines in that file.
//
// In any other case, superfluous advice is better than a guess.
func (s *Submission) MainAdvice(f Failure) string {
	main := s.Language.MainFile()
	hasMainAtTop := s.MainPackage == "." && s.isHandedIn(main)
	if s.Language == Other || !hasMainAtTop || s.Language.isUnchanged(main, s.Files[main]) {
		return ""
	}

	_, decoder := s.Language.Function(group.Decode)
	_, assignor := s.Language.Function(group.Assign)
	if !s.isHandedIn(decoder) && !s.isHandedIn(assignor) {
		return ""
	}

	// UsesStarter alone would also hold for a test below the starter's header comment.
	isEditedCopy := s.UsesStarter() && len(s.Files[main]) > len(s.Language.Starter()[main])/2
	hasOtherCause := f.HasRepair || f.File != "" && f.File != main
	if hasOtherCause && isEditedCopy && s.OwnLinesOfMainIn(f.Messages) == nil {
		return ""
	}

	return s.pathOf(main) + " differs from the starter's.\n" +
		"If you see no other cause, first copy any code that you need from it into\n" +
		decoder + " or " + assignor + ". Then move " + main + " out of the folder.\n" +
		"Muster then uses the starter's."
}

// isHandedIn reports whether the program has the named file, and it was not added from the starter.
func (s *Submission) isHandedIn(name string) bool {
	_, exists := s.Files[name]
	return exists && !slices.Contains(s.Added, name)
}

// CallsFunction reports whether code has the name of a function of the exercise, followed by a bracket.
func (l Language) CallsFunction(code []byte) bool {
	for _, f := range languages[l].functions {
		if bytes.Contains(code, []byte(f.name+"(")) {
			return true
		}
	}
	return false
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
		place := text.Place{File: path.Join(s.MainPackage, name), Line: number}
		if s.Language.withoutGivenLines(s.SourceLine(place)) != nil {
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
	return s.Language.CallsFunction(s.SourceLine(place))
}
