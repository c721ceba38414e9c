package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// textIndent lines up the texts of a problem with its title.
const textIndent = "   "

// verdict shows the last block of a report: the first problem with its case, the title of each
// further one, the score, and what to run. Nothing here counts rows. The block fits 80 by 24 because
// the cases are small and the texts are short, which the tests of the screens check. hasCode says
// that the student's code has been dealt with above.
func (s screen) verdict(r *Report, style Style, hasCode bool) {
	if toFix := r.ToFix(); toFix != nil && !style.All { // which has shown them in full
		if words := introduction(r); words != "" {
			s.Wrap("", words)
			s.Gap()
		}
		s.firstProblem(toFix[0], r.Folder, hasCode)
		s.Gap()
		s.furtherProblems(r.Problems[1:])
	} else {
		s.Wrap("", s.Bold(r.Next))
		s.Wrap("Read: ", r.Lesson)
		s.Wrap("Your examples: ", r.ExamplesInWords())
	}

	if r.NotRun == 0 {
		s.Gap()
		s.status(r)
		s.nextSteps(r, style, hasCode)
	}
}

// introduction returns what to say before the first problem, or "".
func introduction(r *Report) string {
	const few = 3 // more problems need the rows, and their numbers say enough

	switch n := len(r.ToFix()); {
	case r.Verdict == Pass:
		return "You have all points. Beyond them, the tests show " + text.Count(n, "problem") + "."
	case 1 < n && n <= few:
		return fmt.Sprintf("The tests show %d problems. Start with the first.", n)
	}
	return ""
}

func asSentence(title string) string { return strings.TrimSuffix(title, ".") + "." }

// firstProblem shows what happens, on which case, and what to change.
func (s screen) firstProblem(p explain.Problem, folder string, hasCode bool) {
	s.Wrap(s.Bold("1. "), s.Bold(asSentence(p.Title)))

	if c := p.Case; c != nil {
		s.Gap()
		s.picture(newCaseView(c), brief)
		if c.Members == nil && c.Strips == nil && c.Bytes == nil && c.Facts == nil { // see Safely
			s.Paste(c.Request)
		}
		s.Gap()
	}

	sentences := []string{details(p, folder), p.What, p.Hint}
	if hasCode && newListingView(p) != nil {
		sentences = append(sentences, "Your code on this case is above.")
	}
	s.Wrap(textIndent, strings.TrimSpace(strings.Join(sentences, " ")))
	s.Wrap(textIndent+"Read: ", p.Lesson)
}

// furtherProblems shows the title of each problem, or what is still to write.
func (s screen) furtherProblems(problems []explain.Problem) {
	for i, p := range problems {
		if p.Task != "" { // these come last
			s.Wrap("", "Later, "+p.Task+".")
			return
		}
		s.Wrap(fmt.Sprintf("%d. ", i+2), asSentence(p.Title))
	}
}

// status shows the level that the student is working on, and the score.
func (s screen) status(r *Report) {
	s.Indent("", r.SkippedInWords())

	var done []string
	where := ""
	for i, level := range r.Levels {
		if level.State == Done {
			done = append(done, fmt.Sprint(i+1))
		}
		if r.isCurrent(level) {
			rules := r.RuleStates()
			passed := slices.DeleteFunc(slices.Clone(rules), func(s ruleState) bool { return s.State != "pass" })
			where = fmt.Sprintf("Level %d, %s: %d of %d rules pass.", i+1, level.Title, len(passed), len(rules))
		}
	}
	if where == "" && done != nil {
		where = "Levels done: " + strings.Join(done, ", ") + "."
	}

	score := "  Score: " + r.PointsInWords()
	s.inOneLine("", "", []string{text.Pad(text.EscapeLine(where), text.Columns-1-len(score)), s.Bold(score)})
}

// nextSteps shows what to run or to open.
func (s screen) nextSteps(r *Report, style Style, hasCode bool) {
	var steps []string
	add := func(name, gives string) {
		steps = append(steps, text.EscapeLine(style.Command(name, r.Submission))+" ("+gives+")")
	}

	if r.Verdict == Pass && r.ToFix() == nil {
		add("submit", "hand it in")
		if style.Make { // the lab is another program
			add("lab", "let it lead real consumers")
		}
		s.inOneLine("Next: ", ", ", steps)
		return
	}

	if len(r.Problems) > 0 && !style.HasKeys {
		first := r.Problems[0]
		if first.Case != nil && r.Traceable && !hasCode {
			add("trace", "your code on this case")
		}
		if first.Worked != nil {
			add("hint", "the answer, worked out")
		}
	}

	const room = 2 // steps
	if style.Page != "" && len(steps) < room {
		steps = append(steps, text.EscapeLine(style.Page)+" (in a browser)")
	}
	s.inOneLine("More: ", ", ", steps)
}

// inOneLine shows some items in one line if they fit, and otherwise each in its own.
func (s screen) inOneLine(label, separator string, items []string) {
	if all := strings.Join(items, separator); len(items) > 0 && text.Width(label+all) <= text.Columns {
		items = []string{all}
	}

	for _, item := range items {
		s.Indent(label, item)
		label = text.Pad("", len(label))
	}
}
