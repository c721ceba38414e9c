package trace

import (
	"cmp"
	"fmt"
	"maps"
	"path"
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

	var blocks []block
	for _, file := range slices.Concat(files, r.importedBy(files)) {
		blocks = append(blocks, r.blocks(file, visits)...)
	}

	var lines []Line
	for _, b := range r.used(blocks) {
		lines = append(lines, r.lines(b, visits)...)
	}
	return lines
}

// importedBy returns the other files whose declarations some files may use: those that they mention
// by name, and in Go those of the same package.
func (r *recording) importedBy(files []string) []string {
	isMentioned := map[string]bool{}
	for _, file := range files {
		addWords(isMentioned, r.source[file])
	}

	var imported []string
	for _, other := range slices.Sorted(maps.Keys(r.source)) {
		extension := path.Ext(other)
		isInPackage := func(file string) bool { return extension == ".go" && path.Dir(file) == path.Dir(other) }
		module := strings.TrimSuffix(path.Base(other), extension)
		isUsed := isMentioned[module] || slices.ContainsFunc(files, isInPackage)
		if isUsed && !slices.Contains(files, other) {
			imported = append(imported, other)
		}
	}
	return imported
}

var word = regexp.MustCompile(`\w+`)

func addWords(set map[string]bool, lines []string) {
	for _, name := range word.FindAllString(strings.Join(lines, "\n"), -1) {
		set[name] = true
	}
}

// A block is a function, or a declaration outside of all functions.
type block struct {
	first place
	last  int
	name  string // that a declaration gives a meaning to; "" if the block has run
}

// used returns the blocks that have run, and the declarations that they mention: a global variable,
// say, or a comparator.
func (r *recording) used(blocks []block) []block {
	const maxSteps = 3 // from a function, through declarations that mention each other

	isUsed := map[block]bool{}
	isMentioned := map[string]bool{"": true}
	for range 1 + maxSteps {
		for _, b := range blocks {
			if !isUsed[b] && isMentioned[b.name] {
				isUsed[b] = true
				addWords(isMentioned, r.source[b.first.file][b.first.line-1:b.last])
			}
		}
	}
	return slices.DeleteFunc(blocks, func(b block) bool { return !isUsed[b] })
}

var (
	// declarationLine matches a line that declares a Go type or variable, or gives a value to a name
	// or to one of its elements. The name is one of the groups.
	declarationLine = regexp.MustCompile(
		`^(?:var|type) (\w+)|^(\w+)\[.*\]\s*=[^=]|^[\w\s<>,\[\].]*?(\w+)\s*(?::[^=]*)?=(?:[^=]|$)`)

	// starterType matches the types that the Go starter declares for the student.
	starterType = regexp.MustCompile(`^type (Subscription|Topic|Member|Assignment) `)
)

// blocks returns the outermost functions of a file that have run, and its declarations, in order.
func (r *recording) blocks(file string, visits map[place][]Visit) []block {
	var blocks []block
	unusedUntil := 0 // the last line of a function that has not run
	for at := (place{file: file, line: 1}); at.line <= len(r.source[file]); at.line++ {
		code, _ := r.code(at)
		last, isFunction := r.functions[at]
		declared := declarationLine.FindStringSubmatch(code)

		switch {
		case isFunction && visits[at] != nil:
			blocks = append(blocks, block{first: at, last: last})
			at.line = last
		case isFunction || at.line <= unusedUntil:
			unusedUntil = max(unusedUntil, last)
		case strings.HasPrefix(code, "if __name__"): // the student's own trials
			unusedUntil = r.endOfDeclaration(at)
		case declared != nil && !starterType.MatchString(code):
			b := block{first: at, last: r.endOfDeclaration(at), name: strings.Join(declared[1:], "")}
			if r.hasVisit(b, visits) { // it holds a function that has run
				b.name = ""
			}
			blocks = append(blocks, b)
			at.line = b.last
		default:
			unusedUntil = r.endOfComment(at)
		}
	}
	return blocks
}

// commentEnds has the end of each kind of comment that can take several lines, by its beginning.
var commentEnds = map[string]string{"/*": "*/", `"""`: `"""`, "'''": "'''"}

// endOfComment returns the last line of the comment that begins a line, or else that line.
func (r *recording) endOfComment(at place) int {
	code, _ := r.code(at)
	for begin, end := range commentEnds {
		rest, isComment := strings.CutPrefix(code, begin)
		for isComment && !strings.Contains(rest, end) && at.line < len(r.source[at.file]) {
			at.line++
			rest, _ = r.code(at)
		}
	}
	return at.line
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
