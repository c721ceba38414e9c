package report

import (
	"cmp"
	"fmt"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// textIndent lines up the texts of a problem with its title.
const textIndent = "   "

// verdictRows is the height of a verdict. A terminal of 24 rows also has to show the error of make
// and the prompt, or the lines that watch adds.
const verdictRows = 22

// verdict shows the last block of a report: the student's place in the exercise, the first problem
// with its case, the title of each further one, the score, and what to run. The block fits 80 by 24
// because the cases are small and the texts are short. With many problems it gives up empty lines,
// but never words. hasCode says that the student's code has been dealt with above.
func (s screen) verdict(r *Report, style Style, hasCode bool) {
	block := newScreen(style.Style)
	block.place(r)
	block.Gap()

	if toFix := r.ToFix(); toFix != nil && !style.All { // which has shown them in full
		block.firstProblem(toFix[0], r.Folder, hasCode)
		block.Gap()
		block.furtherProblems(r.Problems[1:], r.Folder)
	} else {
		block.Wrap("", s.Bold(r.Next))
		block.Wrap("Read: ", r.Lesson)
		block.Wrap("Your examples: ", r.ExamplesInWords())
	}

	if r.NotRun == 0 {
		block.Gap()
		block.status(r)
		block.nextSteps(r, style, hasCode)
	}

	excess := strings.Count(block.String(), "\n") - verdictRows
	if style.HasKeys { // watch adds a third line if a save both wins and loses rules
		excess++
	}
	s.WriteString(strings.Replace(block.String(), "\n\n", "\n", max(0, excess)))
}

func asSentence(title string) string { return strings.TrimSuffix(title, ".") + "." }

// firstProblem shows what happens, on which case, and what to change.
func (s screen) firstProblem(p explain.Problem, folder string, hasCode bool) {
	s.Wrap(s.Bold("1. "), s.Bold(asSentence(cmp.Or(p.Caption, p.Title))))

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
func (s screen) furtherProblems(problems []explain.Problem, folder string) {
	for i, p := range problems {
		if p.Task != "" { // these come last
			s.Wrap("", "Later, "+p.Task+".")
			return
		}
		s.Wrap(fmt.Sprintf("%d. ", i+2), asSentence(p.Title)+" "+whereabouts(p, folder))
	}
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
