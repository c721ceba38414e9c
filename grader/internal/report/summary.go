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

// These limits keep a summary as small as WriteSummary promises.
const (
	maxSummaryProblems = 8
	maxInlineBytes     = 1 << 10
	maxCodeBytes       = 8 << 10
	maxCodeLines       = 120
	maxCodeLineBytes   = 2 << 10
)

// WriteSummary writes the report in Markdown, for the summary of a step in GitHub
// Actions. Links into the exercise begin with base, the address of the
// repository's files with a slash at the end; they are relative if it is empty.
//
// GitHub accepts at most 1 MiB. A summary stays below a quarter of that, however
// large the report is. Nothing in the report acts as Markdown or HTML: output of
// the program is in code blocks, and all other text is escaped.
func WriteSummary(w io.Writer, r *Report, base string) error {
	m := &markdown{}
	m.paragraph("## ", inline(r.Submission), ": "+strings.ToLower(r.VerdictInWords()))
	if r.Of > 0 {
		m.paragraph("", r.PointsInWords(), ".")
	}
	m.paragraph("", inline(r.SkippedInWords()), "")
	m.paragraph("", inline(r.Source), "")
	m.paragraph("**", inline(r.Next), "**")
	m.code(r.Build.Output)

	problems := r.ToFix()
	for _, p := range problems[:min(len(problems), maxSummaryProblems)] {
		m.problem(p, base, r.caseOf(p.Case))
	}
	m.rules(r)

	_, err := io.WriteString(w, m.String())
	return err
}

// markdown collects a summary.
type markdown struct{ strings.Builder }

// paragraph writes Markdown and an empty line. It writes nothing if there is no text.
func (m *markdown) paragraph(before, text, after string) {
	if text != "" {
		m.WriteString(before + text + after + "\n\n")
	}
}

func (m *markdown) problem(p explain.Problem, base string, view *caseView) {
	m.paragraph("### ", inline(titleWithID(p)), "")
	m.paragraph("", inline(p.What), "")
	m.code(details(p, ""))
	m.code(p.Code)
	m.paragraph("Hint: ", inline(p.Hint), "")

	file, heading, _ := strings.Cut(p.Lesson, "#")
	address := url.URL{Path: file, Fragment: heading}
	m.paragraph("Read: [", inline(p.Lesson), "](<"+base+address.String()+">)")

	s := newScreen(text.Style{})
	s.counterexample(smallCase, view)
	m.code(s.String())
}

func (m *markdown) rules(r *Report) {
	if !r.HasRun() {
		return
	}

	m.WriteString("| Rule | Tests | Points |\n| --- | ---: | ---: |\n")
	for _, rule := range r.rules() {
		fmt.Fprintf(m, "| %s | %d of %d | %s |\n", inline(rule.Label), rule.Passed, rule.Total, rule.PointsInWords())
	}
	fmt.Fprintf(m, "| **Total** | **%d of %d** | **%s** |\n\n", r.Passed, r.Total, r.PointsInWords())
}

// code writes a code block. Each line is indented, so no line of the code can end it.
func (m *markdown) code(code string) {
	code = strings.Trim(code, "\n")
	if code == "" {
		return
	}

	start := m.Len()
	lines := strings.Split(code, "\n")
	for i, line := range lines {
		if i == maxCodeLines || m.Len()-start > maxCodeBytes {
			fmt.Fprintf(m, "    ... and %s\n", text.Count(len(lines)-i, "more line"))
			break
		}
		m.WriteString("    " + text.TruncateBytes(text.Escape(line), maxCodeLineBytes) + "\n")
	}
	m.WriteString("\n")
}

var punctuation = regexp.MustCompile(`[[:punct:]]`)

// inline escapes text for use within a line of Markdown. A backslash before any
// punctuation character takes away its meaning.
func inline(s string) string {
	s = text.Escape(strings.Join(strings.Fields(s), " "))
	return punctuation.ReplaceAllString(text.TruncateBytes(s, maxInlineBytes), `\$0`)
}
