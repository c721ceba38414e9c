package trace

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"muster/grader/internal/explain/trace/recorder"
	"muster/grader/internal/text"
)

// Line is a line of the student's code, with what it did.
type Line struct {
	File   string `json:"file"`
	Number int    `json:"number"`
	Depth  int    `json:"depth"` // how many levels it is indented within its function
	Code   string `json:"code"`

	Visits   []string `json:"visits"`   // what it did, in order; see summarize
	Runs     int      `json:"runs"`     // how many visits it has
	NeverRan bool     `json:"neverRan"` // false if the recording has stopped, since that is not known then
	IsLast   bool     `json:"isLast"`   // the run or the recording has ended here
}

// listing returns the lines of Trace.Listing.
func (r *recording) listing() []Line {
	visits := map[place][]Visit{}
	var files []string
	for _, visit := range r.visits {
		if visit.Request == r.requests-1 {
			visits[visit.place] = append(visits[visit.place], visit)
			if !slices.Contains(files, visit.place.file) {
				files = append(files, visit.place.file)
			}
		}
	}

	var lines []Line
	for _, file := range files {
		for _, b := range r.blocksToShow(file, visits) {
			lines = append(lines, r.lines(b, visits)...)
		}
	}
	return lines
}

// A block is a function, or a declaration outside of all functions.
type block struct {
	first place
	last  int
	name  string // that a declaration gives a value to; "" for a function
}

var (
	// declarationLine matches a line that gives a name a value. The name is one of the groups.
	declarationLine = regexp.MustCompile(`^var (\w+)|^[\w\s<>,\[\].]*?(\w+)\s*(?::[^=]*)?=(?:[^=]|$)`)

	word = regexp.MustCompile(`\w+`)
)

// blocksToShow returns the functions of a file that have run, and the declarations that they
// mention: a global variable, say, or a comparator.
func (r *recording) blocksToShow(file string, visits map[place][]Visit) []block {
	const maxSteps = 3 // from a function, through declarations that mention each other

	blocks := r.blocks(file, visits)
	isShown := map[block]bool{}
	isMentioned := map[string]bool{"": true}
	for range 1 + maxSteps {
		for _, b := range blocks {
			if isShown[b] || !isMentioned[b.name] {
				continue
			}

			isShown[b] = true
			code := strings.Join(r.source[file][b.first.line-1:b.last], "\n")
			for _, name := range word.FindAllString(code, -1) {
				isMentioned[name] = true
			}
		}
	}
	return slices.DeleteFunc(blocks, func(b block) bool { return !isShown[b] })
}

// blocks returns the outermost functions of a file that have run, and its declarations, in order.
func (r *recording) blocks(file string, visits map[place][]Visit) []block {
	var blocks []block
	unusedUntil := 0 // the last line of a function that has not run
	for at := (place{file: file, line: 1}); at.line <= len(r.source[file]); at.line++ {
		code, _ := r.code(at)
		last, isFunction := r.functions[at]

		if isFunction && visits[at] != nil {
			blocks = append(blocks, block{first: at, last: last})
			at.line = last
		} else if isFunction || at.line <= unusedUntil {
			unusedUntil = max(unusedUntil, last)
		} else if m := declarationLine.FindStringSubmatch(code); m != nil {
			b := block{first: at, last: r.endOfDeclaration(at), name: m[1] + m[2]}
			if r.hasVisit(b, visits) { // it holds a function that has run
				b.name = ""
			}
			blocks = append(blocks, b)
			at.line = b.last
		}
	}
	return blocks
}

// endOfDeclaration returns the last line of a declaration: it goes on as long as the lines are
// indented further, and may end with closing brackets.
func (r *recording) endOfDeclaration(first place) int {
	_, outer := r.code(first)
	last := first.line
	for at := (place{file: first.file, line: last + 1}); at.line <= len(r.source[at.file]); at.line++ {
		switch code, indent := r.code(at); {
		case code == "":
		case indent > outer:
			last = at.line
		case indent == outer && strings.ContainsAny(code[:1], ")]}"):
			return at.line
		default:
			return last
		}
	}
	return last
}

func (r *recording) hasVisit(b block, visits map[place][]Visit) bool {
	for at := b.first; at.line <= b.last; at.line++ {
		if visits[at] != nil {
			return true
		}
	}
	return false
}

// code returns a line of the source without the space around it, and the columns by which it is
// indented.
func (r *recording) code(at place) (code string, indent int) {
	line := strings.ReplaceAll(r.source[at.file][at.line-1], "\t", "    ")
	return strings.TrimSpace(line), len(line) - len(strings.TrimLeft(line, " "))
}

// lines returns all lines of a block but its docstrings, which are mostly the starter's.
func (r *recording) lines(b block, visits map[place][]Visit) []Line {
	const maxCode = 1000 // bytes

	var lines []Line
	var indents []int
	for at := b.first; at.line <= b.last; at.line++ {
		if last, isDocstring := r.docstrings[at]; isDocstring && visits[at] == nil {
			at.line = last
			continue
		}

		code, indent := r.code(at)
		if code == "" {
			_, indent = r.code(b.first)
		}
		_, isStatement := r.statements[at]
		indents = append(indents, indent)
		lines = append(lines, Line{
			File:     text.EscapeLine(at.file),
			Number:   at.line,
			Code:     text.EscapeLine(text.TruncateBytes(code, maxCode)),
			Visits:   summarize(visits[at]),
			Runs:     len(visits[at]),
			NeverRan: isStatement && visits[at] == nil && !r.stopped,
			IsLast:   at == r.visits[len(r.visits)-1].place,
		})
	}

	levels := slices.Compact(slices.Sorted(slices.Values(indents)))
	for i, indent := range indents {
		lines[i].Depth, _ = slices.BinarySearch(levels, indent)
	}
	return lines
}

// summarize returns what a line did, one text for each visit. Of many visits it returns the first
// few, how many more there are, and the last. Visits that all have nothing to show are only counted.
func summarize(visits []Visit) []string {
	const first, ran = 4, "ran"

	hasValues := func(v Visit) bool { return v.Values != "" }
	if len(visits) > 1 && !slices.ContainsFunc(visits, hasValues) {
		return []string{fmt.Sprintf("ran %d times", len(visits))}
	}

	left := len(visits) - first - 1
	texts := []string{}
	for i, visit := range visits {
		switch {
		case i == 0:
			texts = append(texts, cmp.Or(visit.Values, ran))
		case i < first || left <= 1: // saying that one is left out would take as much room
			texts = append(texts, cmp.Or(visit.after(visits[i-1]), ran))
		default:
			last := cmp.Or(visits[len(visits)-1].Values, ran)
			return append(texts, fmt.Sprintf("%d more (not shown)", left), last)
		}
	}
	return texts
}

// after returns what a visit did, without repeating the visit before it. A condition leaves out the
// operands that are the same: "true: i=0 n=2" is followed by "true: i=1". A single value leaves
// out its name: "i=0" is followed by "1".
func (v Visit) after(before Visit) string {
	if v.isCondition() && before.isCondition() {
		return v.describe(without(v.values, before.values))
	}
	if len(v.values) != 1 || len(before.values) != 1 || v.kind != before.kind {
		return v.Values
	}

	name, value, _ := strings.Cut(v.values[0], "=")
	switch {
	case v.kind == recorder.Returns:
		return v.values[0]
	case strings.HasPrefix(before.values[0], name+"="):
		return value
	}
	return v.Values
}
