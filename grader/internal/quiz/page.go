package quiz

import (
	"bytes"
	"cmp"
	"embed"
	"fmt"
	"html/template"
	"maps"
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
	"table":    table,
	"shorten":  text.TruncateMiddle,
}

// page returns the page of the template with the given name.
func (q *Quiz) page(name string) ([]byte, error) {
	// A case or a sheet is drawn by a template of its own, which has no other way to the quiz.
	aboutQuiz := template.FuncMap{"syllabus": func() Syllabus { return q.Syllabus }, "sitting": q.Code}

	templates, err := template.New("").Funcs(pageFunctions).Funcs(aboutQuiz).ParseFS(pageFiles, "*")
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

// table returns an assignment as a sheet asks for it: the headings, and then a row for each of its members.
func table(req group.Request, a group.Assignment) [][]string {
	rows := [][]string{{"member id"}}
	for _, t := range req.Topics {
		rows[0] = append(rows[0], t.Name)
	}

	for _, id := range slices.Sorted(maps.Keys(a)) {
		row := []string{id}
		for _, t := range req.Topics {
			row = append(row, cmp.Or(strings.Trim(fmt.Sprint(a[id][t.Name]), "[]"), "–"))
		}
		rows = append(rows, row)
	}
	return rows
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
	return wordedQuestion{Question: q, Line: e.Line(q.Place), Ordinal: ordinals[q.Time-1]}
}

// AsksAbout reports whether a question is about a line.
func (e *Excerpt) AsksAbout(line Line) bool {
	return slices.ContainsFunc(e.Questions, func(q Question) bool { return q.Place == line.Place })
}
