package report

import (
	"cmp"
	"fmt"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// textIndent aligns a problem's text with its title.
const textIndent = "   "

// verdictRows is the height available for the verdict block. The rest of a 24-row terminal is needed
// for make's error message and the prompt, or for the lines that watch adds.
const verdictRows = 22

// verdict shows the last block of a report: the student's progress, the first problem with its case,
// the titles of further problems, the score, and the commands to run next. The block usually fits an
// 80 by 24 terminal. If it is too tall, verdict drops empty lines and then the rule's description,
// but never a problem. hasCode is true if the caller has already printed any available trace.
func (s screen) verdict(r *Report, style Style, hasCode bool) {
	room := verdictRows
	if style.HasKeys { // watch adds a third line if a save both wins and loses rules.
		room--
	}

	draw := func(mayDescribe bool) string {
		block := newScreen(style.Style)
		block.folder(r, style)
		block.place(r, mayDescribe)
		block.Gap()
		block.advice(r, style, hasCode)

		excess := max(0, strings.Count(block.String(), "\n")-room)
		return strings.Replace(block.String(), "\n\n", "\n", excess)
	}

	block := draw(true)
	if strings.Count(block, "\n") > room {
		block = draw(false)
	}
	s.WriteString(block)
}

// advice shows the problems or the next task, and then the score and what to run.
func (s screen) advice(r *Report, style Style, hasCode bool) {
	if r.InWrittenCode() != nil && !style.All { // With --all, the problems have been printed already.
		s.firstProblem(r.Problems[0], r.Folder, hasCode)
		s.Gap()
		s.furtherProblems(r.Problems[1:], r.Folder)
	} else {
		s.Wrap("", s.Bold(r.nextForStudentAtWork()))
		s.Wrap("Read: ", r.Lesson)
		s.Wrap("Your examples: ", r.ExamplesInWords())
	}

	if r.NotRun == 0 {
		s.Gap()
		s.status(r)
		s.nextSteps(r, style, hasCode)
	}
}

func asSentence(title string) string { return strings.TrimSuffix(title, ".") + "." }

// firstProblem shows a problem's title, its failing case and the advice on fixing it.
func (s screen) firstProblem(p explain.Problem, folder string, hasCode bool) {
	s.Wrap(s.Bold("1. "), s.Bold(asSentence(cmp.Or(p.Caption, p.Title))))

	if c := p.Case; c != nil {
		s.Gap()
		s.picture(newCaseView(c, folder), brief)
		// The fallback report of Safely has nothing to draw, so show the raw request.
		if c.Members == nil && c.Strips == nil && c.Bytes == nil && c.Facts == nil {
			s.Paste(c.Request)
		}
		s.Gap()
	}

	sentences := []string{details(p, folder), p.What, p.Hint}
	if hasCode && newListingView(p) != nil {
		sentences = append(sentences, "Your code on this case is above.")
	}
	s.Wrap(textIndent, strings.TrimSpace(strings.Join(sentences, " ")))
	s.Indent(textIndent+"  ", p.Code)
	s.Wrap(textIndent+"Read: ", p.Lesson)
}

// furtherProblems lists the titles of the remaining problems, followed by the next part to write.
func (s screen) furtherProblems(problems []explain.Problem, folder string) {
	for i, p := range problems {
		if p.Task != "" { // Unwritten parts come last, and only the first is mentioned.
			s.Wrap("", "Later, "+p.Task+".")
			return
		}
		s.Wrap(fmt.Sprintf("%d. ", i+2), asSentence(p.Title)+" "+whereabouts(p, folder))
	}
}

// nextSteps suggests the commands to run next.
func (s screen) nextSteps(r *Report, style Style, hasCode bool) {
	var steps []string
	add := func(name, gives string) {
		steps = append(steps, style.Command(name)+" ("+gives+")")
	}

	if r.Verdict == Pass && r.ToFix() == nil {
		add("submit", "hand it in")
		if lab := style.LabPage(); lab != "" {
			steps = append(steps, lab+" (let it lead real consumers)")
		}
		s.inOneLine("Next: ", ", ", steps)
		return
	}

	if style.HasKeys {
		return
	}

	if len(r.Problems) > 0 {
		first := r.Problems[0]
		if first.Case != nil && r.Traceable && !hasCode {
			add("trace", "your code on this case")
		}
		if first.Worked != nil {
			add("hint", "the answer, worked out")
		}
	}

	const room = 2 // At most this many commands are suggested.
	if len(steps) < room {
		add("report", "in a browser")
	}
	s.inOneLine("More: ", ", ", steps)
}

// inOneLine shows the items on one line if they fit, and otherwise each on a line of its own.
func (s screen) inOneLine(label, separator string, items []string) {
	if all := strings.Join(items, separator); len(items) > 0 && text.Width(label+all) <= text.Columns {
		items = []string{all}
	}

	for _, item := range items {
		s.Indent(label, item)
		label = text.Pad("", len(label))
	}
}
