package report

import (
	"fmt"
	"io"
	"slices"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// Examples is the result of checking the example scenarios that a student wrote.
type Examples struct {
	File string

	// Correct counts the examples that expect the correct answer.
	Correct int

	// Wrong holds the examples that expect a wrong answer. The Message of each is the correct answer.
	Wrong []TestResult

	// Reason is a known mistake that would explain the first wrong example: a program with this
	// mistake gives the answer that the example expects. It is zero if no mistake fits.
	Reason explain.Problem

	// Known counts the known mistakes, and Caught counts those that some example catches.
	Known  int
	Caught int

	// Missed is the title of a frequent mistake that no example catches, or "".
	Missed string

	// Question prompts the student to write an example that catches the Missed mistake.
	Question string
}

// WriteExamples writes how many of the student's examples are correct and how many known mistakes
// they catch. It then suggests one next step, such as correcting an example or adding one.
func WriteExamples(w io.Writer, e *Examples, style text.Style) error {
	s := newScreen(style)
	s.Line(fmt.Sprintf("Examples with the correct answer: %2d of %d", e.Correct, e.Correct+len(e.Wrong)))
	s.Line(fmt.Sprintf("Known mistakes that they catch:   %2d of %d\n", e.Caught, e.Known))

	switch {
	case len(e.Wrong) > 0:
		s.wrongExample(e)
	case e.Missed != "":
		s.Wrap("", "No example catches this mistake: "+text.AsSentence(e.Missed))
		s.Wrap("", s.Bold(e.Question))
		s.Line("")
		s.Wrap("", "Add an example to "+e.File+" that answers this question. Then run the same command again.")
	default:
		s.Wrap("", "That is enough. Now write your program: each time you grade it, it is asked your examples, too.")
	}
	return s.Print(w)
}

func (s screen) wrongExample(e *Examples) {
	first := e.Wrong[0]
	s.Wrap("", s.Bold(fmt.Sprintf("%v: %s", first.Place, first.Name)))
	s.Line("This example expects a wrong answer. The correct one is:")
	s.Indent("    ", first.Message)

	if e.Reason.ID != "" {
		s.Wrap("", "A program gives your answer if it makes this mistake: "+text.AsSentence(e.Reason.Title))
		s.Line("Read: " + e.Reason.Lesson)
	}

	s.Line("\nDo you see why? Correct the example, and run the same command again.")
}

// ExamplesInWords says that the program passes all of the student's own examples, or else describes
// the first example that fails. It returns "" if there are no examples.
func (r *Report) ExamplesInWords() string {
	n := len(r.Examples)
	if n == 0 {
		return ""
	}

	if i := slices.IndexFunc(r.Examples, func(c TestResult) bool { return c.Status != Passed }); i >= 0 {
		problem := text.FirstLine(r.Examples[i].Message)
		return fmt.Sprintf("line %d: %s", r.Examples[i].Place.Line, problem)
	}
	return fmt.Sprintf("%d of %d pass", n, n)
}
