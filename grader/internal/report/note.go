package report

import (
	"fmt"
	"io"
	"regexp"
	"strings"

	"muster/grader/internal/text"
)

// WriteNote writes a short note to the student in Markdown: what was graded, what to fix
// first, where points were lost, and why the student may have seen another score. It can be
// sent by mail or pasted as a comment.
func WriteNote(w io.Writer, r *Report) error {
	n := &note{report: r}
	n.result()
	n.paragraph("", plain(strings.Join(r.RedefinitionsInWords(), " ")), "")
	n.firstProblem()
	n.list("Also to fix:", n.otherProblems())
	n.code(r.Build.Output)

	for _, list := range r.scoreReasons() {
		n.list(list.Title+":", list.Lines)
	}
	if r.Verdict == Fail {
		n.list("These tests fail:", n.failingTests())
	}

	_, err := io.WriteString(w, strings.TrimSpace(n.String())+"\n")
	return err
}

// A note accumulates the Markdown that WriteNote writes.
type note struct {
	markdown
	report *Report
}

func (n *note) result() {
	r := n.report
	score := ""
	switch {
	case r.InGradebook != "":
		score = "**" + plain(r.InGradebook) + "** "
	case r.Verdict == SetByHand:
		score = "**" + plain(r.Next) + "** "
	case r.Verdict != NotGraded:
		score = "**" + text.Capitalize(r.PointsInWords()) + ".** "
	}
	if adjustments := r.adjustmentList(); adjustments.Lines != nil {
		n.paragraph("", strings.TrimSpace(score), "")
		n.list(adjustments.Title+":", adjustments.Lines)
		score = ""
	}

	switch r.Verdict {
	case SetByHand:
		n.paragraph("", strings.TrimSpace(score), "")
	case NotGraded:
		n.paragraph("", strings.TrimSpace(score), "")
		n.notGraded()
	default:
		n.graded(score)
	}
}

func (n *note) notGraded() {
	r := n.report
	n.paragraph("**Not graded.** ", plain(r.Next), "")
	n.paragraph("", plain(r.Source), "")
	if r.ToFix() != nil {
		n.paragraph("", plain(r.announce(whereabouts(r.Problems[0], r.Folder))), "")
	}
}

// graded writes the result of the tests. score is Markdown with which to begin, or "".
func (n *note) graded(score string) {
	r := n.report
	if r.GradebookDiffers {
		score += "The tests give " + r.PointsInWords() + ". "
	}
	n.paragraph(score, plain(r.Comment()), "")
	if r.Source != "" {
		n.paragraph("", plain(r.Source), "")
	} else {
		n.paragraph("Graded the program in ", plain(r.Submission), ".")
	}
}

func (n *note) firstProblem() {
	problems := n.report.ToFix()
	if len(problems) == 0 {
		return
	}

	n.paragraph("", plain(problems[0].What), "")
	n.paragraph("**Hint:** ", plain(problems[0].Hint), "")
	n.paragraph("**Read:** ", plain(problems[0].Lesson), "")
}

func (n *note) otherProblems() []string {
	var lines []string
	for i, p := range n.report.ToFix() {
		if i > 0 {
			lines = append(lines, strings.TrimSpace(text.AsSentence(p.Title)+" "+whereabouts(p, n.report.Folder)))
		}
	}
	return lines
}

// list writes a title and its items, or nothing if there are none.
func (n *note) list(title string, items []string) {
	if len(items) == 0 {
		return
	}

	n.paragraph("**", title, "**")
	for _, item := range items {
		n.WriteString("- " + plain(item) + "\n")
	}
	n.WriteString("\n")
}

// failingTests names the first failing tests of each rule, with their places. It leaves out a test whose
// place is withheld, as in a hidden rule or with the disclosure Counts.
func (n *note) failingTests() []string {
	const maxPerRule = 5 // This keeps the note short enough for a comment.

	var lines []string
	for _, rule := range n.report.rules() {
		var failing []string
		for _, test := range rule.WithResult(false) {
			if test.Place.File != "" && !test.Optional && test.Status != NotRun && rule.isWritten {
				failing = append(failing, fmt.Sprintf("%s (%s)", test.Name, test.Place))
			}
		}

		if more := len(failing) - maxPerRule; more > 1 {
			failing = append(failing[:maxPerRule], fmt.Sprintf("and %d more of %s", more, rule.Label))
		}
		lines = append(lines, failing...)
	}
	return lines
}

// markup matches the characters that Markdown may treat as formatting. It does not match an
// underscore inside a word, which Markdown leaves alone.
var markup = regexp.MustCompile("[\\\\`*\\[\\]<>|&]|\\b_+|_+\\b")

// plain escapes text so that Markdown displays it literally. It leaves most punctuation alone,
// because some platforms show comments as plain text, where the backslashes would be visible.
func plain(s string) string { return markup.ReplaceAllStringFunc(text.EscapeLine(s), inline) }
