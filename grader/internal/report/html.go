package report

import (
	"bytes"
	"embed"
	"fmt"
	"html/template"
	"io"
	"slices"
	"strings"

	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

//go:embed *.tmpl *.css class.js
var templateFiles embed.FS

// StyleSheet has the colours and the common parts of all pages.
//
//go:embed style.css
var StyleSheet []byte

// templates are the templates of all pages. html/template escapes whatever a
// report holds, wherever it is put.
var templates = template.Must(template.New("").Funcs(template.FuncMap{
	"escape":            text.EscapeLine,
	"verdictInSentence": verdictInSentence,
	"studentPage":       studentPage,
}).ParseFS(templateFiles, "*.tmpl", "*.css", "class.js"))

// WriteHTML writes the report as one HTML page that needs no other file and no
// script. Parts that the report does not have leave no gap.
func WriteHTML(w io.Writer, r *Report) error {
	p := reportPage{Report: r, Rules: r.rules()}
	places := r.Places
	for _, m := range r.problems() {
		v := problemView{Mistake: m, Reading: findLesson(m.Lesson), Case: newCaseView(smallestCase, m.Case, r.StartCommand)}
		if m.Case != nil && strings.Contains(m.Detail, m.Case.Got) {
			v.Detail = "" // the case has it
		}
		if len(places) > 0 && places[0].Level == m.Level {
			v.Place, places = &places[0], nil
		}
		p.Problems = append(p.Problems, v)
	}
	if next := r.next(); next != nil && r.Verdict == Fail && len(p.Problems) == 0 {
		p.Reading = findLesson(next.Lesson)
	}
	return writePage(w, "report", p)
}

// writePage executes a template. If that fails, it writes nothing.
func writePage(w io.Writer, name string, data any) error {
	var page bytes.Buffer
	if err := templates.ExecuteTemplate(&page, name, data); err != nil {
		return err
	}
	_, err := page.WriteTo(w)
	return err
}

// reportPage is what the template of a report shows.
type reportPage struct {
	*Report
	Problems []problemView
	Rules    []rule
	Reading  *lesson // what the exercise says about the next level, if nothing is to fix
}

// problemView is something to fix.
type problemView struct {
	Mistake
	Case    *caseView
	Place   *Place  // the line to look at, or nil
	Reading *lesson // what the exercise says about it, or nil
}

// caseView is a counterexample as the page shows it.
type caseView struct {
	Title string
	Counterexample
	Colours              map[string]string // the class of each member in style.css, by the mark
	Kafka, Yours         []memberShare     // see orders
	Signs                string            // explains the signs in Strips
	Fields               []fieldView       // of Bytes
	KafkaSays, YoursSays []fieldView       // the answers about Bytes, unless they are errors
	TryIt, Command       string
}

// newCaseView returns nil if there is no case.
func newCaseView(title string, c *Counterexample, start string) *caseView {
	const colours = 8 // more members share them, and only their marks differ
	if c == nil {
		return nil
	}
	v := &caseView{Title: title, Counterexample: *c, Colours: map[string]string{}, Signs: signs(c.Strips)}
	v.TryIt, v.Command = tryIt(c.Request, start)
	v.Kafka, v.Yours = c.orders()
	for i, m := range c.Members {
		v.Colours[m.Mark] = fmt.Sprintf("owner-%d", i%colours+1)
	}
	if b := c.Bytes; b != nil {
		v.Fields = b.views()
		v.KafkaSays, v.YoursSays = answerViews(b.Expected, nil), answerViews(b.Got, b.Expected)
	}
	return v
}

// fieldView is a field of a subscription, or what an answer says about it.
type fieldView struct {
	Part       string // version, topics or userData
	Hex        string
	Path, Text string
	Wrong      bool
}

// answerViews returns what an answer says, and where it differs from Kafka's. Either
// is empty if the answer is an error.
func answerViews(answer, kafka []string) []fieldView {
	var out []fieldView
	for i, text := range answer {
		part, _, _ := strings.Cut(text, " ")
		out = append(out, fieldView{Part: part, Text: text, Wrong: i < len(kafka) && kafka[i] != text})
	}
	return out
}

// views returns the fields, and after them the bytes that were not read.
func (b Bytes) views() []fieldView {
	fields, end := slices.Clone(b.Fields), 0
	for _, f := range fields {
		end = f.Offset + f.Length
	}
	if end < len(b.Hex) {
		fields = append(fields, wire.Field{Offset: end, Length: len(b.Hex) - end, Value: "not read"})
	} else if b.Wrong != "" && b.Mark >= end {
		fields = append(fields, wire.Field{Offset: b.Mark, Value: "the bytes end here"})
	}
	var out []fieldView
	for i, f := range fields {
		v := fieldView{Path: f.Path, Text: f.Value}
		v.Part = f.Path[:strings.IndexAny(f.Path+".", ".[")]
		v.Hex = strings.Join(b.Hex[min(f.Offset, len(b.Hex)):min(f.Offset+f.Length, len(b.Hex))], " ")
		isEmptyName := f.Length == 0 && i < len(fields)-1
		v.Wrong = b.Wrong != "" && f.Offset == b.Mark && !isEmptyName
		out = append(out, v)
	}
	return out
}
