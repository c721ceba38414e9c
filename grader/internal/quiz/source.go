package quiz

import (
	"regexp"
	"strings"
	"sync"

	"muster/grader/internal/explain/trace"
	"muster/grader/internal/student/submission"
	"muster/grader/internal/text"
)

// source is a recording with its code. The functions that read that code as text err on one side only: they may
// overlook a question that could be asked.
type source struct {
	*trace.Recording
	language submission.Language

	// files has the lines of each file, without comments, and with spaces for tabs.
	files map[string][]string

	// isMisread marks the files that would be printed wrongly.
	isMisread map[string]bool

	// around has the results of functionAround so far.
	around map[text.Place]text.Place
}

func newSource(r *trace.Recording, l submission.Language) source {
	s := source{
		Recording: r, language: l,
		files: map[string][]string{}, isMisread: map[string]bool{}, around: map[text.Place]text.Place{},
	}
	for name, content := range r.Files {
		code := strings.ReplaceAll(string(l.WithEmptyComments(content)), "\t", "    ")
		s.files[name], s.isMisread[name] = strings.Split(code, "\n"), misread.Match(content)
	}
	return s
}

// code returns the lines from first to the line with the number last.
func (s source) code(first text.Place, last int) string {
	return strings.TrimSpace(strings.Join(s.files[first.File][first.Line-1:max(first.Line, last)], "\n"))
}

func (s source) line(at text.Place) string { return s.code(at, at.Line) }

// indent returns the number of spaces before a line.
func (s source) indent(at text.Place) int {
	line := s.files[at.File][at.Line-1]
	return len(line) - len(strings.TrimLeft(line, " "))
}

// functionAround returns the first line of the innermost function that begins above a line and contains it, or the
// zero Place.
func (s source) functionAround(at text.Place) text.Place {
	innermost, isKnown := s.around[at]
	if isKnown {
		return innermost
	}
	for first, last := range s.Functions {
		if first.File == at.File && innermost.Line < first.Line && first.Line < at.Line && at.Line <= last {
			innermost = first
		}
	}
	s.around[at] = innermost
	return innermost
}

// isInFunction reports whether a line is part of a function, or begins one.
func (s source) isInFunction(at text.Place) bool {
	return s.Functions[at] > 0 || s.functionAround(at).IsKnown()
}

const namePattern = `[\pL_$][\pL\d_$]*`

// lazily returns a function that compiles a pattern when it is first needed. One with namePattern takes long enough
// to delay the start of every other command.
func lazily(pattern string) func() *regexp.Regexp {
	return sync.OnceValue(func() *regexp.Regexp { return regexp.MustCompile(pattern) })
}

// defined captures a name that the first line of a function may define, as in "def f(", "f := func(" or "f[T any](".
var defined = lazily(`(` + namePattern + `)(?:\[[^\]]+\])?\s*(?:\(|:?=|:)`)

// nameOf returns the name of the function that begins on a line, or "".
func (s source) nameOf(function text.Place) string {
	for _, m := range defined().FindAllStringSubmatch(s.line(function), -1) {
		if m[1] != "func" && m[1] != "function" {
			return m[1]
		}
	}
	return ""
}
