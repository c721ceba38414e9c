package report

import (
	"errors"
	"fmt"
	"io"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/explain/trace"
	"muster/grader/internal/text"
)

// WriteHint writes the case of the first problem, and the way to its right answer.
func WriteHint(w io.Writer, r *Report, style Style) error {
	if len(r.Problems) == 0 || r.Problems[0].Worked == nil {
		return writeNoCase(w, r, style)
	}
	p := r.Problems[0]

	s := newScreen(style.Style)
	s.Wrap("", s.Bold(r.Next))
	if p.Case != nil {
		s.Wrap("  ", p.What)
		s.Gap()
		s.picture(newCaseView(p.Case, shell{}), inFull)
	}
	s.Gap()
	s.worked(p)

	if p.Case != nil {
		s.Gap()
		s.Line("At which step does your program do something else?")
		s.runCase(r, style)
	}
	return s.Print(w)
}

// WriteTrace writes each line that the program runs for the case of the first problem, and
// then both answers. Without a trace it writes the hint.
func WriteTrace(w io.Writer, r *Report, style Style) error {
	if len(r.Problems) == 0 || r.Problems[0].Case == nil {
		return writeNoCase(w, r, style)
	}
	p := r.Problems[0]

	if p.Trace == nil {
		untraceable := *r
		untraceable.Traceable = false
		const note = "There is no trace of this program: that needs plain Go. Here is the worked answer."
		return errors.Join(text.WriteParagraphs(w, note, ""), WriteHint(w, &untraceable, style))
	}

	s := newScreen(style.Style)
	s.trace(p.Trace)
	s.Gap()
	s.picture(newCaseView(p.Case, shell{}), inFull)
	s.Gap()
	s.Line("Which is the first value that you did not expect? To see the right steps:")
	s.command(style.Command("hint", r.Submission))
	return s.Print(w)
}

func writeNoCase(w io.Writer, r *Report, style Style) error {
	return errors.Join(text.WriteParagraphs(w, "There is no wrong answer to show.", ""), WriteTerminal(w, r, style))
}

func (s screen) worked(p explain.Problem) {
	if p.Case == nil {
		s.Line("  A first example, step by step:")
	} else {
		s.Line("  A right answer, step by step:")
	}
	for i, step := range p.Worked {
		s.Wrap(fmt.Sprintf("  %2d. ", i+1), step)
	}
}

// runCase shows the command with which the student can watch the program on the first case.
func (s screen) runCase(r *Report, style Style) {
	if !r.Traceable {
		s.tryIt(r.shell().tryIt(r.Problems[0].Case.Input()...))
		return
	}
	s.Line("To watch your code run on this case:")
	s.command(style.Command("trace", r.Submission))
}

func (s screen) command(command string) { s.Indent("  ", text.EscapeLine(command)) }

// trace shows the values beside each line if there is room, and below it otherwise.
func (s screen) trace(t *trace.Trace) {
	const codeWidth, valuesIndent = 46, 12

	file := ""
	for _, step := range t.Steps {
		if step.Skipped > 0 {
			s.Line("     ... " + text.Count(step.Skipped, "step") + " later:")
		}
		if step.File != file {
			file = step.File
			s.Line(s.Bold(file))
		}

		code := text.Pad(fmt.Sprintf("%4d %s  ", step.Line, step.Code), codeWidth)
		if text.Width(code+step.Values) <= text.Columns {
			s.Line(code + s.Green(step.Values))
		} else {
			s.Line(strings.TrimRight(code, " "))
			s.Wrap(text.Pad("", valuesIndent), s.Green(step.Values))
		}
	}
	if t.Stopped {
		s.Line("The trace stops here. Your program was still running.")
	}
}
