package report

import (
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// Style is how a terminal report looks.
type Style struct {
	text.Style
	text.Invocation

	// All makes the report show every rule, the failed tests, and every problem in full.
	All bool

	// HasKeys is true if the user can press keys for the hint and the HTML page, as in
	// watch. The report then does not suggest commands for them.
	HasKeys bool
}

// screen draws the parts of a report.
type screen struct{ *text.Screen }

func newScreen(style text.Style) screen { return screen{text.NewScreen(style)} }

// WriteTerminal writes the report for a terminal. The verdict comes last, so that it stays visible
// above the prompt. Output that may be long comes first, and may scroll away: the compiler's output,
// the student's code if the first problem needs it, and what that code prints.
func WriteTerminal(w io.Writer, r *Report, style Style) error {
	mistakes := r.InWrittenCode()
	withCode := mistakes != nil && mistakes[0].NeedsListing()

	s := newScreen(style.Style)
	if !r.HasRun() && mistakes == nil {
		if r.Verdict == NotGraded {
			s.notes(r)
		} else {
			s.Wrap("note: ", r.Source)
		}
		s.Wrap("note: ", r.Machine)
		s.offerOtherWork(r, style)
		s.Gap()
		s.Indent("  ", r.Build.Output)
		s.Gap()
		s.folder(r, style)
		s.Wrap("", s.Bold(r.Next))
		return s.Print(w)
	}

	if style.All {
		s.rules(r)
	}
	if style.All || r.NotRun > 0 {
		s.failures(r)
		s.passedCases(r)
	}
	if style.All {
		s.problems(r)
	} else if withCode {
		s.trace(r.Problems[0], r.Folder, "below")
	}
	s.notes(r)
	s.furtherRedefinitions(r)
	s.offerOtherWork(r, style)

	s.Gap()
	s.verdict(r, style, withCode || style.All)
	return s.Print(w)
}

// folder names the folder that was graded, unless the user has named it.
func (s screen) folder(r *Report, style Style) {
	if style.Folder == "" {
		s.Wrap("Folder: ", text.EscapeLine(r.Submission))
	}
}

// notes shows Report.Source and Report.Notes.
func (s screen) notes(r *Report) {
	for _, note := range append([]string{r.Source}, r.Notes...) {
		if note != "" {
			s.Gap()
			s.Wrap("note: ", note)
		}
	}
}

// furtherRedefinitions names the functions that are defined twice, except for the one in the verdict.
func (s screen) furtherRedefinitions(r *Report) {
	for i, sentence := range r.RedefinitionsInWords() {
		if i > 0 {
			s.Gap()
			s.Wrap("note: ", sentence)
		}
	}
}

// fit pads or truncates words to a number of columns.
func fit(words string, width int) string {
	return text.Pad(text.Truncate(text.EscapeLog(words), width), width)
}

// problems shows every problem in full.
func (s screen) problems(r *Report) {
	for _, p := range r.ToFix() {
		s.Gap()
		s.problem(p, r.caseOf(p.Case), r.Folder)
	}
}

func (s screen) problem(p explain.Problem, view *caseView, folder string) {
	s.Wrap("", s.Bold(titleWithID(p)))
	s.Wrap("  ", p.What)
	s.Wrap("  ", details(p, folder))
	s.Indent("    ", p.Code)
	s.Wrap("  ", p.Hint)
	s.Indent("  Read: ", p.Lesson)
	s.counterexample(smallCase, view)
	s.trace(p, folder, "above")
}

// rules shows the rubric: what each rule has earned.
func (s screen) rules(r *Report) {
	const nameWidth = 42
	for _, rule := range r.rules() {
		sign := text.Pad(rule.State, len("later"))
		switch rule.State {
		case "pass":
			sign = s.Green(sign)
		case "now", "fail":
			sign = s.Red(sign)
		}
		s.Line(fmt.Sprintf("%s %s %3d of %3d, %s",
			sign, fit(rule.Label, nameWidth), rule.Passed, rule.Total, rule.PointsInWords()))
		if rule.IsCutShort() {
			s.Line(text.Pad("", len("later ")) + rule.TestsInWords())
		}
	}
}

// testNameWidth leaves room for a file and a line after the name of a test.
const testNameWidth = 42

// failures shows the first tests that failed, and names some of the others.
func (s screen) failures(r *Report) {
	const maxInFull, maxNamed = 3, 12

	failures := slices.DeleteFunc(r.Failures(), func(t TestResult) bool { return t.Status == NotRun })
	inFull := min(maxInFull, len(failures))
	for _, c := range failures[:inFull] {
		s.test(r, s.Red("fail "), c)
	}

	if rest := failures[inFull:]; len(rest) > 0 {
		s.Gap()
		s.Line(fmt.Sprintf("%d more failed:", len(rest)))
		s.List(maxNamed, len(rest), "  ", func(i int) { s.Line("  " + rest[i].nameAndPlace()) })
	}
	if n := len(r.Failures()) - len(failures); n > 0 {
		s.Gap()
		s.Line("Not run, after a crash or a slow answer: " + text.Count(n, "test") + ".")
	}
}

// passedCases shows each test that passes and has a case, as the only selected test does.
func (s screen) passedCases(r *Report) {
	for _, t := range r.Tests {
		if t.Status == Passed && t.Case != nil {
			s.test(r, s.Green("pass "), t)
		}
	}
}

// test shows one test in full. sign stands before its name.
func (s screen) test(r *Report, sign string, t TestResult) {
	const maxMessageLines = 4

	s.Title(sign, t.Name, "")
	if t.Place.IsKnown() {
		s.Wrap("     ", t.Place.String())
	}
	lines := slices.Collect(strings.Lines(t.MessageIn(r.Folder)))
	s.List(maxMessageLines, len(lines), "     ", func(i int) { s.Wrap("     ", lines[i]) })
	if t.Source != "" {
		s.Gap()
		s.Indent("  ", t.Source)
	}

	view := r.caseOf(t.Case)
	if view != nil {
		view.Passes = t.Status == Passed
	}
	s.counterexample("The answers", view)
}

func (t TestResult) nameAndPlace() string {
	_, place := path.Split(t.Place.String())
	return strings.TrimSpace(text.Truncate(t.Name, testNameWidth) + "  " + place)
}

// plainText returns the score, what is wrong and what to do next, without colours.
func plainText(r *Report) string {
	s := newScreen(text.Style{})
	if r.Of > 0 {
		s.Line(r.PointsInWords())
	}
	s.Wrap("", r.Next)
	for _, sentence := range r.RedefinitionsInWords() {
		s.Wrap("", sentence)
	}
	s.Indent("  ", r.Build.Output)
	s.problems(r)
	s.notes(r)
	return s.String()
}

// WriteMistake writes the explanation of one mistake from the catalogue.
func WriteMistake(w io.Writer, p explain.Problem, style text.Style) error {
	view := newCaseView(p.Case, "")
	if view != nil {
		view.GotLabel = "wrong"
	}

	s := newScreen(style)
	s.problem(p, view, "")
	s.Gap()
	return s.Print(w)
}

// WriteQuiet writes one line for somebody who grades many submissions: the path, the
// verdict, how many tests passed, the points, and the mistakes.
func WriteQuiet(w io.Writer, r *Report) error {
	parts := []string{text.EscapeLine(r.Submission) + ": " + r.Verdict}
	if r.Verdict != NotGraded {
		parts = append(parts, fmt.Sprintf("%d of %d", r.Passed, r.Total), r.PointsInWords())
	}
	if r.NotRun > 0 {
		parts = append(parts, r.TestsRun())
	}
	if rules, _ := r.skipped(); rules > 0 {
		parts = append(parts, text.Count(rules, "rule")+" not run")
	}
	if r.IsBuiltInCourse {
		parts = append(parts, "built-in course")
	}
	parts = append(parts, r.MistakeIDs()...)
	return text.WriteLine(w, strings.Join(parts, ", "))
}
