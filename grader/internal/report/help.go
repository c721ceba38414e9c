package report

import (
	"cmp"
	"errors"
	"fmt"
	"io"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// WriteHint writes the failing case of the first problem, and the steps to its expected answer.
func WriteHint(w io.Writer, r *Report, style Style) error {
	// A failed test has a Case only if the user has selected some of the tests.
	if failures := r.Failures(); len(failures) > 0 && failures[0].Case != nil {
		return writeHintFor(w, failures[0], r.Folder, style)
	}
	if len(r.Problems) == 0 || r.Problems[0].Worked == nil {
		return writeWithout(w, "There is no failing case to work out.", r, style)
	}
	p := r.Problems[0]

	s := newScreen(style.Style)
	s.Wrap("", s.Bold(r.nextForStudentAtWork()))
	if v := r.caseOf(p.Case); v != nil {
		s.Wrap("  ", cmp.Or(p.What, p.Hint))
		s.Gap()
		s.picture(v, inFull)
		s.input(v)
	}
	s.Gap()
	s.worked(p)

	if p.Case != nil && r.Traceable && !style.HasKeys {
		s.Gap()
		s.Line("To see your own steps:")
		s.Indent("  ", style.Command("trace"))
	}
	return s.Print(w)
}

// WriteTrace writes the terminal report with a trace of the student's code. Unlike WriteTerminal, it
// includes the trace even if the cause of the first problem is known.
func WriteTrace(w io.Writer, r *Report, style Style) error {
	switch {
	case len(r.Problems) == 0 || r.Problems[0].Case == nil:
		return writeWithout(w, "There is nothing to trace, because the report has no failing case.", r, style)
	case !r.Traceable:
		return errors.Join(text.WriteParagraphs(w, "There is no trace in this language.", ""), WriteHint(w, r, style))
	}
	return writeTerminal(w, r, style, true)
}

// writeWithout writes a sentence that says why there is no hint or trace, and then the usual report.
func writeWithout(w io.Writer, sentence string, r *Report, style Style) error {
	return errors.Join(text.WriteParagraphs(w, sentence, ""), WriteTerminal(w, r, style))
}

// writeHintFor writes the case of a failed test, and the steps to its expected answer.
func writeHintFor(w io.Writer, test TestResult, folder string, style Style) error {
	s := newScreen(style.Style)
	s.Title(s.Red("fail "), test.Name, "")
	s.picture(newCaseView(test.Case, folder), inFull)
	s.Gap()
	s.worked(explain.Problem{Case: test.Case, Worked: explain.WorkedAnswer(test.Case.Origin.Request)})
	return s.Print(w)
}

func (s screen) worked(p explain.Problem) {
	if p.Case == nil {
		s.Line("  A first example, step by step:")
	} else {
		s.Line("  The expected answer, step by step:")
	}
	for i, step := range p.Worked {
		s.Wrap(fmt.Sprintf("  %2d. ", i+1), step)
	}
}
