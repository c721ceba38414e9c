package quiz

import (
	"errors"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/kafka/group"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// An Excerpt is the part of a student's program that runs for an input, with two questions on it. Its texts are safe
// to print.
type Excerpt struct {
	Input group.Request

	// Entry is the first line of the function that gets the input.
	Entry text.Place

	// Lines has the code, without empty lines and those that are only a comment.
	Lines []trace.Line

	Questions []Question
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
	const maxDepth, levelWidth, continued = 10, 3, "    "

	var rows []Row
	for i, line := range e.Lines {
		if e.HasSeveralFiles() && (i == 0 || line.File != e.Lines[i-1].File) {
			rows = append(rows, Row{File: text.TruncateMiddle(line.File, maxColumns)})
		}

		indent := text.Pad("", levelWidth*min(line.Depth, maxDepth))
		first, rest := breakRow(indent + line.Code)
		rows = append(rows, Row{Number: line.Number, Text: first})
		for rest != "" {
			first, rest = breakRow(indent + continued + rest)
			rows = append(rows, Row{Text: first})
		}
	}
	return rows
}

// breakRow returns as much of some code as fits a row, and the rest. It breaks after a space in the second half of the
// row, if there is one.
func breakRow(code string) (first, rest string) {
	if text.Width(code) <= maxColumns {
		return code, ""
	}
	first, _ = text.Split(code, maxColumns)
	if space := strings.LastIndexByte(first, ' '); space > maxColumns/2 {
		first = first[:space+1]
	}
	return first, code[len(first):]
}

// HasSeveralFiles reports whether the number of a line needs the name of its file.
func (e *Excerpt) HasSeveralFiles() bool { return e.Lines[0].File != e.Lines[len(e.Lines)-1].File }

var instanceID = regexp.MustCompile(`(?i)instance_?id`)

// ReadsInstanceID reports whether the code mentions a field of a member that the input does not show.
func (e *Excerpt) ReadsInstanceID() bool {
	return slices.ContainsFunc(e.Lines, func(l trace.Line) bool { return instanceID.MatchString(l.Code) })
}

// withoutValues returns the excerpt without the values beside its lines, which may differ from one run to the next.
func (e *Excerpt) withoutValues() any {
	if e == nil {
		return nil
	}
	return []any{e.Input, e.Rows(), e.Questions}
}

// Each of these errors completes a sentence such as "The assignor ...".
var (
	errTooLong    = errors.New("does not fit on a page")
	errNotInSight = errors.New("may depend on something that a sheet cannot show, such as chance, a thread, " +
		"a cache or the order of a set")
)

// excerpt returns the code of the recording's first call, without questions.
func (s source) excerpt(input group.Request) (*Excerpt, error) {
	const maxLine = 4 * maxColumns // A listing cuts off a line that is much longer.

	e := &Excerpt{Input: input}
	for _, line := range s.withClasses(s.Listing) {
		if len(line.Code) > maxLine {
			return nil, errTooLong
		}
		if strings.TrimSpace(string(s.language.WithoutComments([]byte(line.Code)))) != "" {
			e.Lines = append(e.Lines, line)
		}
	}

	switch {
	case e.Lines == nil || s.Calls[0].Events == nil:
		return nil, errNoQuestion
	case len(e.Rows()) > maxRows:
		return nil, errTooLong
	case slices.ContainsFunc(e.Lines, s.isOutOfSight):
		return nil, errNotInSight
	}
	entry := s.Calls[0].Events[0].Place
	e.Entry = text.Place{File: text.EscapeLine(entry.File), Line: entry.Line}
	return e, nil
}

var classHeader = regexp.MustCompile(`^(\w+\s+)*(class|record|enum|interface)\s`)

// withClasses returns a listing with the first line of each class above its members, which it indents. A listing has
// only the members, so that a field would look like a global variable.
func (s source) withClasses(listing []trace.Line) []trace.Line {
	var lines []trace.Line
	var class text.Place
	for _, line := range listing {
		if line.Depth == 0 && line.Code != "" {
			around := s.classAround(text.Place{File: line.File, Line: line.Number})
			if around.IsKnown() && around != class {
				code := text.EscapeLine(s.line(around))
				lines = append(lines, trace.Line{File: around.File, Number: around.Line, Code: code})
			}
			class = around
		}
		if class.IsKnown() {
			line.Depth++
		}
		lines = append(lines, line)
	}
	return lines
}

// classAround returns the nearest line above that is indented less, if that begins a class. Otherwise it returns the
// zero Place.
func (s source) classAround(at text.Place) text.Place {
	file := s.Source[at.File]
	if file == nil {
		return text.Place{}
	}

	indentOf := func(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }
	indent := indentOf(file[at.Line-1])
	for at.Line--; at.Line > 0 && indent > 0; at.Line-- {
		if code := s.line(at); code != "" && code != "{" && indentOf(file[at.Line-1]) < indent {
			if classHeader.MatchString(code) {
				return at
			}
			break
		}
	}
	return text.Place{}
}

var (
	// unpredictable matches code that uses chance, a clock or threads. Repeating a call may not show that, since the
	// generator may have a fixed seed, and a race may be rare.
	unpredictable = regexp.MustCompile(
		`(?i:\b(rand|random|shuffle|secrets|time|thread|threading|executors?|await)\s*[.(])|` +
			`\b(Date|Random|Thread|parallel|parallelStream|currentTimeMillis|nanoTime)\b|^go\s`)

	// numberSet matches the code for a hash table of numbers, or such a table as Python prints it. Other names and hash
	// seeds do not change its order.
	numberSet = regexp.MustCompile(
		`\bset\(range\(|\b(Set|Map|HashSet|HashMap)<\s*(Integer|Long)|[=(\[ ]\{\d+, \d+[,}]`)

	// cache matches a decorator of Python that keeps a function from running again. A listing has no decorators.
	cache = regexp.MustCompile(`^\s*@.*cache`)
)

// isOutOfSight reports whether a line of the listing can make the call depend on something that the sheet lacks.
func (s source) isOutOfSight(line trace.Line) bool {
	at := text.Place{File: line.File, Line: line.Number}
	file, isKnown := s.Source[at.File]
	if !isKnown { // The name of the file has been escaped.
		return true
	}

	code := s.line(at)
	_, beginsFunction := s.Functions[at]
	isGlobal := !beginsFunction && !s.functionAround(at).IsKnown() && !classHeader.MatchString(code)
	switch {
	case unpredictable.MatchString(code), at.Line > 1 && cache.MatchString(file[at.Line-2]):
		return true
	case isGlobal && s.RanAtLoad: // A test call may have changed the variable.
		return true
	case s.language == submission.Python || s.language == submission.Java:
		return numberSet.MatchString(code) || slices.ContainsFunc(line.Visits, numberSet.MatchString)
	}
	return false
}
