package report

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"muster/grader/internal/text"
)

// Style is how a terminal report looks.
type Style struct {
	text.Style
	Make bool // commands in the report use make, because the user did
	All  bool // every check, and every mistake in full
}

// screen draws the parts of a report.
type screen struct{ *text.Screen }

func newScreen(style text.Style) screen { return screen{text.NewScreen(style)} }

// WriteTerminal writes the report for a person. Terminals show the end of a long
// text, so the thing to do stands last, and the usual report has at most 24 lines.
func WriteTerminal(w io.Writer, r *Report, style Style) error {
	s := newScreen(style.Style)
	problems := r.problems()
	switch {
	case r.Verdict == Broken: // so no check was tried
		s.Indent("  ", r.Build.Output)
		s.Wrap("", s.Bold(r.Next))
		return s.Print(w)
	case r.NotRun > 0:
		s.failures(r)
	case style.All:
		s.rules(r)
		s.failures(r)
		for _, m := range problems[min(1, len(problems)):] {
			s.Gap()
			s.mistake(m, "yours", r.StartCommand)
		}
	}
	s.notes(r)
	s.levels(r)
	s.Gap()
	if len(problems) > 0 && r.NotRun == 0 {
		s.first(r, problems, style)
		return s.Print(w)
	}
	for _, sentence := range r.ExtraQuestions() {
		s.Wrap("", sentence)
	}
	s.Wrap("", s.Bold(r.Next))
	return s.Print(w)
}

// levels shows how far the program is, one line for each level.
func (s screen) levels(r *Report) {
	if r.NotRun > 0 {
		return
	}
	problems := r.problems()
	onlyBonus := len(problems) > 0 && r.level(problems[0].Level).Of == 0
	for i, l := range r.Levels {
		if !l.IsShown() || l.State == Done && onlyBonus { // to leave room for what there is to fix
			continue
		}
		state := "    "
		switch {
		case l.State == Done:
			state = s.Green("done")
		case r.next() == &r.Levels[i]:
			state = s.Bold("now ")
		}
		result := fmt.Sprintf("%3d of %3d checks", l.Passed, l.Total)
		if l.Of > 0 {
			result += fmt.Sprintf(", %4v of %d points", l.Points, l.Of)
		} else {
			result += ", beyond the lesson"
		}
		s.Line(fmt.Sprintf("%s  %d %s  %s", state, i+1, text.Pad(text.Truncate(text.EscapeLog(l.Title), 24), 24), result))
	}
	s.Wrap("      "+text.Pad("Your examples", 26), r.ExamplesInWords())
}

// first shows the first thing to fix: what it is, the smallest case, a hint, and a
// command that shows more. The others are only named.
func (s screen) first(r *Report, problems []Mistake, style Style) {
	const maxDetail, maxTitle = 160, 240 // columns
	maxWhat := 240
	first := problems[0]
	s.Wrap("", s.Bold(text.Truncate(r.Next, maxTitle)))
	if first.Case != nil && first.Case.OneOf {
		maxWhat = 0 // one sentence is enough, because the detail says which rule is broken
	}
	s.Wrap("  ", firstSentences(first.What, maxWhat))
	if first.Detail != "" && (first.Case == nil || !strings.Contains(first.Detail, first.Case.Got)) {
		s.Wrap("  ", text.Truncate(first.Detail, maxDetail))
	}
	if first.Case != nil {
		s.Gap()
		s.smallCase(*first.Case)
	}
	if len(r.Places) > 0 && r.Places[0].Level == first.Level {
		s.place(r.Places[0])
	} else {
		s.Wrap("  Hint: ", first.Hint)
	}
	s.Wrap("  Read: ", first.Lesson)
	if len(problems) > 1 {
		s.Wrap("  Then: ", titles(problems[1:], maxTitle))
	}
	if command := r.showFirst(first, style.Make); command != "" {
		s.Line("To see more of it:")
		s.Paste(command)
	}
}

// titles returns the titles of problems in one sentence. If they do not fit, it says
// how many there are besides the first ones.
func titles(problems []Mistake, columns int) string {
	out := ""
	for i, m := range problems {
		title := lowerFirst(strings.TrimSuffix(m.Title, "."))
		if i > 0 && text.Width(out+title) > columns {
			return fmt.Sprintf("%s; and %d more.", out, len(problems)-i)
		}
		if i > 0 {
			out += "; "
		}
		out += title
	}
	return out + "."
}

// showFirst returns a command that shows a check that fails because of a problem, or
// "" if none is known that can be pasted.
func (r *Report) showFirst(m Mistake, byMake bool) string {
	isOther := func(o Mistake) bool { return o.Title != m.Title && (o.Level == m.Level || m.Level == "") }
	isOnlyOne := !slices.ContainsFunc(r.problems(), isOther)
	for _, c := range r.Checks {
		fails := c.Status != Passed && c.File != "" && (c.Level == m.Level || m.Level == "" && r.counts(c))
		if fails && text.CanPaste(r.Submission) && (isOnlyOne || slices.Contains(c.Tags, "@mistake:"+m.ID)) {
			return rerun(c.place(), r.Submission, byMake)
		}
	}
	return ""
}

// firstSentences returns as many whole sentences as fit, but at least one.
func firstSentences(paragraph string, columns int) string {
	sentences := strings.SplitAfter(paragraph, ". ")
	out := sentences[0]
	for _, sentence := range sentences[1:] {
		if text.Width(out+sentence) > columns {
			break
		}
		out += sentence
	}
	return strings.TrimSpace(out)
}

// findingsText returns what is wrong with a program and what to do next, as plain
// text.
func findingsText(r *Report) string {
	s := newScreen(text.Style{})
	s.Wrap("", r.Next)
	s.Indent("  ", r.Build.Output)
	for _, m := range r.problems() {
		s.Gap()
		s.mistake(m, "yours", r.StartCommand)
	}
	if len(r.Places) > 0 {
		s.Gap()
		s.place(r.Places[0])
	}
	s.notes(r)
	return s.String()
}

// WriteMistake explains a mistake.
func WriteMistake(w io.Writer, m Mistake, style Style) error {
	s := newScreen(style.Style)
	s.mistake(m, "wrong", "")
	s.Gap()
	return s.Print(w)
}

// WriteQuiet writes one line for somebody who grades many submissions: the path,
// the verdict, how many checks passed, and the mistakes.
func WriteQuiet(w io.Writer, r *Report) error {
	line := fmt.Sprintf("%s: %s, %d of %d", text.EscapeLine(r.Submission), r.Verdict, r.Passed, r.Total)
	if r.NotRun > 0 {
		line += " (" + r.checksRun() + ")"
	}
	if r.Withheld > 0 {
		line += fmt.Sprintf(", mistakes: %d", r.Withheld)
	}
	for _, m := range r.Mistakes {
		line += ", " + m.ID
	}
	return text.WriteLine(w, line)
}

// place shows the line to look at.
func (s screen) place(p Place) {
	s.Wrap("  ", p.LookAt()+":")
	s.Line("      " + p.Code)
	s.Wrap("  ", p.Promise()+" "+p.Question)
}

// mistake shows a mistake in full. The wrong answer in its case is called label. start
// is the command that starts the program, or empty.
func (s screen) mistake(m Mistake, label, start string) {
	s.Wrap("", s.Bold(m.titleWithID()))
	s.Wrap("  ", m.What)
	s.Wrap("  ", m.Detail)
	s.Wrap("  Hint: ", m.Hint)
	if len(m.OneOf) > 0 {
		s.Wrap("  ", fitsEach+strings.Join(m.OneOf, ", ")+".")
	}
	s.Wrap("  Read: ", m.Lesson)
	if m.Explains > 0 {
		s.Line(fmt.Sprintf("  This explains %d of your %d wrong answers.", m.Explains, m.Of))
	}
	s.counterexample(smallestCase, m.Case, label, start)
}

func (s screen) notes(r *Report) {
	for _, note := range r.Notes {
		first, rest, _ := strings.Cut(note, "\n")
		s.Gap()
		s.Wrap("note: ", first)
		for line := range strings.Lines(rest) {
			s.Line("      " + strings.TrimSuffix(line, "\n"))
		}
	}
}
