package report

import (
	"fmt"
	"io"
	"net/url"
	"regexp"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/text"
)

// These limits keep a summary below GitHub's maximum of 1 MiB.
const (
	maxSummaryProblems = 8
	maxInlineBytes     = 1 << 10
	maxCodeBytes       = 24 << 10
	maxCodeLineBytes   = 2 << 10
)

// WriteSummary writes the report in Markdown, as a step summary for GitHub Actions. base is the URL
// of the repository's files, ending in a slash, and is prepended to links into the exercise. If base
// is empty, the links are relative.
//
// The summary stays below GitHub's limit of 1 MiB, however large the report is. The report cannot
// inject Markdown or HTML: the program's output goes into code blocks, and all other text is escaped.
func WriteSummary(w io.Writer, r *Report, base string) error {
	m := &markdown{}
	heading := r.VerdictInWords()
	if r.Of > 0 {
		heading = r.PointsInWords() + ": " + strings.ToLower(heading)
	}
	m.paragraph("## ", heading, "")
	m.paragraph("Folder: ", inline(r.Folder), "")
	m.paragraph("", inline(r.Source), "")
	m.paragraph("", inline(r.BesideInWords()), "")
	m.paragraph("", inline(r.SkippedInWords()), "")
	for _, rule := range r.RuleStates() {
		if rule.isNow {
			m.paragraph("Now: ", inline(text.AsSentence(rule.Name)+" "+rule.Description), "")
		}
	}
	m.paragraph("**", inline(r.nextForStudentAtWork()), "**")
	for _, sentence := range r.RedefinitionsInWords() {
		m.paragraph("", inline(sentence), "")
	}
	m.code(r.Build.Output)

	problems := r.InWrittenCode()
	for _, p := range problems[:min(len(problems), maxSummaryProblems)] {
		m.problem(r, p, base)
	}
	if r.needsOnlyMoreCode() {
		m.lesson(r.Problems[0].Lesson, base)
	}
	m.rules(r)

	_, err := io.WriteString(w, m.String())
	return err
}

// markdown builds a Markdown document.
type markdown struct{ strings.Builder }

// paragraph writes Markdown and an empty line. It writes nothing if there is no text.
func (m *markdown) paragraph(before, text, after string) {
	if text != "" {
		m.WriteString(before + text + after + "\n\n")
	}
}

// problem writes a problem in full: its text, its failing case and its trace.
func (m *markdown) problem(r *Report, p explain.Problem, base string) {
	m.paragraph("### ", inline(titleWithID(p)), "")
	m.paragraph("", inline(p.What), "")
	m.paragraph("", inline(details(p, r.Folder)), "")
	m.code(p.Code)
	m.paragraph("Hint: ", inline(p.Hint), "")
	m.lesson(p.Lesson, base)

	s := newScreen(text.Style{})
	s.counterexample(smallCase, r.caseOf(p.Case))
	s.trace(p, r.Folder, "above")
	m.code(s.String())
}

// lesson writes a link to the Lesson of a problem.
func (m *markdown) lesson(link, base string) {
	address, err := url.Parse(link)
	if err != nil {
		m.paragraph("Read: ", inline(link), "")
		return
	}

	if address.IsAbs() {
		base = ""
	}
	m.paragraph("Read: [", inline(link), "](<"+base+address.String()+">)")
}

func (m *markdown) rules(r *Report) {
	if !r.HasRun() {
		return
	}

	m.WriteString("| Rule | Tests | Points |\n| --- | ---: | ---: |\n")
	for _, rule := range r.rules() {
		fmt.Fprintf(m, "| %s | %s | %s |\n", inline(rule.Label), rule.TestsInWords(), rule.PointsInWords())
	}
	fmt.Fprintf(m, "| **Total** | **%d of %d** | **%s** |\n\n", r.Passed, r.Total, r.PointsInWords())
}

// code writes a code block. It indents the block instead of fencing it, so that the code cannot close
// the block early.
func (m *markdown) code(code string) {
	code = strings.Trim(code, "\n")
	if code == "" {
		return
	}

	start := m.Len()
	lines := strings.Split(code, "\n")
	for i, line := range lines {
		if m.Len()-start > maxCodeBytes {
			fmt.Fprintf(m, "    ... and %s\n", text.Count(len(lines)-i, "more line"))
			break
		}
		m.WriteString("    " + text.TruncateBytes(text.Escape(line), maxCodeLineBytes) + "\n")
	}
	m.WriteString("\n")
}

var punctuation = regexp.MustCompile(`[[:punct:]]`)

// inline escapes text for use within a line of Markdown. It puts a backslash before every punctuation
// character, which makes Markdown treat the character literally.
func inline(s string) string {
	s = text.Escape(strings.Join(strings.Fields(s), " "))
	return punctuation.ReplaceAllString(text.TruncateBytes(s, maxInlineBytes), `\$0`)
}
