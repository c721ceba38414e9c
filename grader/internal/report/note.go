package report

import (
	"io"
	"regexp"
	"strings"

	"muster/grader/internal/text"
)

// WriteNote writes a short note to the student in Markdown: how far the program is,
// and what to fix first. It can be sent by mail or pasted as a comment.
func WriteNote(w io.Writer, r *Report) error {
	m := &markdown{}
	score := ""
	if r.Of > 0 {
		score = "**" + r.PointsInWords() + ".** "
	}
	m.paragraph(score, plain(r.Next), "")
	if problems := r.ToFix(); len(problems) > 0 {
		first := problems[0]
		m.paragraph("", plain(first.What), "")
		m.paragraph("**Hint:** ", plain(first.Hint), "")
		if file, heading, _ := strings.Cut(first.Lesson, "#"); heading != "" {
			m.paragraph("**Read:** \"", strings.ToUpper(heading[:1])+strings.ReplaceAll(heading[1:], "-", " "), "\" in "+file)
		}
	}
	m.code(r.Build.Output)
	_, err := io.WriteString(w, strings.TrimSpace(m.String())+"\n")
	return err
}

var markup = regexp.MustCompile("[\\\\`*_\\[\\]<>|&]")

// plain escapes text so that it shows in Markdown as it is. It leaves most
// punctuation alone, because some platforms show comments as plain text.
func plain(s string) string { return markup.ReplaceAllString(text.EscapeLine(s), `\$0`) }
