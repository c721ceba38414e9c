package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// Examples is the result of checking the example scenarios that a student wrote.
type Examples struct {
	File string

	// Correct counts the examples that expect the correct answer.
	Correct int

	// Wrong has the other examples. The Message of each is the correct answer.
	Wrong []TestResult

	// Reason is a mistake that would produce the answer that the first wrong example expects. It may
	// be zero.
	Reason explain.Problem

	// Known counts the known mistakes, and Caught counts those that some example catches.
	Known  int
	Caught int

	// Missed is the title of a frequent mistake that no example catches, or "".
	Missed string

	// Question prompts the student to write an example that catches the Missed mistake.
	Question string
}

// WriteExamples writes what the examples achieve, and then one thing to do: to
// correct a wrong example, or to write the next one.
func WriteExamples(w io.Writer, e *Examples, style text.Style) error {
	s := newScreen(style)
	s.Line(fmt.Sprintf("Examples with the correct answer: %2d of %d", e.Correct, e.Correct+len(e.Wrong)))
	s.Line(fmt.Sprintf("Known mistakes that they catch:   %2d of %d\n", e.Caught, e.Known))

	switch {
	case len(e.Wrong) > 0:
		s.wrongExample(e)
	case e.Missed != "":
		s.Wrap("", "No example catches this mistake: "+text.Clause(e.Missed)+".")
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
		s.Wrap("", "A program gives your answer if it makes this mistake: "+text.Clause(e.Reason.Title)+".")
		s.Line("Read: " + e.Reason.Lesson)
	}

	s.Line("\nDo you see why? Correct the example, and run the same command again.")
}

// ExamplesInWords says whether the program passes the student's own examples, and if
// not, what is wrong with the first one. It returns "" if there are none.
func (r *Report) ExamplesInWords() string {
	n := len(r.Examples)
	if n == 0 {
		return ""
	}

	if i := slices.IndexFunc(r.Examples, func(c TestResult) bool { return c.Status != Passed }); i >= 0 {
		problem, _, _ := strings.Cut(r.Examples[i].Message, "\n")
		return fmt.Sprintf("line %d: %s", r.Examples[i].Place.Line, problem)
	}
	return fmt.Sprintf("%d of %d pass", n, n)
}
