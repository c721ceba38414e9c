package report

import (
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
// 80 by 24 terminal. If it is too tall, verdict drops all empty lines but the last, and then the rule's
// description (see also isCrowded), but never a problem. If the program prints more than fits into the block,
// verdict shows that output first. hasCode is true if the caller has already printed any available trace.
func (s screen) verdict(r *Report, style Style, hasCode bool) {
	if r.IsFinished() {
		s.finished(r, style)
		return
	}

	room := verdictRows
	if style.HasKeys { // watch adds a third line if a save both wins and loses rules.
		room--
	}

	draw := func(hasRoom bool) string {
		block := newScreen(style.Style)
		if r.isFirstScreen() {
			block.Wrap("", block.Bold(r.nextForStudentAtWork()))
			block.Gap()
		}
		block.folder(r, style)
		block.place(r, hasRoom)
		block.advice(r, style, hasCode, hasRoom)

		excess := max(0, strings.Count(block.String(), "\n")-room)
		spare := max(0, strings.Count(block.String(), "\n\n")-1)
		return strings.Replace(block.String(), "\n\n", "\n", min(excess, spare))
	}

	block := draw(true)
	hasRoom := strings.Count(block, "\n") <= room
	if !hasRoom {
		block = draw(false)
	}

	if showsFirstProblem(r, style) && r.Problems[0].Case != nil {
		s.printedAbove(r.caseOf(r.Problems[0].Case), roomInVerdict(r.Problems[0], hasRoom))
		s.Gap()
	}
	s.WriteString(block)
}

// showsFirstProblem reports whether the verdict has a problem. With --all, the problems stand above it.
func showsFirstProblem(r *Report, style Style) bool { return r.InWrittenCode() != nil && !style.All }

// isCrowded reports whether the verdict must free two rows for the sentence on a redefinition. It then
// leaves out the rules that have passed, and the link to the lesson.
func isCrowded(r *Report, hasRoom bool) bool { return !hasRoom && len(r.Redefinitions) > 0 }

// roomInVerdict returns the limits for the case of the first problem.
func roomInVerdict(p explain.Problem, hasRoom bool) room {
	switch {
	case hasRoom:
		return brief
	case p.IsMisreading():
		return tight
	}

	limits := brief
	limits.printed = tight.printed
	return limits
}

// finished shows the verdict on a correct program: its score, how to hand it in, and only then what
// is optional. For somebody else's program, it suggests no command.
func (s screen) finished(r *Report, style Style) {
	s.folder(r, style)
	s.Gap()
	s.status(r)
	s.Gap()
	s.Wrap("", s.Bold(r.Next)+" "+r.TestsPassedInWords())
	s.Wrap("Also passed: ", r.AlsoPassed())
	s.Wrap("Your examples: ", r.ExamplesInWords())
	if !style.Untrusted {
		s.Gap()
		s.Indent("Next: ", style.Command("submit")+" (hand it in)")
	}

	label := "Optional: "
	if r.Optional != "" {
		s.Wrap(label, text.Capitalize(r.Optional)+".")
		label = text.Pad("", len(label))
		s.Indent(label+"Read: ", r.Lesson)
		if sentences := r.RedefinitionsInWords(); sentences != nil {
			s.Wrap(label, sentences[0])
		}
	}
	if lab := style.LabPage(); lab != "" && !style.Untrusted {
		s.Indent(label, lab+" (let it lead real consumers)")
	}
}

// advice shows the problems or the next task, and then the score and what to run, or why there is
// no score.
func (s screen) advice(r *Report, style Style, hasCode, hasRoom bool) {
	switch {
	case r.isFirstScreen():
		s.Indent("Read: ", r.Lesson)
	case showsFirstProblem(r, style):
		first := r.Problems[0]
		if isCrowded(r, hasRoom) {
			first.Lesson = ""
		}
		s.Gap()
		s.firstProblem(first, r.Folder, hasCode, hasRoom)
		s.firstRedefinition(r)
		s.Gap()
		s.furtherProblems(r.Problems[1:], r.Folder)
	case r.HasRun():
		s.Gap()
		s.Wrap("", s.Bold(r.nextForStudentAtWork()))
		s.Indent("Read: ", r.Lesson)
		s.Wrap("Your examples: ", r.ExamplesInWords())
	}
	if !showsFirstProblem(r, style) {
		s.firstRedefinition(r)
	}

	if r.Verdict == NotGraded {
		s.Gap()
		s.Wrap("", s.Bold("Not graded. "+r.Next))
	} else if r.NotRun == 0 {
		s.Gap()
		s.status(r)
		s.nextSteps(r, style, hasCode)
	}
}

// firstRedefinition names a function that is defined twice, if there is one.
func (s screen) firstRedefinition(r *Report) {
	if sentences := r.RedefinitionsInWords(); sentences != nil {
		s.Gap()
		s.Wrap("", s.Bold(sentences[0]))
	}
}

// caption returns the sentence that stands directly above a problem's case.
func caption(p explain.Problem) string {
	if p.Observed != "" {
		return "In this case, " + p.Observed + "."
	}
	return text.AsSentence(p.Title)
}

// firstProblem shows a problem's title, its failing case and the advice on fixing it. Without room, a
// misread field loses the sentence on where the field belongs, since its marked bytes say that too.
func (s screen) firstProblem(p explain.Problem, folder string, hasCode, hasRoom bool) {
	if p.IsMisreading() && !hasRoom {
		p.What = ""
	}

	s.Wrap(s.Bold("1. "), s.Bold(caption(p)))

	if c := p.Case; c != nil {
		s.Gap()
		s.picture(newCaseView(c, folder), roomInVerdict(p, hasRoom))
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
	s.Indent(textIndent+"Read: ", p.Lesson)
}

// furtherProblems lists the titles of the remaining problems, followed by the next part to write.
func (s screen) furtherProblems(problems []explain.Problem, folder string) {
	for i, p := range problems {
		if p.Task != "" { // Unwritten parts come last, and only the first is mentioned.
			s.Wrap("", "Later, "+p.Task+".")
			return
		}
		s.Wrap(fmt.Sprintf("%d. ", i+2), text.AsSentence(p.Title)+" "+whereabouts(p, folder))
	}
}

// nextSteps suggests the commands that say more about the first problem.
func (s screen) nextSteps(r *Report, style Style, hasCode bool) {
	if style.HasKeys || style.Untrusted {
		return
	}

	var steps []string
	if len(r.Problems) > 0 && r.Problems[0].Worked != nil {
		gives := "the answer, worked out"
		if r.Problems[0].Case != nil && r.Traceable && !hasCode {
			gives = "your code on this case"
		}
		steps = append(steps, style.Command("hint")+" ("+gives+")")
	}
	s.inOneLine("More: ", ", ", append(steps, style.Command("report")+" (in a browser)"))
}

// inOneLine shows the items on one line if they fit, and otherwise each on a line of its own.
func (s screen) inOneLine(label, separator string, items []string) {
	if all := strings.Join(items, separator); text.Width(label+all) <= text.Columns {
		items = []string{all}
	}

	for _, item := range items {
		s.Indent(label, item)
		label = text.Pad("", len(label))
	}
}
