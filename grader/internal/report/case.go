package report

import (
	"fmt"
	"slices"
	"strings"

	"muster/grader/internal/explain"
	"muster/grader/internal/explain/mistake/misread"
	"muster/grader/internal/kafka/wire"
	"muster/grader/internal/text"
)

// A caseView arranges an explain.Drawing in rows and fields. Both the terminal and the HTML page draw
// a failing case from it.
type caseView struct {
	explain.Drawing
	ExpectedLabel string
	GotLabel      string

	// OnlyAnswer leaves out the request and the expected answer.
	OnlyAnswer bool

	// Passes is true if the program's answer is correct.
	Passes bool

	// Input has the raw JSON requests. It is nil for students who use a starter's main.
	Input []string

	// folder is the program's folder. The file name in Place is relative to it.
	folder string
}

// newCaseView returns the view of a drawing, or nil if c is nil.
func newCaseView(c *explain.Drawing, folder string) *caseView {
	if c == nil {
		return nil
	}

	v := &caseView{Drawing: *c, ExpectedLabel: "expected", GotLabel: "yours", folder: folder}
	v.Printed = foldRepeats(c.Printed, c.PrintsMore)
	if c.OneOf {
		v.ExpectedLabel = "could be"
	}
	return v
}

// caseOf is like newCaseView, but adds the raw JSON requests for students who wrote their own main.
func (r *Report) caseOf(c *explain.Drawing) *caseView {
	v := newCaseView(c, r.Folder)
	if v != nil && !r.UsesStarter {
		v.Input = strings.Split(strings.TrimSpace(c.Earlier+"\n"+c.Request), "\n")
	}
	return v
}

// A cell without an owner shows noOwner, or noPartition if the partition does not exist.
const (
	noOwner     = "nobody"
	noPartition = "no such"
)

// A row lists the owners of a topic's partitions, either in one answer or at the start of one round.
type row struct {
	Label string
	Cells []rowCell
}

type rowCell struct {
	Owners []string
	Empty  string // Empty is the text to show if there are no owners.
	Wrong  bool
}

// Rows returns the table rows for one topic: the earlier owners of its partitions, if any, then the
// expected answer and the program's answer.
func (v *caseView) Rows(strip explain.Strip) []row {
	var rows []row
	add := func(label string, isJudged bool, owners func(explain.Cell) []string) {
		r := row{Label: label}
		for _, c := range strip.Cells {
			cell := rowCell{Owners: owners(c), Empty: noOwner, Wrong: isJudged && c.Wrong}
			if !c.Exists {
				cell.Empty = noPartition
			}
			r.Cells = append(r.Cells, cell)
		}
		rows = append(rows, r)
	}

	if len(strip.Cells) == 0 {
		return nil
	}
	for i := range strip.Cells[0].Earlier {
		label := "before"
		if i > 0 {
			label = fmt.Sprint("round ", i)
		}
		add(label, false, func(c explain.Cell) []string { return c.Earlier[i] })
	}
	if v.ExpectedDrawn && !v.OnlyAnswer {
		add(v.ExpectedLabel, false, func(c explain.Cell) []string { return c.Expected })
	}
	if v.GotDrawn {
		add(v.GotLabel, true, func(c explain.Cell) []string { return c.Got })
	}
	return rows
}

// HasCorrectOwners reports whether both answers are drawn in full and give each partition the same
// owners. That happens, for example, if the only error is a missing member without partitions. The
// table can then be omitted, since two equal rows would only distract from the error.
func (v *caseView) HasCorrectOwners() bool {
	// A strip with more cells than this may have been shortened, which could hide a difference.
	const few = 9

	for _, strip := range v.Strips {
		if len(strip.Cells) > few || slices.ContainsFunc(strip.Cells, func(c explain.Cell) bool { return c.Wrong }) {
			return false
		}
	}
	return v.ExpectedDrawn && v.GotDrawn && !v.OneOf && !v.Passes
}

// Colour returns the CSS class in style.css that colours the member with this mark.
func (v *caseView) Colour(mark string) string {
	const colours = 8 // Larger groups reuse the colours, so only the marks tell members apart.
	i := slices.IndexFunc(v.Members, func(m explain.Member) bool { return m.Mark == mark })
	return fmt.Sprint("owner-", i%colours+1)
}

// A fieldView is one field of a subscription, taken either from the request's bytes or from an
// answer.
type fieldView struct {
	Part   string // Part is one of subscriptionParts, or "".
	Offset int    // Offset is the position of the field's first byte.
	Hex    string
	Path   string
	Text   string
	Wrong  bool

	// Before, Taken and After are the three pieces of Hex, if the program takes some of its bytes for a
	// misread field. Otherwise they are empty.
	Before, Taken, After string
}

// splitAround sets Before, Taken and After.
func (f *fieldView) splitAround(taken misread.Span) {
	const perByte = len("00 ")

	start := max(0, perByte*(taken.Start-f.Offset))
	end := min(len(f.Hex), perByte*(taken.End-f.Offset)-len(" "))
	if start < end {
		f.Before, f.Taken, f.After = f.Hex[:start], f.Hex[start:end], f.Hex[end:]
	}
}

// Label returns the name and the value of a field in a few words.
func (f fieldView) Label() string {
	switch {
	case f.Path == "topics.count":
		return "count " + f.Text
	case f.Path == "userData.length":
		return "data length " + f.Text
	case strings.HasSuffix(f.Path, ".length"):
		return "length " + f.Text
	case f.Path == "userData":
		return "data"
	case f.Path == "version":
		return "version " + f.Text
	}
	return f.Text
}

var subscriptionParts = []string{"version", "topics", "userData"}

// Fields returns the fields of the subscription, followed by any leftover bytes.
func (v *caseView) Fields() []fieldView {
	b := v.Bytes
	if b == nil || v.OnlyAnswer {
		return nil
	}

	fields := slices.Clone(b.Fields)
	end := 0
	for _, f := range fields {
		end = f.Offset + f.Length
	}
	if end < len(b.Hex) {
		fields = append(fields, wire.Field{Offset: end, Length: len(b.Hex) - end, Value: "(the rest)"})
	} else if b.Wrong != "" && b.Mark >= end {
		fields = append(fields, wire.Field{Offset: b.Mark, Value: "(the bytes end here)"})
	}

	var views []fieldView
	for i, f := range fields {
		isEmptyName := f.Length == 0 && i < len(fields)-1
		views = append(views, fieldView{
			Part:   f.Path[:strings.IndexAny(f.Path+".", ".[")],
			Offset: f.Offset,
			Hex:    strings.Join(b.Hex[min(f.Offset, len(b.Hex)):min(f.Offset+f.Length, len(b.Hex))], " "),
			Path:   f.Path,
			Text:   f.Value,
			Wrong:  b.Wrong != "" && f.Offset == b.Mark && !isEmptyName,
		})
		views[i].splitAround(b.Taken)
	}
	return views
}

// Misreading returns the sentence that says which bytes the program takes for a field, or "".
func (v *caseView) Misreading() string {
	if v.Bytes == nil || !v.Bytes.Misread {
		return ""
	}
	return text.Capitalize(v.Bytes.Wrong) + "."
}

// An answerView is an answer that is shown as text, because the table of partitions cannot show it.
type answerView struct {
	Label string
	Text  string

	// Raised names the line that raised an error, such as " at decode.py:12". It may be empty.
	Raised string

	// Fields has Text split into fields, if the answer is a subscription.
	Fields []fieldView
}

// Answers returns the answers to show as text: the expected answer and the program's, except for any
// that the table of partitions already shows.
func (v *caseView) Answers() []answerView {
	expected := answerView{Label: v.ExpectedLabel, Text: v.Expected}
	got := answerView{Label: v.GotLabel, Text: v.Got}
	if v.Outcome == explain.Error && v.Place.IsKnown() {
		got.Raised = " at " + v.Place.In(v.folder).String()
	}
	if b := v.Bytes; b != nil {
		for i, field := range b.Expected {
			expected.Fields = append(expected.Fields, fieldView{Part: subscriptionParts[i], Text: field})
		}
		for i, field := range b.Got {
			isWrong := b.Expected != nil && field != b.Expected[i]
			got.Fields = append(got.Fields, fieldView{Part: subscriptionParts[i], Text: field, Wrong: isWrong})
		}
	}

	var answers []answerView
	if !v.ExpectedDrawn && !v.OnlyAnswer {
		answers = append(answers, expected)
	}
	if !v.GotDrawn {
		answers = append(answers, got)
	}
	return answers
}
