package quiz

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/text"
)

// An Excerpt is the part of a student's program that runs for an input, with two questions on it. Its texts are safe
// to print.
type Excerpt struct {
	Input group.Request

	// Entry is the first line of the function that gets the input.
	Entry text.Place

	// Lines has the code, without comments and empty lines.
	Lines []Line

	Questions []Question
}

// A Line is a line of an Excerpt.
type Line struct {
	text.Place
	Indent int // Indent is in columns.
	Code   string

	// Did says what the line did; see trace.Line.
	Did string
}

// The code on a sheet has at most so many rows and columns; see the class code in quiz.css.
const maxRows, maxColumns = 54, 96

// IsShort reports whether the rows can be further apart, and still leave room for notes.
func (e *Excerpt) IsShort() bool { return len(e.Rows()) <= maxRows*2/3 }

// A Row is a row of the code on a sheet. A line takes several if it is long.
type Row struct {
	File   string // File is set only in a row that names the file of those below it.
	Number int    // Number is set only in the first row of a line.
	Text   string
}

// Rows returns the code as a sheet shows it.
func (e *Excerpt) Rows() []Row {
	const continued = 4 // The further rows of a line are indented by so many columns.

	var rows []Row
	for i, line := range e.Lines {
		if e.HasSeveralFiles() && (i == 0 || line.File != e.Lines[i-1].File) {
			rows = append(rows, Row{File: text.TruncateMiddle(line.File, maxColumns)})
		}

		indent, number := text.Pad("", line.Indent), line.Line
		for rest := line.Code; rest != ""; indent, number = text.Pad("", line.Indent+continued), 0 {
			first := rest
			if width := maxColumns - len(indent); text.Width(rest) > width {
				first, _ = text.Split(rest, width)
			}
			rest = rest[len(first):]
			rows = append(rows, Row{Number: number, Text: indent + first})
		}
	}
	return rows
}

// HasSeveralFiles reports whether the number of a line needs the name of its file.
func (e *Excerpt) HasSeveralFiles() bool { return e.Lines[0].File != e.Lines[len(e.Lines)-1].File }

var instanceID = regexp.MustCompile(`(?i)instance_?id`)

// ReadsInstanceID reports whether the code mentions a field of a member that the input does not show.
func (e *Excerpt) ReadsInstanceID() bool {
	return slices.ContainsFunc(e.Lines, func(l Line) bool { return instanceID.MatchString(l.Code) })
}

// withoutValues returns the excerpt without the values beside its lines, which may differ from one run to the next.
func (e *Excerpt) withoutValues() any {
	if e == nil {
		return nil
	}
	return []any{e.Input, e.Rows(), e.Questions}
}

// excerpt returns the code of the recording's first call, without questions.
func (s source) excerpt(input group.Request) (*Excerpt, error) {
	listed, err := s.listedLines()
	if err != nil {
		return nil, err
	}

	e := &Excerpt{Input: input, Entry: s.Calls[0].Events[0].Place}
	if function, _ := s.language.Function(input.Op); s.nameOf(e.Entry) != function {
		return nil, errNotInSight // Under another name, the function may get more than the input.
	}

	shown := s.withDefinitions(listed)
	for _, at := range slices.SortedFunc(maps.Keys(shown), e.compare) {
		switch code := s.line(at); {
		case code == "":
		case !s.fits(at) || len(e.Lines) == maxRows:
			return nil, errTooLong
		case s.isOutOfSight(at, shown[at]):
			return nil, errNotInSight
		default:
			did := strings.Join(listed[at].Visits, ", then ")
			if listed[at].NeverRan {
				did = "never ran"
			}
			place := text.Place{File: text.EscapeLine(at.File), Line: at.Line}
			e.Lines = append(e.Lines, Line{Place: place, Indent: s.indent(at), Code: text.EscapeLine(code), Did: did})
		}
	}

	switch {
	case len(e.Rows()) > maxRows:
		return nil, errTooLong
	case s.hasFixedHashOrder(s.Calls[0]):
		return nil, errNotInSight
	}
	return e, nil
}

// listedLines returns the lines of the listing that have code. It returns an error if they cannot be an excerpt.
func (s source) listedLines() (map[text.Place]trace.Line, error) {
	listed := map[text.Place]trace.Line{}
	for _, line := range s.Listing {
		at := text.Place{File: line.File, Line: line.Number}
		if s.files[at.File] == nil { // The name of the file has been escaped.
			return nil, errNotRecorded
		}
		if s.line(at) != "" {
			listed[at] = line
		}
	}

	switch {
	case len(listed) == 0 || s.Calls[0].Events == nil:
		return nil, errNoQuestion
	case len(listed) > maxRows:
		return nil, errTooLong
	}
	return listed, nil
}

// fits reports whether a line takes only a few rows of a sheet.
func (s source) fits(at text.Place) bool {
	return len(s.line(at)) <= 4*maxColumns && s.indent(at) <= maxColumns/2
}

// compare sorts lines as they are on a sheet, which begins with the file of the Entry.
func (e *Excerpt) compare(a, b text.Place) int {
	switch {
	case a.File == b.File:
		return a.Line - b.Line
	case a.File == e.Entry.File:
		return -1
	case b.File == e.Entry.File:
		return 1
	}
	return strings.Compare(a.File, b.File)
}
