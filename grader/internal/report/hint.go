package report

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// WriteHint writes the student's code on the failing case of the first problem, then that case, and
// then the steps to its expected answer. If there is no such case, it writes the usual report.
func WriteHint(w io.Writer, r *Report, style Style) error {
	p := r.hintProblem()
	if p.Worked == nil {
		why := "There is no failing case to work out."
		if p.Case != nil && !p.CanBeTraced() {
			why = "The failing case is too large to work out."
		}
		return errors.Join(text.WriteParagraphs(w, why, ""), WriteTerminal(w, r, style))
	}

	s := newScreen(style.Style)
	if r.IsBuiltInCourse {
		s.Wrap("note: ", BuiltInNote)
		s.Gap()
	}
	s.trace(p, r.Folder, "below")
	s.Gap()

	heading := "A first example, step by step:"
	if v := r.caseOf(p.Case); v != nil {
		heading = "The expected answer, step by step:"
		s.printedAbove(v, inFull)
		s.Gap()
		s.Wrap("", s.Bold(caption(p)))
		s.Wrap("", strings.TrimSpace(details(p, r.Folder)+" "+cmp.Or(p.What, p.Hint)))
		s.Gap()
		s.picture(v, inFull)
		s.input(v)
	} else {
		s.Wrap("", s.Bold(r.nextForStudentAtWork()))
	}

	s.Gap()
	s.Line(heading)
	for i, step := range p.Worked {
		s.Wrap(fmt.Sprintf("  %2d. ", i+1), step)
	}
	s.furtherRedefinitions(r)
	s.firstRedefinition(r)
	return s.Print(w)
}

// FirstCase returns the failing case that a hint is about, which is the first that the report shows. It
// returns nil if there is none.
func (r *Report) FirstCase() *explain.Drawing { return r.hintProblem().Case }

// hintProblem returns the problem that a hint is about, or the zero Problem. If the user has selected
// some of the tests, a report has no problems, and the first failed test stands in.
func (r *Report) hintProblem() explain.Problem {
	if len(r.Problems) > 0 {
		return r.Problems[0]
	}

	for _, test := range r.Failures() {
		if test.Case == nil {
			continue
		}
		p := explain.Problem{Title: `Your program fails "` + test.Name + `"`, Case: test.Case, Trace: test.Trace}
		p.DescribeEnd(r.Folder, r.UsesStarter)
		if p.CanBeTraced() {
			p.Worked = explain.WorkedAnswer(test.Case.Origin.Request)
		}
		return p
	}
	return explain.Problem{}
}
