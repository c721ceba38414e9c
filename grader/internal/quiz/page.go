package quiz

import (
	"bytes"
	"embed"
	"fmt"
	"html/template"
	"slices"
	"strings"

	"muster/grader/internal/kafka/group"
	"muster/grader/internal/report"
	"muster/grader/internal/text"
)

//go:embed quiz.css input.tmpl sheets.tmpl key.tmpl
var pageFiles embed.FS

var pageFunctions = template.FuncMap{
	"mark":       func() string { return mark },
	"styleSheet": func() template.CSS { return template.CSS(report.StyleSheet) },

	// number returns the number of a question, from the indexes of its page and its place on that page.
	"number": func(page, i int) int { return page*perPage + i + 1 },

	"hex":      func(b []byte) []string { return strings.Fields(fmt.Sprintf("% x", b)) },
	"alphabet": func() []string { return strings.Split(letters, "") },
	"names":    group.Names,
	"userData": group.UserData,
	"join":     strings.Join,
	"share":    share,
	"sortedIDs": func(members []group.Member) []string {
		var ids []string
		for _, m := range members {
			ids = append(ids, m.ID)
		}
		return slices.Sorted(slices.Values(ids))
	},
	"shorten": text.TruncateMiddle,
}

// page returns the page of the template with the given name.
func (q *Quiz) page(name string) ([]byte, error) {
	// A case is drawn by a template of its own, which has no other way to the syllabus.
	syllabus := template.FuncMap{"syllabus": func() Syllabus { return q.Syllabus }}

	templates, err := template.New("").Funcs(pageFunctions).Funcs(syllabus).ParseFS(pageFiles, "*")
	if err != nil {
		return nil, err
	}
	var page bytes.Buffer
	err = templates.ExecuteTemplate(&page, name, q)
	return page.Bytes(), err
}

// Checksum covers the questions and answers of all sheets, but not the values beside the code. Those can differ from
// one run to the next, as the order of a map does.
func (q *Quiz) Checksum() string {
	var parts []string
	for _, s := range q.Sheets {
		parts = append(parts, checksum(s.Student, s.Cases, s.Excerpt.withoutValues(), s.Code, s.Reason))
	}
	return checksum(parts)
}

// share returns a line for each topic with a member's partitions, or nil if the assignment lacks the member.
func share(a group.Assignment, id string, topics []group.Topic) []string {
	owned, isMember := a[id]
	if !isMember {
		return nil
	}

	var lines []string
	for _, t := range topics {
		numbers := strings.Trim(fmt.Sprint(owned[t.Name]), "[]")
		if numbers == "" {
			numbers = "–"
		}
		lines = append(lines, t.Name+": "+numbers)
	}
	return lines
}

// Line returns the words for a line of the excerpt, such as "line 12" or "line 12 of helper.py".
func (e *Excerpt) Line(at text.Place) string {
	const maxFile = 30 // columns

	if e.HasSeveralFiles() {
		return fmt.Sprintf("line %d of %s", at.Line, text.TruncateMiddle(at.File, maxFile))
	}
	return fmt.Sprint("line ", at.Line)
}

// A wordedQuestion is a question with the words for its line and its run.
type wordedQuestion struct {
	Question
	Line, Ordinal string
}

// ordinals has a word for each run of a line that a question can be about.
var ordinals = []string{"first", "second", "third", "fourth", "fifth", "sixth"}

// Worded returns one of the excerpt's questions with its words.
func (e *Excerpt) Worded(q Question) wordedQuestion {
	worded := wordedQuestion{Question: q, Line: e.Line(q.Place)}
	if q.Variable != "" {
		worded.Ordinal = ordinals[q.Time-1]
	}
	return worded
}

// AsksAbout reports whether a question is about a line.
func (e *Excerpt) AsksAbout(line Line) bool {
	return slices.ContainsFunc(e.Questions, func(q Question) bool { return q.Place == line.Place })
}
