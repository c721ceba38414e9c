package report

import (
	"cmp"
	"fmt"
	"io"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// Style is how a terminal report looks.
type Style struct {
	text.Style
	Program string // what to type to start the grader, if that is known
	Make    bool   // commands in the report use make, because the user did
	All     bool   // every check, and every problem in full
	Page    string // the file that has the same report as a page, or ""
}

// Command returns what to type to run a command of the grader on a submission.
func (s Style) Command(name, submission string) string {
	folder := text.QuoteArgument(filepath.ToSlash(submission))
	switch {
	case !s.Make:
		return cmp.Or(s.Program, "grader") + " " + name + " " + folder
	case submission == "starter": // which make takes unless it is told otherwise
		return "make " + name
	}
	return "make " + name + " SUBMISSION=" + folder
}

// screen draws the parts of a report.
type screen struct{ *text.Screen }

func newScreen(style text.Style) screen { return screen{text.NewScreen(style)} }

// WriteTerminal writes the report for a person. Terminals show the end of a long text, so
// the thing to do stands last.
func WriteTerminal(w io.Writer, r *Report, style Style) error {
	if err := WriteFindings(w, r, style); err != nil {
		return err
	}
	return WriteAdvice(w, r, style)
}

// WriteFindings writes the first half of the terminal report: the mark, and the first
// problem with its case. That much is known before the search for a line.
func WriteFindings(w io.Writer, r *Report, style Style) error {
	s := newScreen(style.Style)
	s.Wrap("note: ", r.Source)
	if !r.HasRun() {
		s.Indent("  ", r.Build.Output)
		s.Wrap("", s.Bold(r.Next))
		return s.Print(w)
	}

	if style.All {
		s.rules(r)
	}
	if style.All || r.NotRun > 0 {
		s.failures(r)
	}
	s.notes(r)
	if r.Stopped {
		s.Line(r.WhyNoScore())
	} else if r.NotRun == 0 {
		s.levels(r)
	}

	s.Gap()
	toFix := r.ToFix()
	if searched := r.SearchedInWords(); searched != "" && toFix == nil {
		s.Wrap("", searched)
	}
	s.Wrap("", s.Bold(r.Next))
	if toFix != nil {
		s.firstProblem(toFix[0])
	}
	return s.Print(w)
}

// WriteAdvice writes the second half: where to look, what to read, and what to run.
func WriteAdvice(w io.Writer, r *Report, style Style) error {
	s := newScreen(style.Style)
	if len(r.Problems) == 0 {
		s.Wrap("  Read: ", r.Lesson)
		s.Wrap("  Page: ", style.Page)
		return s.Print(w)
	}

	first := r.Problems[0]
	if first.What == "" && first.Worked != nil && !r.Traceable {
		s.worked(first)
	}
	s.advice(first)
	if style.All {
		s.problems(r)
	} else if toFix := r.ToFix(); len(toFix) > 1 {
		s.Wrap("  Then: ", titles(toFix[1:]))
	}
	s.Wrap("  Page: ", style.Page)

	if first.Case != nil {
		s.runCase(r, style)
	} else if first.Worked != nil {
		s.Line("To see a first example, step by step:")
		s.command(style.Command("hint", r.Submission))
	}
	return s.Print(w)
}

// levels shows how far the program is: a line for each level, and the steps of the
// current one.
func (s screen) levels(r *Report) {
	const titleWidth = 24
	s.Gap()
	for i, l := range r.Levels {
		// When the mark is complete, there is more room for what is left to fix.
		if !l.IsShown() || r.Verdict == Pass && len(r.Problems) > 0 && !r.isCurrent(l) {
			continue
		}

		state := "    "
		if l.State == Done {
			state = s.Green("done")
		} else if r.isCurrent(l) {
			state = s.Bold("now ")
		}
		s.Line(fmt.Sprintf("%s %2d %s  %3d of %3d tests, %s",
			state, i+1, fit(l.Title, titleWidth), l.Passed, l.Total, l.PointsInWords()))
		if r.isCurrent(l) {
			s.steps(r.Steps())
		}
	}

	s.Line(fmt.Sprintf("        %s  %3d of %3d tests, %s",
		fit("Your score", titleWidth), r.Passed, r.Total, s.Bold(r.PointsInWords())))
	s.Wrap("        "+fit("Your examples", titleWidth)+"  ", r.ExamplesInWords())
}

// steps shows the steps in two columns, to be read downwards.
func (s screen) steps(steps []step) {
	const nameWidth = 30
	rows := make([]string, (len(steps)+1)/2)
	for i, step := range steps {
		cell := fit(step.State, len("pass ")) + fit(step.Name, nameWidth)
		switch step.State {
		case "pass":
			cell = s.Green(cell)
		case "now":
			cell = s.Bold(cell)
		}
		rows[i%len(rows)] += "  " + cell
	}

	for _, row := range rows {
		s.Line("      " + row)
	}
}

// fit returns words in exactly so many columns.
func fit(words string, width int) string {
	return text.Pad(text.Truncate(text.EscapeLog(words), width), width)
}

// firstProblem shows what the first problem is, in few lines.
func (s screen) firstProblem(p explain.Problem) {
	const maxWhat, maxDetails = 3 * 76, 3 * 76 // columns: three lines each
	s.Wrap("  ", firstSentences(p.What, maxWhat))
	s.Wrap("  ", text.Truncate(details(p), maxDetails))
	if p.Case != nil {
		s.Gap()
		s.picture(newCaseView(p.Case, shell{}), brief)
	}
}

// advice shows the line or the hint of a problem, and what to read.
func (s screen) advice(p explain.Problem) {
	if p.Line != nil {
		s.Wrap("  ", p.Line.LookAt()+":")
		s.Line("      " + p.Line.Code)
		s.Wrap("  ", p.Line.Promise()+" "+p.Line.Question)
	} else {
		s.Wrap("  Hint: ", p.Hint)
	}
	s.Wrap("  Read: ", p.Lesson)
}

// titles returns the title of the first problem, and how many follow.
func titles(problems []explain.Problem) string {
	title := text.Clause(problems[0].Title)
	if more := len(problems) - 1; more > 0 {
		return fmt.Sprintf("%s; and %d more.", title, more)
	}
	return title + "."
}

// firstSentences returns as many whole sentences as fit, but at least one.
func firstSentences(paragraph string, columns int) string {
	sentences := strings.SplitAfter(paragraph, ". ")
	kept := sentences[0]
	for _, sentence := range sentences[1:] {
		if text.Width(kept+sentence) > columns {
			break
		}
		kept += sentence
	}
	return strings.TrimSpace(kept)
}

// problems shows every problem in full.
func (s screen) problems(r *Report) {
	for _, p := range r.ToFix() {
		s.Gap()
		s.problem(p, newCaseView(p.Case, r.shell()))
	}
}

func (s screen) problem(p explain.Problem, view *caseView) {
	s.Wrap("", s.Bold(titleWithID(p)))
	s.Wrap("  ", p.What)
	s.Wrap("  ", details(p))
	s.advice(p)
	s.counterexample(smallCase, view)
}

func (s screen) notes(r *Report) {
	for _, note := range r.Notes {
		s.Gap()
		s.Wrap("note: ", note)
	}
}

// rules shows the rubric: what each rule has earned.
func (s screen) rules(r *Report) {
	const nameWidth = 42
	for _, rule := range r.rules() {
		sign := s.Red("fail")
		if rule.IsFull() {
			sign = s.Green("pass")
		}
		s.Line(fmt.Sprintf("%s %s %3d of %3d, %s",
			sign, fit(rule.Label, nameWidth), rule.Passed, rule.Total, rule.PointsInWords()))
	}
}

// checkNameWidth leaves room for a file and a line after the name of a check.
const checkNameWidth = 42

// failures shows the first checks that failed, and names some of the others.
func (s screen) failures(r *Report) {
	const maxInFull, maxNamed, maxMessageLines = 3, 12, 4

	failures := r.Failures()
	inFull := min(maxInFull, len(failures))
	for _, c := range failures[:inFull] {
		s.Title(s.Red("fail "), c.Name, "")
		s.Wrap("     ", c.place())
		lines := slices.Collect(strings.Lines(c.Message))
		s.List(maxMessageLines, len(lines), "     ", func(i int) { s.Wrap("     ", lines[i]) })
		if c.Source != "" {
			s.Gap()
			s.Indent("  ", c.Source)
		}
		s.counterexample("The answers", newCaseView(c.Case, r.shell()))
	}

	if rest := failures[inFull:]; len(rest) > 0 {
		s.Gap()
		s.Line(fmt.Sprintf("%d more failed:", len(rest)))
		s.List(maxNamed, len(rest), "  ", func(i int) { s.Line("  " + rest[i].nameAndPlace()) })
	}
}

func (c Check) nameAndPlace() string {
	_, place := path.Split(c.place())
	return text.Truncate(c.Name, checkNameWidth) + "  " + place
}

// plainText returns the mark, what is wrong and what to do next, without colours.
func plainText(r *Report) string {
	s := newScreen(text.Style{})
	if r.Of > 0 {
		s.Line(r.PointsInWords())
	}
	s.Wrap("note: ", r.Source)
	s.Wrap("", r.Next)
	s.Indent("  ", r.Build.Output)
	s.problems(r)
	s.notes(r)
	return s.String()
}

// WriteMistake explains a mistake of the catalogue.
func WriteMistake(w io.Writer, p explain.Problem, style text.Style) error {
	view := newCaseView(p.Case, shell{})
	if view != nil {
		view.GotLabel = "wrong"
	}

	s := newScreen(style)
	s.problem(p, view)
	s.Gap()
	return s.Print(w)
}

// WriteQuiet writes one line for somebody who grades many submissions: the path, the
// verdict, how many checks passed, the points, and the mistakes.
func WriteQuiet(w io.Writer, r *Report) error {
	parts := []string{text.EscapeLine(r.Submission) + ": " + r.Verdict}
	if r.Stopped {
		parts = append(parts, "no score")
	} else if r.Verdict != NotGraded {
		parts = append(parts, fmt.Sprintf("%d of %d", r.Passed, r.Total), r.PointsInWords())
	}
	if r.NotRun > 0 {
		parts = append(parts, r.ChecksRun())
	}
	for _, p := range r.Problems {
		if p.ID != "" {
			parts = append(parts, p.ID)
		}
	}
	return text.WriteLine(w, strings.Join(parts, ", "))
}

// WriteChanges writes how many checks pass or fail now and did not before, from one report
// on a submission to the next, and the names of the first that fail.
func WriteChanges(w io.Writer, before, after *Report, style Style) error {
	const maxNamed = 3
	type key struct{ level, rule, name string }
	passedBefore := map[key]bool{}
	for _, c := range before.Checks {
		passedBefore[key{c.Level, c.Rule, c.Name}] = c.Status == Passed
	}

	var passing, failing []Check
	for _, c := range after.Checks {
		switch passed, wasThere := passedBefore[key{c.Level, c.Rule, c.Name}]; {
		case !wasThere || passed == (c.Status == Passed):
		case passed:
			failing = append(failing, c)
		default:
			passing = append(passing, c)
		}
	}

	s := newScreen(style.Style)
	if len(passing)+len(failing) == 0 {
		s.Line("Since the last run: no change.")
	} else {
		s.Line(fmt.Sprintf("Since the last run: %d newly passing, %d newly failing.", len(passing), len(failing)))
	}
	s.List(maxNamed, len(failing), "        ", func(i int) { s.Line(s.Red("  fail  ") + failing[i].nameAndPlace()) })
	return s.Print(w)
}
